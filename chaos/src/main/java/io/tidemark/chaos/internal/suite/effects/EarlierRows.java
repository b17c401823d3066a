package io.tidemark.chaos.internal.suite.effects;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.ClusterInternals;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.message.OffsetCommitRequest;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.requests.ObservedMessage;
import io.tidemark.requests.RequestObserver;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the rows as they were at the start of a test and at its first writes and commits, which wait meanwhile. They tell a repeated
 * delivery that goes on with the change of the first delivery from one that restores what the test has changed. Thread-safe.
 */
final class EarlierRows implements AutoCloseable {
    private static final int MOST_LOOKS = 16;

    /** A request waits no longer, since the application may hold the only connection until it has the answer. */
    private static final long READ_MS = 500;

    private final Cluster cluster;
    private final Map<String, DataSource> sources;
    private final List<Look> looks = new CopyOnWriteArrayList<>();
    private final @Nullable RequestObserver requests;
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private volatile boolean isOver;

    private record Look(When when, Map<String, ComparedRows> tables) {}

    EarlierRows(Cluster cluster, Map<String, DataSource> sources, Map<String, ComparedRows> atStart) {
        this.cluster = cluster;
        this.sources = sources;
        looks.add(new Look(ClusterAccount.now(cluster), atStart));
        this.requests = sources.isEmpty()
                ? null
                : ClusterInternals.requests(cluster)
                        .on(ApiKey.PRODUCE, ApiKey.OFFSET_COMMIT)
                        .intercept(this::look);
    }

    private void look(ObservedMessage message) {
        if (isOver || !(message.body() instanceof ProduceRequest || message.body() instanceof OffsetCommitRequest)) {
            return;
        }
        Map<String, ComparedRows> last = looks.getLast().tables();
        Map<String, ComparedRows> tables = new TreeMap<>(Databases.readOnce(sources, READ_MS));
        // An unchanged table is kept once.
        tables.replaceAll((id, table) -> table.equals(last.get(id)) ? Objects.requireNonNull(last.get(id)) : table);
        if (!tables.isEmpty()) {
            looks.add(new Look(ClusterAccount.now(cluster), tables));
        }
        isOver = tables.isEmpty() || looks.size() >= MOST_LOOKS;
    }

    /** Returns the time of the last look before a delivery, or else that of the first look. */
    When lookBefore(When delivery) {
        return looks.get(indexBefore(delivery)).when();
    }

    private int indexBefore(When delivery) {
        return (int) Math.max(
                0, looks.stream().filter(look -> look.when().isBefore(delivery)).count() - 1);
    }

    /**
     * Returns the places in which a repeated delivery has gone on with a change of the first one.
     *
     * @param before the tables just before the repeated delivery
     */
    Set<String> changedAgain(When firstDelivery, Map<String, ComparedRows> before, Map<String, ComparedRows> after) {
        List<Look> since = looks.stream().skip(indexBefore(firstDelivery)).toList();
        Set<String> places = new HashSet<>();
        after.forEach((id, table) -> {
            ComparedRows usual = before.get(id);
            if (usual != null && since.getFirst().tables().containsKey(id)) {
                List<ComparedRows> earlier = since.stream()
                        .map(look -> look.tables().get(id))
                        .filter(Objects::nonNull)
                        .toList();
                places.addAll(table.changedAgain(earlier, usual));
            }
        });
        return places;
    }

    /** Takes no further look. Calling it again has no effect. */
    @Override
    public void close() {
        if (requests != null && !isClosed.getAndSet(true) && !cluster.isClosed()) {
            requests.close();
        }
    }
}
