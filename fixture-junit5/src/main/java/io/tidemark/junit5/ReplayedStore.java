package io.tidemark.junit5;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.internal.replay.request.ReplayRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import javax.sql.DataSource;

/**
 * A store that a {@linkplain Replay replay} cannot read or undo by itself. Each field of this type in the test class
 * counts, if it has its value when the test method begins. Immutable.
 *
 * <pre>{@code
 * final ReplayedStore payments = ReplayedStore.of(
 *         "mongo.payments", () -> collection.find(), () -> collection.deleteMany(new Document()));
 * }</pre>
 *
 * <p>The following rules hold for the databases and Redis servers that a replay undoes by itself.
 *
 * <h2>Saving and restoring</h2>
 *
 * <p>Tidemark needs two connections to each database. Rows that the application writes whenever it starts, such as
 * sample data, are undone and not compared. Kafka Streams in a Spring context gets an empty state folder, and restores
 * its stores from the replay's copy of the cluster, which has no retention and no compaction.
 *
 * <p>If a Redis key had 20 s to live before the input, it has 20 s in each replay. After the replays, each key has at
 * least 90 % of the time that it had at the end of the test.
 *
 * <h2>Other writers</h2>
 *
 * <p><i>Another writer</i> means any program or thread, except the application, that writes to a store during the
 * replays. Tidemark notices it if, for example, a table changes while the application is idle, gains three rows after
 * an insert of one, or changes in a column that no statement of the application sets. Tidemark then stops the replays,
 * and restores what the other writer has not changed:
 *
 * <ul>
 *   <li>If the other writer has changed a row that the replays do not write, the change stays.
 *   <li>If the other writer has changed other columns of a row than the replays, or other fields or members of a key of
 *       Redis, those keep their values, and the rest has the test's.
 *   <li>If the other writer has changed a value that the replays have changed too, or a row or key that they have
 *       inserted or deleted, the change stays, although it may be based on a value of a replay. The test fails with the
 *       name of the row, also without {@code @Replay}.
 * </ul>
 *
 * <p>If the application and the other writer write the same table, the rows of the last replay stay in it too.
 *
 * <p>A stub may write to the database while the application calls it over HTTP. Tidemark undoes and compares its rows
 * like the application's under two conditions: their table has also changed during the test, and the application does
 * not write that table. Any other connection that bypasses the proxy counts as another writer. To have its rows undone,
 * give the test a store from {@link #of} whose second function deletes them.
 *
 * <p>A session that waits for the application's row lock can commit before the application has the response to its own
 * commit. So before each write or commit of the application, Tidemark asks the database who waits, and stops the
 * replays if that query fails. If another session does, the rows that this commit changes in that session's table count
 * as changed by both. If the server shows that the session runs an {@code UPDATE}, only the columns that it names
 * count. H2 shows the sessions only to an administrator. MySQL and MariaDB show those whose current database is that of
 * the URL, and those of other users only with the {@code PROCESS} right. Tidemark does not ask while another write of
 * the application is running, and misses a session that begins to wait after the question. If an undone update has left
 * a value that no other replay has, in a column on which most replays agree, the console names the row and a file with
 * that value.
 *
 * <p>Tidemark can mistake another writer's row for the application's in two cases:
 *
 * <ul>
 *   <li>The row was written during the test itself. It is missing during the replays, and is back afterwards.
 *   <li>The row was written while the server worked on a write of the application, and the application's statements
 *       could have written it too. Or it was written into a stub's table during an HTTP call. It may be undone. If such
 *       a row has to make way for a row of the test with the same unique key, it is saved in a file.
 * </ul>
 *
 * <h2>Sequences</h2>
 *
 * <p>At the end, Tidemark sets back the sequences that the application may have used, except in these cases:
 *
 * <ul>
 *   <li>The sequence has advanced while the application wrote nothing, or somebody else has written its table.
 *   <li>Rows of a replay stay in the database, and may contain values of the sequence.
 *   <li>The test's user may not set it, or a transaction locks it.
 *   <li>It is a sequence of MariaDB with a cache, whose position the server does not show. Create it with
 *       {@code NOCACHE} to have it set back.
 * </ul>
 *
 * <p>Tidemark can overlook that another program has taken a value from a sequence, and set that sequence back. This can
 * happen if the application or the undo is writing at that moment, or if a write has lost its connection before the
 * response.
 *
 * <h2>SIGTERM and Ctrl-C</h2>
 *
 * <p>After such a signal, Tidemark holds back all further requests of the application. It first writes the test's rows
 * that the replays have taken away to a file, because CI may kill the JVM a few seconds later. It then waits up to 2 s
 * for running writes, ends the application, and restores the databases and Redis. Spring closes the test's context and
 * its pools only after that. When the restore has ended, Tidemark deletes that file, and writes a new one for any row
 * that is not back. If it has not ended after 20 s, the JVM exits.
 */
@ApiStatus.Experimental
public final class ReplayedStore {
    final BiConsumer<Map<String, DataSource>, List<ReplayRequest.Store>> addTo;

    private ReplayedStore(BiConsumer<Map<String, DataSource>, List<ReplayRequest.Store>> addTo) {
        this.addTo = addTo;
    }

    /**
     * Returns a store that is compared like a table.
     *
     * @param name that of its service, alone or with a dot and any further name
     * @param rows returns all rows, as maps, objects or texts of JSON. It is also called in a thread of a broker
     * @param reset gives the store the state that it had before the test sent its input. The last replay has done no
     *     harm and is not reset, so the store ends with the rows of the test, but with other generated ids. A record
     *     that the test sends twice has come only once in that replay
     */
    public static ReplayedStore of(String name, Callable<? extends Iterable<?>> rows, Runnable reset) {
        return new ReplayedStore((databases, stores) -> stores.add(new ReplayRequest.Store(name, rows, reset)));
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
