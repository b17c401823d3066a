package io.tidemark.registry;

import io.tidemark.Cluster;
import io.tidemark.backend.Capability;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.errors.ClusterException;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.registry.internal.store.StoreLog;
import io.tidemark.registry.internal.store.StoreRecord;
import io.tidemark.registry.schema.RegistryError;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** The log of the registry: a compacted topic with one partition. */
record TopicLog(Cluster cluster, String topic) implements StoreLog {
    private static final String NAME = "_schemas";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    static TopicLog of(Cluster cluster) {
        try {
            cluster.require(Capability.MANAGE);
            return new TopicLog(cluster, NAME);
        } catch (UnsupportedByBackendException notOurs) {
            // A cluster that already runs may have a real registry, or those of other tests.
            return new TopicLog(cluster, NAME + "-" + UUID.randomUUID());
        }
    }

    void createIfMissing() {
        if (!cluster.topic(topic).exists()) {
            cluster.createTopic(topic, settings -> settings.partitions(1).config("cleanup.policy", "compact"));
        }
    }

    @Override
    public void append(StoreRecord record) {
        byte[] value = record.value() == null ? null : record.value().getBytes(StandardCharsets.UTF_8);
        long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
        try {
            cluster.services().append(topic, 0, record.key().getBytes(StandardCharsets.UTF_8), value, TIMEOUT);
        } catch (ClusterException | IllegalStateException | IllegalArgumentException e) {
            RegistryError error =
                    System.nanoTime() - deadlineNanos >= 0 ? RegistryError.TIMEOUT : RegistryError.STORE_FAILED;
            boolean isTooLarge = String.valueOf(e.getMessage()).endsWith(ErrorCode.MESSAGE_TOO_LARGE.toString());
            throw (isTooLarge ? RegistryError.TOO_LARGE : error)
                    .exception("The schema registry cannot write to topic [" + topic + "]", e);
        }
    }

    @Override
    public List<StoreRecord> read() {
        try {
            return cluster.partition(topic, 0).committedRecords().stream()
                    .map(record -> new StoreRecord(String.valueOf(record.keyText()), record.valueText()))
                    .toList();
        } catch (ClusterException | IllegalStateException | IllegalArgumentException e) {
            throw RegistryError.STORE_FAILED.exception("The schema registry cannot read topic [" + topic + "]", e);
        }
    }
}
