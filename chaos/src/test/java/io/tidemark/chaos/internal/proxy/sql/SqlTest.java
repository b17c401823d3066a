package io.tidemark.chaos.internal.proxy.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SqlTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "alter user a password 'secret'",
                "create user a password \"secret\"",
                "create user a identified by secret",
                "call f('it''s secret')",
                "call f(E'it\\'s secret')",
                "call f($$secret$$, $a$ $$ secret $a$)",
                "call f('cut off secret",
                "call /* it's */ f('secret')",
                "call /* /* */ ' */ f('secret')",
                "call \"it's\"('secret') -- secret"
            })
    void showsNoSecret(String sql) {
        assertThat(Dialect.STANDARD.withoutValues(sql, true))
                .startsWith(sql.substring(0, 4))
                .doesNotContain("secret");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "SELECT 1|housekeeping",
                "start transaction|housekeeping",
                "CALL SCHEMA()|housekeeping",
                "CALL LOCK_MODE()|housekeeping",
                "SET x = 3;|housekeeping",
                "begin; delete from t|change",
                "select count(*) from t1 where a = $1|read",
                "select book(1)|change",
                "select * from book(1)|change",
                "select id from final table (insert into t values (1))|change",
                "select a from t; delete from t|change"
            })
    void classifiesStatements(String sql, String kind) {
        String statement = Dialect.STANDARD.withoutValues(sql, true);

        assertThat(
                        Statements.isHousekeeping(statement)
                                ? "housekeeping"
                                : Statements.onlyRead(statement) ? "read" : "change")
                .isEqualTo(kind);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "jdbc:postgresql://a/db?password=x@y|jdbc:postgresql://via-a:5433/db?password=x@y",
                "jdbc:postgresql://a:1,b:3/db|jdbc:postgresql://via-a:2,via-b:4/db",
                "r2dbc:pool:mysql://me:x@a:1/db|r2dbc:pool:mysql://me:x@via-a:2/db",
                "jdbc:sqlserver://a;user=me|jdbc:sqlserver://via-a:1434;user=me",
                "jdbc:oracle:thin:@a:1:sid|jdbc:oracle:thin:@via-a:2:sid",
                "jdbc:oracle:thin:me/x@//a:1/db|jdbc:oracle:thin:me/x@//via-a:2/db"
            })
    void replacesOnlyTheAddressesOfAUrl(String url, String expected) {
        assertThat(rerouted(url)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc:h2:mem:db", "jdbc:tc:postgresql:15://a:1/db", "jdbc:other://a/db", ""})
    void refusesAUrlWithoutAnAddress(String url) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> rerouted(url + ";password=secret"))
                .withMessageContaining("ledger-db")
                .withMessageNotContaining("secret");
    }

    private static String rerouted(String url) {
        return JdbcUrl.rerouted(
                "ledger-db", url, (host, port) -> InetSocketAddress.createUnresolved("via-" + host, port + 1));
    }
}
