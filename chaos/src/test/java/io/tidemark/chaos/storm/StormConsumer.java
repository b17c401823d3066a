package io.tidemark.chaos.storm;

import io.tidemark.Cluster;
import io.tidemark.GroupHandle;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A member of the consumer group, with one of the two protocols. */
final class StormConsumer extends StormMember {
    private final Map<String, Object> settings;
    private final GroupHandle group;
    private final boolean isClassic;
    private final Ownership ownership;
    private final Set<String> processed;

    /** @param processed receives the values of all records */
    StormConsumer(int number, long seed, String protocol, Cluster cluster, Ownership ownership, Set<String> processed) {
        super(number, seed);
        this.group = cluster.group(GroupStormIT.GROUP);
        this.isClassic = protocol.equals("classic");
        this.ownership = ownership;
        this.processed = processed;
        this.settings = new HashMap<>(Map.of(
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "group.id",
                GroupStormIT.GROUP,
                "group.protocol",
                protocol,
                "client.id",
                name,
                "auto.offset.reset",
                "earliest",
                "enable.auto.commit",
                "false"));
        if (isClassic) {
            settings.put("heartbeat.interval.ms", "200");
            // A crashed member of the classic protocol stays in the group for this time.
            settings.put("session.timeout.ms", "6000");
        }
    }

    /** A crashed consumer does not tell the group. */
    @Override
    void live() {
        long endNs = drawEndNs();
        KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        Listener listener = new Listener();
        try {
            consumer.subscribe(List.of(GroupStormIT.TOPIC), listener);
            while (stays(endNs)) {
                consumer.poll(Duration.ofMillis(50)).forEach(record -> processed.add(record.value()));
                listener.confirm(consumer);
                commit(consumer);
            }
        } finally {
            listener.isCrashing = random.nextInt(3) == 0;
            consumer.close(CloseOptions.groupMembershipOperation(
                    listener.isCrashing
                            ? CloseOptions.GroupMembershipOperation.REMAIN_IN_GROUP
                            : CloseOptions.GroupMembershipOperation.DEFAULT));
        }
    }

    private static void commit(KafkaConsumer<String, String> consumer) {
        try {
            consumer.commitSync(Duration.ofSeconds(5));
        } catch (CommitFailedException | RebalanceInProgressException | TimeoutException e) {
            // The next owner of the partitions reads the records again.
        }
    }

    private final class Listener implements ConsumerRebalanceListener {
        private final Map<TopicPartition, Ownership.Claim> assigned = new HashMap<>();
        private final Set<TopicPartition> unconfirmed = new HashSet<>();
        private boolean isCrashing;

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            for (TopicPartition partition : partitions) {
                Ownership.Claim claim = ownership.onAssigned(name, partition);
                assigned.put(partition, claim);
                if (isClassic) {
                    ownership.onConfirmed(claim);
                } else {
                    unconfirmed.add(partition);
                }
            }
        }

        void confirm(KafkaConsumer<String, String> consumer) {
            if (unconfirmed.isEmpty()) {
                return;
            }
            // This request follows all earlier heartbeats on their connection.
            consumer.committed(unconfirmed);
            List<String> byCoordinator = group.snapshot().members().stream()
                    .filter(member ->
                            member.memberId().equals(consumer.groupMetadata().memberId()))
                    .flatMap(member -> member.assigned().stream())
                    .toList();
            unconfirmed.stream()
                    .filter(partition -> byCoordinator.contains(partition.toString()))
                    .map(assigned::get)
                    .forEach(ownership::onConfirmed);
            unconfirmed.clear();
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            end(partitions, !isCrashing);
        }

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            end(partitions, false);
        }

        /** A consumer that closes also revokes partitions that it has not yet told its listener of. */
        private void end(Collection<TopicPartition> partitions, boolean isRevoked) {
            unconfirmed.removeAll(partitions);
            partitions.stream()
                    .map(assigned::remove)
                    .filter(Objects::nonNull)
                    .forEach(claim -> ownership.onEnded(claim, isRevoked));
        }
    }
}
