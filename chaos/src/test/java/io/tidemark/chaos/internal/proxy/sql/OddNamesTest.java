package io.tidemark.chaos.internal.proxy.sql;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OddNamesTest {
    @ParameterizedTest
    @ValueSource(strings = {"open  items", "two\nlines", "a-null", "in (?, ?)", "(a), (a)", "it's; 100% --"})
    void quotedNameStaysAsItIs(String name) {
        assertThat(tableOf(Dialect.STANDARD, '"' + name + '"')).isEqualTo(name);
        assertThat(tableOf(Dialect.MYSQL, '`' + name + '`')).isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tab$1", "a$b$c", "caf\u00e91", "delayed"})
    void nameWithoutQuotesStaysAsItIs(String name) {
        assertThat(tableOf(Dialect.STANDARD, name)).isEqualTo(name);
    }

    private static String tableOf(Dialect dialect, String table) {
        String sql = dialect.withoutValues("insert into " + table + " values (1)", true);
        return SqlWrite.of(sql).orElseThrow().targets().get(0).table().name();
    }
}
