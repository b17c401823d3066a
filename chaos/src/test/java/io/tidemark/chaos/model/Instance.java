package io.tidemark.chaos.model;

import io.tidemark.chaos.model.Design.Commits;
import io.tidemark.chaos.model.Design.Reading;
import io.tidemark.chaos.model.Topics.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A running instance of an application, on real clients. It takes a step only when the test calls one. */
final class Instance {
    static final Map<String, String> QUICK_RETRIES = Map.of(
            "enable.metrics.push", "false",
            "retry.backoff.ms", "50",
            "retry.backoff.max.ms", "100",
            "reconnect.backoff.ms", "20",
            "reconnect.backoff.max.ms", "200");

    /** JMX shows only one client of a JVM for each id. */
    private static final AtomicLong IDS = new AtomicLong();

    final Application application;
    final String name;
    final String consumerId;
    final String producerId;
    final Source source;
    /** The records that it has polled and not worked on. */
    final List<Entry> inHand = new ArrayList<>();
    /** The records that it has worked on and not committed. */
    final List<Entry> worked = new ArrayList<>();

    boolean owesCommit;
    boolean knowsDeletedTopic;
    /** Whether a fault has come since it last polled new records. */
    boolean hasLostLocks;

    private final @Nullable Sink sink;

    Instance(Application application, String name) {
        this.application = application;
        this.name = name;
        long id = IDS.incrementAndGet();
        consumerId = name + "-consumer-" + id;
        producerId = name + "-producer-" + id;
        Design design = application.design;
        Map<String, Object> config = config(consumerId);
        config.put("group.id", application.groupId());
        // A share consumer keeps fetching in the background.
        config.put("fetch.max.wait.ms", design.reading() == Reading.SHARE ? "250" : "20");
        source = design.reading() == Reading.SHARE
                ? new ShareSource(application, config)
                : new OffsetSource(application, config);
        sink = design.role().sink.isEmpty()
                ? null
                : new Sink(application.topics, design, producerId, config(producerId));
    }

    private Map<String, Object> config(String clientId) {
        Map<String, Object> config = new HashMap<>(application.topics.cluster.clientConfig());
        config.put("client.id", clientId);
        config.putAll(QUICK_RETRIES);
        return config;
    }

    void poll() {
        List<Entry> polled = source.poll();
        inHand.addAll(polled);
        // A share consumer may have fetched a record again after its lock had ended, and before it acknowledged the
        // first
        // copy. No broker can know that the second copy is still to come.
        hasLostLocks &= application.processed.containsAll(polled);
        owesCommit = application.design.commits() != Commits.NEVER;
        application.hasPolled(polled);
    }

    /** Sends the output for the records in hand. A value that ends with a zero has none. */
    void work() {
        if (sink != null) {
            sink.send(inHand.stream()
                    .map(Entry::value)
                    .filter(value -> !value.endsWith("0]"))
                    .toList());
        }
        if (!isInTransaction()) {
            application.processed.addAll(inHand);
        }
        worked.addAll(inHand);
        inHand.clear();
    }

    void flush() {
        if (sink != null) {
            sink.flush();
        }
    }

    /** An instance whose transaction fails ends. */
    void commit() {
        boolean isTransactional = application.design.commits() == Commits.TRANSACTION;
        if (isTransactional && knowsDeletedTopic) {
            // The producer would send the offsets for the old topic again and again.
            stop();
            return;
        }
        boolean isDone = isTransactional ? sink.commit((OffsetSource) source) : source.commit();
        if (isDone) {
            application.hasCommitted(worked);
        }
        worked.clear();
        owesCommit = false;
        if (!isDone && isTransactional) {
            stop();
        }
    }

    /** Aborts the transaction, in order to work on its records again. */
    void abort() {
        sink.abort();
        inHand.addAll(worked);
        worked.clear();
    }

    /** Ends without working on the records in hand, and without a commit. */
    void stop() {
        if (isInTransaction()) {
            sink.abort();
        }
        flush();
        close();
        inHand.clear();
        application.hasStopped(this);
    }

    void close() {
        try (source) {
            if (sink != null) {
                sink.close();
            }
        }
    }

    boolean holdsRecords() {
        return sink != null && sink.holdsRecords();
    }

    boolean isInTransaction() {
        return sink != null && sink.isInTransaction();
    }

    /** Returns true if it can cause output without another poll. */
    boolean isAtWork() {
        return !inHand.isEmpty() || holdsRecords() || isInTransaction();
    }
}
