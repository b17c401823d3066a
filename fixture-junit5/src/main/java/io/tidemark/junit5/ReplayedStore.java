package io.tidemark.junit5;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.modules.TestReplayer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import javax.sql.DataSource;

/**
 * A store that a {@linkplain Replay replay} cannot read or undo by itself. Each field of this type in the test class counts, if it
 * has its value when the test method begins. Immutable.
 *
 * <pre>{@code
 * final ReplayedStore payments = ReplayedStore.of(
 *         "mongo.payments", () -> collection.find(), () -> collection.deleteMany(new Document()));
 * }</pre>
 */
@ApiStatus.Experimental
public final class ReplayedStore {
    final BiConsumer<Map<String, DataSource>, List<TestReplayer.Store>> addTo;

    private ReplayedStore(BiConsumer<Map<String, DataSource>, List<TestReplayer.Store>> addTo) {
        this.addTo = addTo;
    }

    /**
     * Returns a store that is compared like a table.
     *
     * @param name that of its service, alone or with a dot and any further name
     * @param rows returns all rows, as maps, objects or texts of JSON. It is also called in a thread of a broker
     * @param reset gives the store the state that it had before the test sent its input. The last replay has no fault and is not
     *     reset, so the store ends with the rows of the test, but with other generated ids
     */
    public static ReplayedStore of(String name, Callable<? extends Iterable<?>> rows, Runnable reset) {
        return new ReplayedStore((databases, stores) -> stores.add(new TestReplayer.Store(name, rows, reset)));
    }

    /**
     * Returns a login to an SQL database of the application, for one whose URL has none, or that it reaches with R2DBC.
     *
     * @param name the name in {@code instance.jdbcUrl(name, url)}. In a Spring test it is {@code database}
     */
    public static ReplayedStore database(String name, DataSource login) {
        return new ReplayedStore((databases, stores) -> databases.put(name, login));
    }
}
