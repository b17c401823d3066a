package io.tidemark.broker.simulation.oracle;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.simulation.world.InvariantViolation;
import io.tidemark.broker.simulation.world.SimulatedCluster;
import io.tidemark.broker.simulation.world.SimulatedNode;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The checks at the end of a run, after the cluster has recovered. They are too slow to run after every event. */
public final class EndChecks {
    private final SimulatedCluster cluster;
    private final ClusterOracle oracle;

    public EndChecks(SimulatedCluster cluster, ClusterOracle oracle) {
        this.cluster = cluster;
        this.oracle = oracle;
    }

    public void check() throws IOException {
        for (SimulatedNode node : cluster.nodes()) {
            oracle.quorum().checkWhole(node);
        }
        for (PartitionModel model : oracle.existingPartitions()) {
            if (model.isUnchecked()) {
                continue;
            }
            checkReplicas(model);
            HostedPartition leader = oracle.replica(model.decided.leader(), model);
            List<String> values = model.values(leader, 0, leader.logEndOffset());
            checkAcknowledged(model, values);
            checkOnce(model, values);
            checkRefused(model, values);
        }
    }

    /** Describes the first node whose metadata differs from what is committed; empty if there is none. */
    public static String metadataDifference(SimulatedCluster cluster, ClusterOracle oracle) {
        for (SimulatedNode node : cluster.nodes()) {
            String difference = oracle.quorum().difference(node);
            if (!difference.isEmpty()) {
                return difference;
            }
        }
        return "";
    }

    private void checkReplicas(PartitionModel model) throws IOException {
        ByteBuf expected = null;
        int first = -1;
        for (int broker : model.decided.replicas()) {
            HostedPartition replica = oracle.replica(broker, model);
            ByteBuf bytes = whole(model, replica);
            ProducerStateCheck.check(cluster.broker(broker), model, replica);
            if (expected == null) {
                expected = bytes;
                first = broker;
            } else if (!expected.equals(bytes)) {
                throw new InvariantViolation("[INV-6] The logs of " + model + " on brokers " + first + " and " + broker
                        + " are not identical");
            }
        }
    }

    static ByteBuf whole(PartitionModel model, HostedPartition replica) throws IOException {
        ByteBuf all = io.netty.buffer.Unpooled.buffer();
        long next = 0;
        while (next < replica.highWatermark()) {
            ByteBuf bytes = model.read(replica, next, replica.highWatermark());
            long before = next;
            for (io.tidemark.broker.record.RecordBatch batch : io.tidemark.broker.record.RecordBatches.of(bytes)) {
                next = Math.max(next, batch.nextOffset());
            }
            if (next == before) {
                break;
            }
            all.writeBytes(bytes);
        }
        return all;
    }

    private static void checkAcknowledged(PartitionModel model, List<String> values) {
        model.acknowledged.forEach((value, offset) -> {
            if (offset >= values.size() || !values.get(offset.intValue()).equals(value)) {
                throw new InvariantViolation("[INV-5] " + value + " of " + model + " was acknowledged at offset "
                        + offset + ", but is missing at the end");
            }
        });
    }

    /**
     * Checks that the log has each record of an idempotent producer once, and in the order in which it was sent. A leader
     * that has forgotten or lost the batches of a producer accepts any sequence (Kafka's
     * {@code ProducerAppendInfo.checkSequence}).
     */
    private static void checkOnce(PartitionModel model, List<String> values) {
        Set<String> met = new HashSet<>();
        Map<String, Integer> lastNumbers = new HashMap<>();
        for (int offset = 0; offset < values.size(); offset++) {
            String value = values.get(offset);
            if (!model.acknowledgedOnce.contains(value)
                    || model.mayBeForgotten(offset)
                    || model.hasLostOfProducer(value)) {
                continue;
            }
            if (!met.add(value)) {
                throw new InvariantViolation("[INV-29] " + value + " of " + model + " is in the log twice");
            }
            String lane = value.substring(0, value.indexOf('-'));
            int number = Integer.parseInt(value.substring(value.indexOf('-') + 1));
            Integer last = lastNumbers.put(lane, number);
            if (last != null && last > number) {
                throw new InvariantViolation(
                        "[INV-30] " + value + " of " + model + " is in the log after " + lane + "-" + last);
            }
        }
    }

    private static void checkRefused(PartitionModel model, List<String> values) {
        for (String value : values) {
            if (model.refused.contains(value)) {
                throw new InvariantViolation(
                        "[INV-37] " + value + " of " + model + " is in the log, but was rejected for too few replicas");
            }
        }
    }
}
