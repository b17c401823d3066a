package io.tidemark.chaos.internal.proxy.sql;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StatementsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            STANDARD|insert into t values (1, now()), (-2e-3, now()),(null, now())|insert into t values (?, now())
            STANDARD|insert into t values (1), (f(2))|insert into t values (?), (f(?))
            STANDARD|delete from t where a in ($1, $2) and b is null|delete from t where a in (?) and b is null
            STANDARD|delete from t where (a, b) in ((1, 2), (3, 4))|delete from t where (a, b) in ((?, ?))
            STANDARD|update "t 1" set a = true, b = E'\\'', c = X'ff'|update "t 1" set a = ?, b = ?, c = ?
            STANDARD|commit work;|COMMIT
            STANDARD|abort|ROLLBACK
            STANDARD|rollback to savepoint s17|rollback to savepoint ?
            MYSQL|update `t'` set a = "x\\"y", b = _binary 'x\\'y' # z|update `t'` set a = ?, b = ?
            MYSQL_WITHOUT_ESCAPES|call f('x\\', 'y')|call f(?, ?)
            """)
    void nameIsTheSameForAllRecords(Dialect dialect, String sql, String name) {
        assertThat(dialect.withoutValues(sql, true)).isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select claim(1) from shops",
                "select a from t where coalesce(claim (a), false)",
                "select own.count(a) from t",
                "select \"count\"(a) from t",
                "select pg_catalog.nextval('s')",
                "select next value for s from t",
                "select a into u from t",
                "with gone as (delete from t returning a) select a from gone",
                "select 'a\\', claim(1) from t",
                "set @a = claim(1)",
                "do $$ begin delete from t; end $$"
            })
    void whatMayWriteIsAChange(String sql) {
        String name = Dialect.STANDARD.withoutValues(sql, true);

        assertThat(Statements.onlyRead(name)).isFalse();
        assertThat(Statements.isHousekeeping(name)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select coalesce(max(a), 0) from t where b in (1, 2) for update",
                "with u as (select a from t) select a from u where not exists (select 1 from v)"
            })
    void queryOnlyReadsIfAllOfItIsKnown(String sql) {
        assertThat(Statements.onlyRead(Dialect.STANDARD.withoutValues(sql, true)))
                .isTrue();
        assertThat(Statements.onlyRead(Dialect.STANDARD.withoutValues(sql, false)))
                .isFalse();
    }

    @ParameterizedTest
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @ValueSource(strings = {"(", "(1),", "((a)", "'", "'\\", "a", "$a", "/*", "in (1,"})
    void hugeTextGetsAShortName(String part) {
        for (Dialect dialect : Dialect.values()) {
            assertThat(dialect.withoutValues(part.repeat(100_000 / part.length()), true))
                    .hasSizeLessThan(9000);
        }
    }
}
