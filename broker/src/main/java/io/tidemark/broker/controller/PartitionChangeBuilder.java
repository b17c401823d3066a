package io.tidemark.broker.controller;

import io.tidemark.broker.metadata.PartitionRegistration;
import io.tidemark.broker.protocol.metadata.PartitionChangeRecord;
import io.tidemark.broker.types.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Builds the record for one change of a partition, from its current registration and the requested change.
 *
 * <p>The eligible leader replicas (ELR, KIP-966) are former ISR members that have all records below the high watermark.
 * While the ISR is smaller than min.insync.replicas, the high watermark does not move. So a replica that leaves the ISR
 * then may still lead, unless it shut down uncleanly. An ISR that is large enough empties the ELR. An ISR may become
 * empty. If a partition has no leader, its last leader is remembered. It may be elected again (uncleanly) when the ISR
 * and the ELR are empty.
 *
 * <p>If the change completes a reassignment, the same record ends the reassignment (KIP-455).
 */
final class PartitionChangeBuilder {
    private static final int NO_BROKER = -1;

    private final PartitionRegistration partition;
    private final Uuid topicId;
    private final int partitionId;
    private final IntPredicate canLead;
    private final int minInsyncReplicas;
    private final boolean elrEnabled;
    private final IntFunction<Uuid> defaultDirectory;

    private Election election = Election.CLEAN;
    private int uncleanBroker = NO_BROKER;
    private byte recoveryState;
    private final Map<Integer, Uuid> moved = new TreeMap<>();
    private Reassignment assignment;
    private List<Integer> isr;
    private List<Integer> elr;
    private List<Integer> lastKnownElr;

    /**
     * @param canLead returns whether a broker can lead from now on
     * @param minInsyncReplicas the topic's min.insync.replicas, which is limited to the number of replicas
     * @param elrEnabled whether eligible.leader.replicas.version is finalized
     * @param defaultDirectory returns the directory for a new replica on a broker
     */
    PartitionChangeBuilder(
            PartitionRegistration partition,
            Uuid topicId,
            int partitionId,
            IntPredicate canLead,
            int minInsyncReplicas,
            boolean elrEnabled,
            IntFunction<Uuid> defaultDirectory) {
        this.partition = partition;
        this.topicId = topicId;
        this.partitionId = partitionId;
        this.canLead = canLead;
        this.minInsyncReplicas = minInsyncReplicas;
        this.elrEnabled = elrEnabled;
        this.defaultDirectory = defaultDirectory;
        this.assignment = Reassignment.of(partition);
        this.isr = partition.isr();
        this.elr = partition.elr();
        this.lastKnownElr = partition.lastKnownElr();
        this.recoveryState = partition.leaderRecoveryState();
    }

    PartitionChangeBuilder election(Election type) {
        this.election = type;
        return this;
    }

    PartitionChangeBuilder isr(List<Integer> newIsr) {
        this.isr = List.copyOf(newIsr);
        return this;
    }

    /** Sets the replicas, with those that a reassignment adds and removes. */
    PartitionChangeBuilder assignment(Reassignment wanted) {
        this.assignment = wanted;
        return this;
    }

    PartitionChangeBuilder directory(int brokerId, Uuid directory) {
        moved.put(brokerId, directory);
        return this;
    }

    PartitionChangeBuilder recoveryState(byte state) {
        this.recoveryState = state;
        return this;
    }

    PartitionChangeBuilder withoutFromIsr(int brokerId) {
        this.isr = without(isr, brokerId);
        return this;
    }

    /** Removes a broker from the ISR and the ELR after an unclean shutdown, in which it may have lost records. */
    PartitionChangeBuilder uncleanShutdown(int brokerId) {
        this.uncleanBroker = brokerId;
        this.isr = without(isr, brokerId);
        return this;
    }

    /** Returns the record, or null if nothing changes. */
    @Nullable
    PartitionChangeRecord build() {
        completeReassignment();
        if (isr.isEmpty() && !elrEnabled) {
            // Without an ELR, the last member stays in the ISR, so that it can be elected cleanly later.
            isr = partition.isr();
        }
        updateElr();
        int leader = elect();
        // A leader that loses replicas gets a new epoch, so that fetches of these replicas fail.
        boolean replicasGo = !assignment.replicas().containsAll(partition.replicas());
        boolean newLeaderEpoch = leader != partition.leader() || replicasGo;
        int named = newLeaderEpoch ? leader : PartitionRegistration.NO_LEADER_CHANGE;
        rememberLastLeader(named);
        return toRecord(named);
    }

    private void completeReassignment() {
        if (assignment.isCompleteWith(isr)) {
            isr = Reassignment.without(isr, assignment.removing());
            assignment = new Reassignment(assignment.target(), List.of(), List.of());
        }
    }

    /** As in Kafka, the replicas before this change count. A replica that a reassignment removes can so enter the ELR. */
    private int minIsr() {
        return Math.min(minInsyncReplicas, partition.replicas().size());
    }

    private void updateElr() {
        if (!elrEnabled) {
            return;
        }
        if (isr.size() >= minIsr()) {
            elr = List.of();
            return;
        }
        Set<Integer> eligible = new TreeSet<>(partition.elr());
        eligible.addAll(partition.isr());
        isr.forEach(eligible::remove);
        eligible.remove(uncleanBroker);
        elr = List.copyOf(eligible);
    }

    private int elect() {
        int preferred = assignment.replicas().getFirst();
        if (election == Election.PREFERRED && mayLeadCleanly(preferred)) {
            return install(preferred, false);
        }
        if (partition.hasLeader() && mayLeadCleanly(partition.leader())) {
            return install(partition.leader(), false);
        }
        for (int replica : assignment.replicas()) {
            if (mayLeadCleanly(replica)) {
                return install(replica, false);
            }
        }
        if (lastLeaderMayReturn()) {
            return install(lastKnownElr.getFirst(), true);
        }
        if (election == Election.UNCLEAN) {
            for (int replica : assignment.replicas()) {
                if (canLead.test(replica)) {
                    return install(replica, true);
                }
            }
        }
        return PartitionRegistration.NO_LEADER;
    }

    private boolean mayLeadCleanly(int replica) {
        boolean inSync = isr.contains(replica) || (elrEnabled && isr.isEmpty() && elr.contains(replica));
        return inSync && canLead.test(replica);
    }

    private boolean lastLeaderMayReturn() {
        return elrEnabled
                && isr.isEmpty()
                && elr.isEmpty()
                && lastKnownElr.size() == 1
                && assignment.replicas().contains(lastKnownElr.getFirst())
                && canLead.test(lastKnownElr.getFirst());
    }

    /** Makes a replica the leader. If it was not in the ISR, it becomes the only member. */
    private int install(int leader, boolean unclean) {
        if (unclean) {
            isr = List.of(leader);
            elr = List.of();
            recoveryState = PartitionRegistration.RECOVERING;
        } else if (!isr.contains(leader)) {
            isr = List.of(leader);
            elr = without(elr, leader);
        }
        return leader;
    }

    private void rememberLastLeader(int newLeader) {
        if (!elrEnabled) {
            return;
        }
        if (newLeader >= 0) {
            lastKnownElr = List.of();
        } else if (newLeader == PartitionRegistration.NO_LEADER && lastKnownElr.isEmpty() && partition.hasLeader()) {
            lastKnownElr = List.of(partition.leader());
        }
    }

    private @Nullable PartitionChangeRecord toRecord(int leader) {
        PartitionChangeRecord record =
                new PartitionChangeRecord().setTopicId(topicId).setPartitionId(partitionId);
        boolean changed = false;
        if (leader != PartitionRegistration.NO_LEADER_CHANGE) {
            record.setLeader(leader);
            changed = true;
        }
        if (!isr.equals(partition.isr())) {
            record.setIsr(new ArrayList<>(isr));
            changed = true;
        }
        if (!elr.equals(partition.elr())) {
            record.setEligibleLeaderReplicas(new ArrayList<>(elr));
            changed = true;
        }
        if (!lastKnownElr.equals(partition.lastKnownElr())) {
            record.setLastKnownElr(new ArrayList<>(lastKnownElr));
            changed = true;
        }
        if (recoveryState != partition.leaderRecoveryState()) {
            record.setLeaderRecoveryState(recoveryState);
            changed = true;
        }
        return setAssignment(record) || changed ? record : null;
    }

    private boolean setAssignment(PartitionChangeRecord record) {
        boolean changed = false;
        if (!assignment.replicas().equals(partition.replicas())) {
            record.setReplicas(new ArrayList<>(assignment.replicas()));
            changed = true;
        }
        List<Uuid> directories = directories();
        if (!directories.equals(partition.directories())) {
            record.setDirectories(directories);
            changed = true;
        }
        if (!assignment.removing().equals(partition.removingReplicas())) {
            record.setRemovingReplicas(new ArrayList<>(assignment.removing()));
            changed = true;
        }
        if (!assignment.adding().equals(partition.addingReplicas())) {
            record.setAddingReplicas(new ArrayList<>(assignment.adding()));
            changed = true;
        }
        return changed;
    }

    private List<Uuid> directories() {
        List<Uuid> directories = new ArrayList<>();
        for (int replica : assignment.replicas()) {
            directories.add(
                    partition.replicas().contains(replica)
                            ? moved.getOrDefault(replica, partition.directory(replica))
                            : defaultDirectory.apply(replica));
        }
        return directories;
    }

    private static List<Integer> without(List<Integer> list, int brokerId) {
        List<Integer> result = new ArrayList<>(list);
        result.remove(Integer.valueOf(brokerId));
        return List.copyOf(result);
    }
}
