package io.tidemark.chaos.internal.stores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.chaos.internal.proxy.sql.JdbcUrl;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The stores of the test's own, and those that are refused. No test here opens a socket. */
class SavedStoresTest {
    private static final SavedStores.Terms TERMS = new SavedStores.Terms(Set.of(), line -> {});

    private final SavedStores stores = new SavedStores();
    private final List<Payment> payments = new ArrayList<>();

    record Payment(String id, int amount) {}

    /** Returns a connection that only describes itself. */
    private static Connection described(String product, String url, List<String> calls) {
        return (Connection) Proxy.newProxyInstance(
                SavedStoresTest.class.getClassLoader(),
                new Class<?>[] {Connection.class, DatabaseMetaData.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "getMetaData" -> proxy;
                    case "getURL" -> url;
                    case "getDatabaseProductName" -> product;
                    case "getDatabaseMajorVersion" -> 19;
                    default -> {
                        calls.add(method.getName());
                        yield null;
                    }
                });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://db.invalid/x?password=hunter2",
                "jdbc:postgresql://localhost:1,db.invalid:2/x?password=hunter2",
                "jdbc:postgresql://localhost:1/x",
                "jdbc:postgresql://127.0.0.1.invalid/x",
                "jdbc:postgresql:///x?cloudSqlInstance=a&password=hunter2",
                "jdbc:h2:tcp://db.invalid/mem:x"
            })
    void databaseOutsideTheRunIsRefusedUnread(String url) {
        List<String> calls = new ArrayList<>();

        assertThatThrownBy(() -> stores.addDatabase("db", () -> described("PostgreSQL", url, calls)))
                .isInstanceOf(CannotRestore.class)
                .hasMessageContaining("Give the test a store that is embedded")
                .hasMessageNotContaining("hunter2");

        assertThat(calls).containsExactly("close");
    }

    @Test
    void otherProductIsRefused() {
        assertThatThrownBy(() -> stores.addDatabase(
                        "db", () -> described("Oracle", "jdbc:oracle:thin:@localhost:1521/x", new ArrayList<>())))
                .hasMessageContaining("The database db is Oracle 19");
    }

    @Test
    void ownStoreIsResetForAReplayButNotAtTheEnd() {
        Checkpoint before = stores.save();
        stores.addOwn("payments", () -> payments, payments::clear);
        payments.add(new Payment("o-1", 30));
        Checkpoint after = stores.save();
        stores.beginReplays(List.of(before, after), TERMS);
        assertThat(stores.changes(before, after).get(0).effects())
                .extracting(effect -> effect.key() + " " + effect.fields())
                .containsExactly("o-1 {amount=[30], id=[o-1]}");

        stores.restore(before);
        assertThat(payments).isEmpty();

        payments.add(new Payment("o-1", 60));
        stores.finish();
        assertThat(payments).hasSize(1);
    }

    @Test
    void resetThatFailsIsReportedAndTheOtherStoresAreRestored() {
        stores.addOwn("stubborn", () -> payments, () -> {});
        stores.addOwn("payments", () -> payments, payments::clear);
        Checkpoint before = stores.save();
        payments.add(new Payment("o-1", 30));
        stores.beginReplays(List.of(before, stores.save()), TERMS);

        assertThatThrownBy(() -> stores.restore(before))
                .hasMessageStartingWith("After its reset, stubborn differs from its state before the input in 1 row.");

        assertThat(payments).isEmpty();
    }

    @Test
    void limitOfMemoryHoldsForAllStoresTogether() {
        List<String> rows = Collections.nCopies(SavedStores.MOST_BYTES / 2 / 100_000, "x".repeat(100_000));
        stores.addOwn("first", () -> rows, () -> {});

        assertThatThrownBy(() -> stores.addOwn(
                        "second",
                        () -> Stream.concat(rows.stream(), rows.stream().limit(9))
                                .toList(),
                        () -> {}))
                .hasMessageContaining("With second, the stores have more than 96 MB");
    }

    @ParameterizedTest
    @CsvSource({
        "jdbc:mysql://localhost/x, jdbc:mysql://localhost/x?sslMode=DISABLED&allowPublicKeyRetrieval=true",
        "jdbc:postgresql://localhost/x?sslmode=prefer&user=a, jdbc:postgresql://localhost/x?user=a&sslmode=disable",
        "jdbc:mysql://localhost/x?sslMode=REQUIRED,",
        "jdbc:mysql://localhost/x?useSSL=true,",
        "jdbc:postgresql://localhost/x?ssl,",
        "jdbc:mariadb://localhost/x,"
    })
    void onlyTlsThatNobodyHasAskedForIsTurnedOff(String url, String other) {
        assertThat(JdbcUrl.withoutOptionalTls(url)).isEqualTo(other == null ? url : other);
    }
}
