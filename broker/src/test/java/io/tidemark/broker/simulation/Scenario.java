package io.tidemark.broker.simulation;

import io.tidemark.broker.simulation.group.GroupScripts;
import io.tidemark.broker.simulation.transaction.TransactionScripts;
import io.tidemark.broker.simulation.world.Feature;
import io.tidemark.broker.simulation.world.World;
import java.io.IOException;
import java.util.Set;

/**
 * Scripted runs for orders of events that random faults hardly ever produce. The same oracles check them. Unlike a seed, a
 * script fails if it no longer reaches its case.
 */
@SuppressWarnings("ImmutableEnumChecker") // The scripts have no state, and the sets cannot be changed.
public enum Scenario {
    UNSEEN_MIN_ISR(ReplicaScripts::unseenMinIsr),
    NEW_QUORUM_LOSES_POWER(ReplicaScripts::newQuorumLosesPower),
    SHUTDOWN_AT_THE_HEAL(ReplicaScripts::shutdownAtTheHeal),
    DISK_FAILS_IN_TRUNCATION(ReplicaScripts::diskFailsInTruncation, Feature.DIRECTORIES),
    DIVERGENCE_BELOW_LOG_START(ReplicaScripts::divergenceBelowLogStart),
    DIVERGENCE_OF_AN_EARLIER_EPOCH(ReplicaScripts::divergenceOfAnEarlierEpoch),
    FOLLOWER_ENDS_WITHIN_FIRST_BATCH(ReplicaScripts::followerEndsWithinFirstBatch),
    REPLICA_REMOVED_AND_ADDED(ReplicaScripts::replicaRemovedAndAdded, Feature.DIRECTORIES),
    CANCELLED_REASSIGNMENT(ReplicaScripts::cancelledReassignment),
    METADATA_WITHOUT_DIRECTORIES(ReplicaScripts::metadataWithoutDirectories),
    CHECKPOINT_OF_DELETED_TOPIC(ReplicaScripts::checkpointOfDeletedTopic, Feature.DIRECTORIES),
    REMOTE_EPOCHS_AFTER_LOST_DELETION(ReplicaScripts::remoteEpochsAfterLostDeletion, Feature.TIERING),
    SEQUENCE_AT_REPLACED_LEADER(ProducerScripts::sequenceAtReplacedLeader),
    RETRY_OF_REMOTE_BATCH(ProducerScripts::retryOfRemoteBatch, Feature.TIERING),
    ABORT_BEFORE_OFFSETS_TOPIC(TransactionScripts::abortBeforeOffsetsTopic),
    EQUAL_ABORTS(TransactionScripts::equalAborts),
    FENCED_DUPLICATE(TransactionScripts::fencedDuplicate),
    ELECTION_DURING_VERIFICATION(TransactionScripts::electionDuringVerification),
    ABORT_DURING_REMOTE_READS(TransactionScripts::abortDuringRemoteReads, Feature.TIERING),
    LOST_SHARE_ASSIGNMENT(GroupScripts::lostShareAssignment),
    ERROR_IN_PLACE_OF_TASKS(GroupScripts::errorInPlaceOfTasks),
    COMMIT_TO_RECREATED_GROUP(GroupScripts::commitToRecreatedGroup),
    SHARE_STATE_INITIALIZED_TWICE(GroupScripts::shareStateInitializedTwice),
    SHARE_STATE_IN_TWO_EPOCHS(GroupScripts::shareStateInTwoEpochs);

    private final Script script;
    private final Set<Feature> features;

    private interface Script {
        void play(World world) throws IOException;
    }

    Scenario(Script script, Feature... features) {
        this.script = script;
        this.features = Set.of(features);
    }

    /** Runs the scenario. Returns the report if it fails, else an empty text. */
    public String failure() {
        World world = new World(0, features);
        try {
            script.play(world);
            return "";
        } catch (Throwable e) {
            return new FailureReport(world, e).ofScenario(this);
        }
    }
}
