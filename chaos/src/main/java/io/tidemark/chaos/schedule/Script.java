package io.tidemark.chaos.schedule;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.schedule.Schedule.Step;
import io.tidemark.internal.support.waiting.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Builds a schedule one entry at a time: first the time or the condition, then the action. Not thread-safe.
 *
 * <pre>{@code
 * Schedule.script().at(Duration.ofMillis(100)).kill(1).at(Duration.ofMillis(800)).heal().build();
 * }</pre>
 */
@ApiStatus.Stable
public final class Script {
    private static final int MAX_REPETITIONS = 1_000_000;

    private final List<Step> steps = new ArrayList<>();

    Script() {}

    /** Adds an entry at this time after the start. */
    public Moment at(Duration time) {
        return new Moment(List.of(millis(time)), "");
    }

    /** Adds a repeated entry. The first time is one interval after the start; {@link Repeating#until} sets the end. */
    public Repeating every(Duration interval) {
        return new Repeating(millis(interval));
    }

    /**
     * Adds an entry that is played once, when a condition becomes true. {@link Schedule#play} gets the conditions.
     *
     * @param condition the name of the condition: letters, digits, - and _
     */
    public Moment when(String condition) {
        if (!condition.matches("[\\w-]+")) {
            throw new IllegalArgumentException(
                    "Invalid condition name [" + condition + "]: use letters, digits, - and _");
        }
        return new Moment(List.of(-1L), condition);
    }

    /** Returns the schedule with the entries so far. */
    public Schedule build() {
        return Schedule.of(steps);
    }

    private static long millis(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("Invalid time [" + time + "]: an entry cannot be before the start");
        }
        return Deadline.capped(time).toMillis();
    }

    /** Refuses repetitions whose entries would fill the heap. */
    static void requireFewRepetitions(long intervalMs, long endMs) {
        if (endMs / intervalMs > MAX_REPETITIONS) {
            throw new IllegalArgumentException(
                    "An entry every [" + intervalMs + "] ms until [" + endMs + "] ms is repeated more than "
                            + MAX_REPETITIONS + " times: use a longer interval or an earlier end");
        }
    }

    /** The interval of a repeated entry; {@link #until} sets its end. */
    public final class Repeating {
        private final long intervalMs;

        private Repeating(long intervalMs) {
            if (intervalMs == 0) {
                throw new IllegalArgumentException("Invalid interval [0] ms: use 1 ms or more");
            }
            this.intervalMs = intervalMs;
        }

        /** Sets the end of the repetition, inclusive, as a time after the start. */
        public Moment until(Duration end) {
            requireFewRepetitions(intervalMs, millis(end));
            List<Long> times = new ArrayList<>();
            for (long atMs = intervalMs; atMs <= millis(end); atMs += intervalMs) {
                times.add(atMs);
            }
            return new Moment(times, "");
        }
    }

    /**
     * The time or condition of an entry. Optional limits come first; the last call is the action, which adds the entry
     * to the script. Most actions are the faults of {@link io.tidemark.chaos.Chaos} with the same name.
     */
    public final class Moment {
        private final List<Long> timesMs;
        private final String condition;
        private final List<String> scopes = new ArrayList<>();
        private boolean isMaybe;

        private Moment(List<Long> timesMs, String condition) {
            this.timesMs = timesMs;
            this.condition = condition;
        }

        /** Makes the entry optional: it may be impossible or never come, and its fault need not be triggered. */
        public Moment maybe() {
            isMaybe = true;
            return this;
        }

        /**
         * Limits the request fault or incident that follows to requests from the client with this {@code client.id}.
         */
        public Moment fromClient(String clientId) {
            return within(RequestLimit.CLIENT, clientId);
        }

        /** Limits the request fault that follows to requests to this broker. */
        public Moment toBroker(int broker) {
            return within(RequestLimit.BROKER, broker);
        }

        /** Limits the request fault or incident that follows to requests that contain this topic. */
        public Moment topic(String topic) {
            return within(RequestLimit.TOPIC, topic);
        }

        /** Limits the request fault or incident that follows to requests that contain this group. */
        public Moment group(String groupId) {
            return within(RequestLimit.GROUP, groupId);
        }

        /** Limits the request fault or incident that follows to requests that contain this transactional id. */
        public Moment transactionalId(String transactionalId) {
            return within(RequestLimit.TRANSACTIONAL_ID, transactionalId);
        }

        private Moment within(RequestLimit scope, Object what) {
            scopes.add(scope.of(what));
            return this;
        }

        /** Kills a node at once. Its crash is noticed immediately. */
        public Script kill(int node) {
            return add(FaultType.KILL, node);
        }

        /** Kills a node; the controller notices only when the broker's session expires. */
        public Script killSilently(int node) {
            return add(FaultType.KILL_SILENTLY, node);
        }

        /** Shuts a node down cleanly. */
        public Script stop(int node) {
            return add(FaultType.STOP, node);
        }

        /** Restarts a killed or stopped node. */
        public Script restart(int node) {
            return add(FaultType.RESTART, node);
        }

        /** Pauses a node and leaves its sockets open. */
        public Script pause(int node) {
            return add(FaultType.PAUSE, node);
        }

        /** Resumes a paused node. */
        public Script resume(int node) {
            return add(FaultType.RESUME, node);
        }

        /** Kills a node, and loses a part of the data that was not forced to disk. */
        public Script losePower(int node) {
            return add(FaultType.LOSE_POWER, node);
        }

        /** Kills the brokers and the controllers of a rack at one moment. */
        public Script loseZone(String rack) {
            return add(FaultType.LOSE_ZONE, rack);
        }

        /** Restarts all brokers one after the other, and leaves each down for a time. */
        public Script rollingRestart(Duration downtime) {
            return add(FaultType.ROLLING_RESTART, ms(downtime));
        }

        /** Delays every request that a node receives. */
        public Script slow(int node, Duration by) {
            return add(FaultType.SLOW, node, ms(by));
        }

        /** Adds an empty broker with this id, 1 to 1000. */
        public Script addBroker(int id) {
            return add(FaultType.ADD_BROKER, id);
        }

        /** Moves the replicas of a broker to other brokers, then removes it. The heal does not bring it back. */
        public Script removeBroker(int id) {
            return add(FaultType.REMOVE_BROKER, id);
        }

        /** Adds a controller with this id, 1001 or above, as a voter of the metadata quorum. */
        public Script addController(int id) {
            return add(FaultType.ADD_CONTROLLER, id);
        }

        /** Removes a controller from the voters and stops it. The heal does not bring it back. */
        public Script removeController(int id) {
            return add(FaultType.REMOVE_CONTROLLER, id);
        }

        /** Fences a running broker until the heal. */
        public Script fenceBroker(int broker) {
            return add(FaultType.FENCE_BROKER, broker);
        }

        /** Cuts a node off from all other nodes. */
        public Script isolate(int node) {
            return add(FaultType.ISOLATE, node);
        }

        /** Cuts a broker off from the controllers only. */
        public Script isolateFromControllers(int broker) {
            return add(FaultType.ISOLATE_FROM_CONTROLLERS, broker);
        }

        /** Makes a node refuse new connections, and closes those that it has accepted. */
        public Script refuseConnections(int node) {
            return add(FaultType.REFUSE_CONNECTIONS, node);
        }

        /** Stops all replication to a broker. */
        public Script stallReplication(int broker) {
            return add(FaultType.STALL_REPLICATION, broker);
        }

        /** Stops replication to a broker for one partition. */
        public Script stallPartition(int broker, String topic, int partition) {
            return add(FaultType.STALL_PARTITION, broker, topic, partition);
        }

        /** Cuts the link between two nodes, in both directions. */
        public Script cut(int node, int other) {
            return add(FaultType.CUT, node, other);
        }

        /** Cuts the link between two nodes in one direction. */
        public Script cutOneWay(int from, int to) {
            return add(FaultType.CUT_ONE_WAY, from, to);
        }

        /** Partitions the network into groups of nodes that cannot reach each other. */
        @SafeVarargs
        public final Script split(Set<Integer> some, Set<Integer> others, Set<Integer>... more) {
            List<Set<Integer>> groups = new ArrayList<>(List.of(some, others));
            groups.addAll(List.of(more));
            return add(FaultType.SPLIT, ArgumentType.ofGroups(groups));
        }

        /** Stops replication to all followers of a partition, so that its high watermark does not advance. */
        public Script holdHighWatermark(String topic, int partition) {
            return add(FaultType.HOLD_HIGH_WATERMARK, topic, partition);
        }

        /** Handles the next requests to an API, this many, and closes their connections instead of answering. */
        public Script loseAnswer(ApiKey api, int times) {
            return add(FaultType.LOSE_ANSWER, api.name(), times);
        }

        /**
         * Handles the next requests to an API, this many, and never answers them or later ones on the same connections.
         */
        public Script leaveUnanswered(ApiKey api, int times) {
            return add(FaultType.LEAVE_UNANSWERED, api.name(), times);
        }

        /** Answers the next requests to an API, this many, with an error instead of handling them. */
        public Script answerError(ApiKey api, int times, ErrorCode error) {
            return add(FaultType.ANSWER_ERROR, api.name(), times, error.name());
        }

        /** Delays the next requests to an API, this many, before they are handled. */
        public Script delayRequest(ApiKey api, int times, Duration by) {
            return add(FaultType.DELAY_REQUEST, api.name(), times, ms(by));
        }

        /** Closes the connections of the next requests to an API, this many, instead of handling them. */
        public Script closeConnection(ApiKey api, int times) {
            return add(FaultType.CLOSE_CONNECTION, api.name(), times);
        }

        /** Kills the leader after it has appended a write, before its followers have it. */
        public Script unreplicatedWrite() {
            return add(FaultType.UNREPLICATED_WRITE);
        }

        /** Kills the leader after a write is committed, before it responds. */
        public Script unansweredWrite() {
            return add(FaultType.UNANSWERED_WRITE);
        }

        /** Moves the leader while several writes are in flight. */
        public Script reorderedWrites() {
            return add(FaultType.REORDERED_WRITES);
        }

        /** Refuses writes for a moment, as while the ISR is below its minimum. */
        public Script refusedWrites() {
            return add(FaultType.REFUSED_WRITES);
        }

        /** Kills the coordinator in a commit of offsets or of a transaction, before it takes effect. */
        public Script killBeforeCommit() {
            return add(FaultType.KILL_BEFORE_COMMIT);
        }

        /** Kills the coordinator in a commit of offsets or of a transaction, after it has taken effect. */
        public Script killAfterCommit() {
            return add(FaultType.KILL_AFTER_COMMIT);
        }

        /** Restarts the brokers in turn, beginning at a write, a commit, or a fetch with records. */
        public Script restartAtRequest() {
            return add(FaultType.RESTART_AT_REQUEST);
        }

        /** Answers writes and commits with a retriable error until the heal. */
        public Script outage() {
            return add(FaultType.OUTAGE);
        }

        /** Silences the connections that clients have open. New ones work. */
        public Script forgetConnections() {
            return add(FaultType.FORGET_CONNECTIONS);
        }

        /** Silences each connection of a client once it has been idle for a time. New ones work. */
        public Script forgetIdleConnections(Duration idle) {
            return add(FaultType.FORGET_IDLE_CONNECTIONS, ms(idle));
        }

        /** Lets each new connection to a broker go unanswered. */
        public Script dropConnects(int broker) {
            return add(FaultType.DROP_CONNECTS, broker);
        }

        /** Restarts a broker at another address. */
        public Script moveBroker(int broker) {
            return add(FaultType.MOVE_BROKER, broker);
        }

        /** Stops all brokers, and starts them at other addresses. */
        public Script moveAllBrokers() {
            return add(FaultType.MOVE_ALL_BROKERS);
        }

        /** Restarts all brokers at other addresses, one after the other, with a pause between them. */
        public Script moveAllBrokersInTurn(Duration pause) {
            return add(FaultType.MOVE_ALL_BROKERS_IN_TURN, ms(pause));
        }

        /** Lets the one bootstrap address lead only to this broker, also while it is down. */
        public Script pinBootstrapAddress(int broker) {
            return add(FaultType.PIN_BOOTSTRAP_ADDRESS, broker);
        }

        /** Kills a broker, and lets its open connections and new connects go unanswered. */
        public Script vanish(int broker) {
            return add(FaultType.VANISH, broker);
        }

        /** Restarts two brokers, each at the address of the other. */
        public Script swapAddresses(int broker, int other) {
            return add(FaultType.SWAP_ADDRESSES, broker, other);
        }

        /** Gives one broker of a cluster with TLS a certificate that has expired. */
        public Script expireCertificate(int broker) {
            return add(FaultType.EXPIRE_CERTIFICATE, broker);
        }

        /** Drops the segments of a partition from the page cache of a broker. */
        public Script evict(int broker, String topic, int partition) {
            return add(FaultType.EVICT, broker, topic, partition);
        }

        /** Delays every write to the disk of a node. */
        public Script slowDisk(int node, Duration by) {
            return add(FaultType.SLOW_DISK, node, ms(by));
        }

        /** Delays the writes to one log directory of a node, given by its position in {@code log.dirs}, from 0. */
        public Script slowLogDirectory(int node, int position, Duration by) {
            return add(FaultType.SLOW_LOG_DIRECTORY, node, position, ms(by));
        }

        /** Delays every fetch of records from a broker, also those of its followers (KIP-501). */
        public Script slowReads(int broker, Duration by) {
            return add(FaultType.SLOW_READS, broker, ms(by));
        }

        /** Delays the fetches of records that {@link #evict} has dropped from the page cache of a broker. */
        public Script slowColdReads(int broker, Duration by) {
            return add(FaultType.SLOW_COLD_READS, broker, ms(by));
        }

        /** Makes every write to the disk of a node fail. */
        public Script failWrites(int node) {
            return add(FaultType.FAIL_WRITES, node);
        }

        /** Makes every read from the disk of a node fail. */
        public Script failReads(int node) {
            return add(FaultType.FAIL_READS, node);
        }

        /** Makes the disk of a node full. */
        public Script fillDisk(int node) {
            return add(FaultType.FILL_DISK, node);
        }

        /** Flips one bit in the record batch that contains an offset, in the log of one broker. */
        public Script flipBit(int broker, String topic, int partition, long offset) {
            return add(FaultType.FLIP_BIT, broker, topic, partition, offset);
        }

        /** Makes all members of a group rejoin at their next heartbeat. */
        public Script rebalance(String groupId) {
            return add(FaultType.REBALANCE, groupId);
        }

        /** Adds a member to a group, which takes partitions and reads nothing. It leaves at the heal. */
        public Script addMember(String groupId) {
            return add(FaultType.ADD_MEMBER, groupId);
        }

        /** Moves the coordinator of a group to another broker. */
        public Script moveGroup(String groupId) {
            return add(FaultType.MOVE_GROUP, groupId);
        }

        /** Kills the broker that coordinates a group. */
        public Script killGroupCoordinator(String groupId) {
            return add(FaultType.KILL_GROUP_COORDINATOR, groupId);
        }

        /** Moves the coordinator of a transactional id to another broker. */
        public Script moveTransaction(String transactionalId) {
            return add(FaultType.MOVE_TRANSACTION, transactionalId);
        }

        /** Kills the broker that coordinates a transactional id. */
        public Script killTransactionCoordinator(String transactionalId) {
            return add(FaultType.KILL_TRANSACTION_COORDINATOR, transactionalId);
        }

        /** Stops the transaction coordinator on a broker from writing transaction markers. */
        public Script holdMarkers(int broker) {
            return add(FaultType.HOLD_MARKERS, broker);
        }

        /** Makes a replica in the ISR the leader of a partition. */
        public Script elect(String topic, int partition, int broker) {
            return add(FaultType.ELECT, topic, partition, broker);
        }

        /** Moves the leadership of every partition to another replica in the ISR. */
        public Script shuffleLeaders() {
            return add(FaultType.SHUFFLE_LEADERS);
        }

        /** Runs an unclean leader election for a partition without a leader. */
        public Script electUnclean(String topic, int partition) {
            return add(FaultType.ELECT_UNCLEAN, topic, partition);
        }

        /** Advances the clock of every node. */
        public Script advanceClock(Duration by) {
            return add(FaultType.ADVANCE_CLOCK, ms(by));
        }

        /** Sets the wall clock of one node ahead, or behind for a negative duration. */
        public Script skew(int node, Duration by) {
            return add(FaultType.SKEW, node, ms(by));
        }

        /** Heals all link faults. */
        public Script healLinks() {
            return add(FaultType.HEAL_LINKS);
        }

        /** Heals all faults, and waits until every replica is in sync. */
        public Script heal() {
            return add(FaultType.HEAL);
        }

        private Script add(FaultType faultType, Object... given) {
            List<String> arguments = Stream.concat(Arrays.stream(given).map(String::valueOf), scopes.stream())
                    .toList();
            timesMs.forEach(atMs -> steps.add(new Step(atMs, condition, isMaybe, faultType, arguments)));
            return Script.this;
        }

        private static String ms(Duration time) {
            return ArgumentType.ofMillis(Deadline.capped(time).toMillis());
        }
    }
}
