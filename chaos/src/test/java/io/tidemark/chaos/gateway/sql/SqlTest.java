package io.tidemark.chaos.gateway.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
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
        assertThat(Statements.withoutValues(sql))
                .startsWith(sql.substring(0, 4))
                .doesNotContain("secret");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "SELECT 1|housekeeping",
                "start transaction|housekeeping",
                "SET x = 3;|housekeeping",
                "begin; delete from t|change",
                "select count(*) from t1 where a = $1|read",
                "select book(1)|change",
                "select * from book(1)|change",
                "select id from final table (insert into t values (1))|change",
                "select a from t; delete from t|change"
            })
    void classifiesStatements(String sql, String kind) {
        String statement = Statements.withoutValues(sql);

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

    @Test
    void readsMessagesThatArriveByteByByte() {
        ByteBuffer postgres = ByteBuffer.allocate(99)
                .put(new byte[] {0, 'Q'})
                .putInt(11)
                .put("COMMIT\0".getBytes(StandardCharsets.UTF_8));
        ByteBuffer h2 = ByteBuffer.allocate(99)
                .putInt(18)
                .putInt(7)
                .putInt(6)
                .put("COMMIT".getBytes(StandardCharsets.UTF_16BE));

        assertThat(requests(9, 0x30000, postgres)).containsExactly("COMMIT");
        assertThat(requests(
                        17, 21, h2, ByteBuffer.allocate(99).putInt(3).putInt(7).putInt(0)))
                .containsExactly("COMMIT");
    }

    @Test
    void countsEncryptedRequestsByTheirAnswers() {
        assertThat(requests(
                        8,
                        80_877_103,
                        ByteBuffer.allocate(8).putLong(-1),
                        ByteBuffer.allocate(8).putLong(-1)))
                .containsExactly("", "");
    }

    /** Returns the requests on a connection that begins with two numbers, and has an answer before each message. */
    private static List<String> requests(int first, int second, ByteBuffer... messages) {
        List<String> requests = new ArrayList<>();
        RequestReader reader = new RequestReader();
        reader.read(ByteBuffer.allocate(8).putInt(first).putInt(second).flip()).ifPresent(requests::add);
        for (ByteBuffer message : messages) {
            reader.onAnswer();
            for (int i = 0; i < message.position(); i++) {
                reader.read(message.slice(i, 1)).ifPresent(requests::add);
            }
        }
        return requests;
    }

    private static String rerouted(String url) {
        return JdbcUrl.rerouted(
                "ledger-db", url, (host, port) -> InetSocketAddress.createUnresolved("via-" + host, port + 1));
    }
}
