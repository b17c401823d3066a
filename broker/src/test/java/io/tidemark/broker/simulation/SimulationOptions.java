package io.tidemark.broker.simulation;

import io.tidemark.broker.simulation.group.GroupOptions;
import io.tidemark.broker.simulation.transaction.TransactionOptions;
import io.tidemark.broker.simulation.world.ClusterOptions;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The options of a run, drawn from its seed: the size of the cluster, its topics and their configs, the clients, and
 * how often each kind of fault occurs. Each run has only some kinds, so that each is tested with and without others.
 */
final class SimulationOptions {
    final int brokers;
    final int controllers;
    final boolean combined;
    final boolean metadataSnapshots;
    final int topics;
    final int partitions;
    final int replicationFactor;
    final int minInsyncReplicas;
    final boolean uncleanElections;
    final boolean smallSegments;
    final int producers;
    final int consumers;
    final int faultPhaseMs;
    final int meanFaultIntervalMs;
    final double breakRate;
    final double delayRate;
    final long delayUs;
    final boolean clockSkew;
    final int spareControllers;
    final boolean autoJoin;
    final boolean pipelined;

    /** The options of the transactional clients; null in a run without transactions. */
    final @Nullable TransactionOptions transactions;

    /** The options of the groups; null in a run without groups. */
    final @Nullable GroupOptions groups;

    final int[] weights = new int[FaultInjector.Kind.values().length];

    private SimulationOptions(
            SplittableRandom random,
            SplittableRandom apart,
            @Nullable TransactionOptions transactions,
            @Nullable GroupOptions groups) {
        this.transactions = transactions;
        this.groups = groups;
        brokers = random.nextInt(3, 6);
        int quorum = random.nextInt(20);
        controllers = quorum < 8 ? 1 : quorum < 17 ? 3 : 5;
        combined = controllers <= brokers && random.nextInt(3) == 0;
        metadataSnapshots = random.nextInt(4) == 0;
        topics = random.nextInt(1, 3);
        partitions = random.nextInt(1, 4);
        replicationFactor = random.nextInt(8) == 0 ? 2 : 3;
        minInsyncReplicas = Math.min(replicationFactor, random.nextInt(1, 4));
        uncleanElections = random.nextInt(5) == 0;
        smallSegments = random.nextInt(3) == 0;
        producers = random.nextInt(1, 4);
        consumers = random.nextInt(1, 3);
        faultPhaseMs = random.nextInt(3) > 0 ? random.nextInt(3_000, 9_000) : random.nextInt(9_000, 20_000);
        meanFaultIntervalMs = random.nextInt(100, 2_000);
        breakRate = random.nextInt(3) == 0 ? 0.02 * random.nextDouble() : 0;
        delayRate = random.nextInt(3) == 0 ? 0.05 * random.nextDouble() : 0;
        delayUs = random.nextLong(2_000, 300_000);
        clockSkew = random.nextInt(3) == 0;
        SplittableRandom ofVoters = apart.split();
        pipelined = apart.split().nextInt(4) == 0;
        for (FaultInjector.Kind kind : FaultInjector.Kind.values()) {
            SplittableRandom source = kind.isApart() ? apart : random;
            weights[kind.ordinal()] = source.nextInt(100) < kind.sharePercent() ? source.nextInt(1, 10) : 0;
        }
        spareControllers = hasVoterChanges() ? ofVoters.nextInt(1, 4) : 0;
        // Not with a single voter: the quorum stops for good, as in Kafka, if that voter adds a second one and is cut
        // off before the second one learns of it. See QuorumAdmin.
        autoJoin = hasVoterChanges() && ofVoters.nextInt(4) == 0 && controllers > 1;
    }

    /**
     * Draws the options of a run.
     *
     * @param random the random numbers of the run
     * @param apart a separate source for options that were added later, so that existing seeds keep their runs
     * @param transactions null for a run without transactions
     * @param groups null for a run without groups
     */
    static SimulationOptions draw(
            SplittableRandom random,
            SplittableRandom apart,
            @Nullable TransactionOptions transactions,
            @Nullable GroupOptions groups) {
        return new SimulationOptions(random, apart, transactions, groups);
    }

    /** The model of a share group expects every record, so its topics are neither compacted nor cut at their start. */
    boolean hasShareGroup() {
        return groups != null && groups.hasShareGroup();
    }

    boolean hasVoterChanges() {
        return weight(FaultInjector.Kind.VOTERS) > 0;
    }

    /** Returns the options of the cluster itself. */
    ClusterOptions cluster(Map<String, String> moreProperties) {
        Map<String, String> properties = new TreeMap<>(properties());
        properties.putAll(moreProperties);
        return new ClusterOptions(
                brokers, controllers, spareControllers, combined, autoJoin, metadataSnapshots, clockSkew, properties);
    }

    private Map<String, String> properties() {
        if (groups != null) {
            return groups.properties();
        }
        return transactions == null ? Map.of() : transactions.properties();
    }

    int weight(FaultInjector.Kind kind) {
        return weights[kind.ordinal()];
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        text.append(brokers).append(" brokers, ").append(controllers).append(" controllers");
        text.append(
                hasVoterChanges()
                        ? " and " + spareControllers + " spare" + (autoJoin ? ", which join automatically" : "")
                        : "");
        text.append(combined ? ", combined" : "").append(metadataSnapshots ? ", metadata snapshots; " : "; ");
        text.append(topics).append(" topics of ").append(partitions).append(" partitions, replication factor ");
        text.append(replicationFactor).append(", min.insync.replicas ").append(minInsyncReplicas);
        text.append(uncleanElections ? ", unclean elections" : "").append(smallSegments ? ", small segments" : "");
        text.append("; ")
                .append(producers)
                .append(pipelined ? " producers and a pipelined one, " : " producers, ")
                .append(consumers)
                .append(" consumers; faults for ");
        text.append(faultPhaseMs)
                .append(" ms, about every ")
                .append(meanFaultIntervalMs)
                .append(" ms; links break at a rate of ");
        text.append(breakRate)
                .append(", frames are delayed at a rate of ")
                .append(delayRate)
                .append(" by up to ")
                .append(delayUs);
        text.append(" us").append(clockSkew ? "; clocks are wrong" : "");
        text.append(transactions == null ? "" : "; " + transactions);
        text.append(groups == null ? "" : "; " + groups).append("; weights of the faults:");
        for (FaultInjector.Kind kind : FaultInjector.Kind.values()) {
            if (weight(kind) > 0) {
                text.append(' ').append(kind).append(' ').append(weight(kind));
            }
        }
        return text.toString();
    }
}
