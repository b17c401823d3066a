package io.tidemark.chaos.schedule;

import io.tidemark.ClusterInternals;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.Chaos;
import io.tidemark.chaos.IncidentRule;
import io.tidemark.settings.HeldReplicas;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The actions that an entry of a schedule can have. Most are the methods of {@link Chaos} with the same name. In the
 * text of a schedule, an action is followed by its arguments. Those from {@link #UNREPLICATED_WRITE} to
 * {@link #RESTART_AT_REQUEST} are the incidents of {@link IncidentRule}, which wait for a request.
 *
 * <pre>{@code
 * Schedule.random(42, 1, 2, 3).with(FaultType.KILL, FaultType.LOSE_ANSWER).build();
 * }</pre>
 */
@ApiStatus.Stable
public enum FaultType {
    /** Kills a node at once. Its crash is noticed immediately. */
    KILL(FaultSeverity.BROKER, false, context -> context.chaos().kill(context.number(0)), ArgumentType.NODE),
    /** Kills a node; the controller notices only when the broker's session expires, by default after 1 s. */
    KILL_SILENTLY(
            FaultSeverity.BROKER,
            false,
            context -> {
                context.chaos().killSilently(context.number(0));
                // Ends the session after the fixture's short timeout instead of Kafka's 9 s,
                // because a schedule kills many brokers.
                ClusterInternals.running(context.cluster())
                        .nodes()
                        .node(context.number(0))
                        .releaseSession();
            },
            ArgumentType.NODE),
    /** Shuts a node down cleanly. */
    STOP(FaultSeverity.BROKER, false, context -> context.chaos().stop(context.number(0)), ArgumentType.NODE),
    /** Restarts a killed or stopped node. */
    RESTART(FaultSeverity.NONE, false, context -> context.chaos().restart(context.number(0)), ArgumentType.NODE),
    /** Pauses a node and leaves its sockets open. */
    PAUSE(FaultSeverity.BROKER, false, context -> context.chaos().pause(context.number(0)), ArgumentType.NODE),
    /** Resumes a paused node. */
    RESUME(FaultSeverity.NONE, false, context -> context.chaos().resume(context.number(0)), ArgumentType.NODE),
    /** Kills a node, and loses a part of the data that was not forced to disk. */
    LOSE_POWER(FaultSeverity.BROKER, false, context -> context.chaos().losePower(context.number(0)), ArgumentType.NODE),
    /** Delays every request that a node receives. */
    SLOW(
            FaultSeverity.BROKER,
            true,
            context -> context.chaos().slow(context.number(0), context.time(1)),
            ArgumentType.NODE,
            ArgumentType.TIME),
    /** Adds an empty broker. */
    ADD_BROKER(
            FaultSeverity.PASSING,
            false,
            context -> context.cluster().addBroker(context.number(0)),
            ArgumentType.BROKER),
    /** Moves the replicas of a broker to other brokers, then removes it. */
    REMOVE_BROKER(
            FaultSeverity.PASSING,
            false,
            context -> context.cluster().removeBroker(context.number(0), HeldReplicas.MOVE),
            ArgumentType.BROKER),
    /** Adds a controller as a voter of the metadata quorum. */
    ADD_CONTROLLER(
            FaultSeverity.PASSING,
            false,
            context -> context.cluster().addController(context.number(0)),
            ArgumentType.CONTROLLER),
    /** Removes a controller from the voters and stops it. */
    REMOVE_CONTROLLER(
            FaultSeverity.PASSING,
            false,
            context -> context.cluster().removeController(context.number(0)),
            ArgumentType.CONTROLLER),

    /** Cuts a node off from all other nodes. */
    ISOLATE(FaultSeverity.BROKER, true, context -> context.chaos().isolate(context.number(0)), ArgumentType.NODE),
    /** Cuts a broker off from the controllers only. */
    ISOLATE_FROM_CONTROLLERS(
            FaultSeverity.BROKER,
            true,
            context -> context.chaos().isolateFromControllers(context.number(0)),
            ArgumentType.NODE),
    /** Makes a node refuse new connections, and closes those that it has accepted. */
    REFUSE_CONNECTIONS(
            FaultSeverity.BROKER,
            false,
            context -> context.chaos().refuseConnections(context.number(0)),
            ArgumentType.NODE),
    /** Cuts the link between two nodes, in both directions. */
    CUT(
            FaultSeverity.BROKER,
            true,
            context -> context.chaos().cut(context.number(0), context.number(1)),
            ArgumentType.NODE,
            ArgumentType.NODE),
    /** Cuts the link between two nodes in one direction. */
    CUT_ONE_WAY(
            FaultSeverity.BROKER,
            true,
            context -> context.chaos().cutOneWay(context.number(0), context.number(1)),
            ArgumentType.NODE,
            ArgumentType.NODE),
    /** Partitions the network into groups of nodes that cannot reach each other. */
    SPLIT(
            FaultSeverity.BROKER,
            true,
            context -> context.chaos().split(ArgumentType.groupsOf(context.argument(0))),
            ArgumentType.GROUPS),
    /** Stops all replication to a broker. */
    STALL_REPLICATION(
            FaultSeverity.BROKER,
            true,
            context -> context.chaos().stallReplication(context.number(0)),
            ArgumentType.NODE),
    /** Stops replication to a broker for one partition. */
    STALL_PARTITION(
            FaultSeverity.BROKER,
            true,
            context -> context.chaos()
                    .replicationOf(context.number(0))
                    .partition(context.argument(1), context.number(2))
                    .stall(),
            ArgumentType.NODE,
            ArgumentType.TOPIC,
            ArgumentType.PARTITION),
    /** Stops replication to all followers of a partition, so that its high watermark does not advance. */
    HOLD_HIGH_WATERMARK(
            FaultSeverity.BROKER,
            true,
            context -> context.chaos().holdHighWatermark(context.argument(0), context.number(1)),
            ArgumentType.TOPIC,
            ArgumentType.PARTITION),

    /** Handles a number of requests to an API, and closes their connections instead of answering. */
    LOSE_ANSWER(
            FaultSeverity.PASSING,
            true,
            context -> context.someRequests().loseAnswer(),
            ArgumentType.API,
            ArgumentType.TIMES),
    /** Handles a number of requests to an API, and never answers them or later ones on the same connections. */
    LEAVE_UNANSWERED(
            FaultSeverity.PASSING,
            true,
            context -> context.someRequests().leaveUnanswered(),
            ArgumentType.API,
            ArgumentType.TIMES),
    /** Answers a number of requests to an API with an error instead of handling them. */
    ANSWER_ERROR(
            FaultSeverity.PASSING,
            true,
            context -> context.someRequests().answer(ErrorCode.valueOf(context.argument(2))),
            ArgumentType.API,
            ArgumentType.TIMES,
            ArgumentType.ERROR),
    /** Delays a number of requests to an API before they are handled. */
    DELAY_REQUEST(
            FaultSeverity.PASSING,
            true,
            context -> context.someRequests().delay(context.time(2)),
            ArgumentType.API,
            ArgumentType.TIMES,
            ArgumentType.TIME),
    /** Closes the connections of a number of requests to an API instead of handling them. */
    CLOSE_CONNECTION(
            FaultSeverity.PASSING,
            true,
            context -> context.someRequests().closeConnection(),
            ArgumentType.API,
            ArgumentType.TIMES),

    /** Drops the segments of a partition from the page cache of a broker. */
    EVICT(
            FaultSeverity.PASSING,
            true,
            context -> context.disk().evict(context.argument(1), context.number(2)),
            ArgumentType.NODE,
            ArgumentType.TOPIC,
            ArgumentType.PARTITION),
    /** Delays every write to the disk of a node. */
    SLOW_DISK(
            FaultSeverity.BROKER,
            true,
            context -> context.disk().slow(context.time(1)),
            ArgumentType.NODE,
            ArgumentType.TIME),
    /** Makes every write to the disk of a node fail. The broker stops at its next write. */
    FAIL_WRITES(FaultSeverity.BROKER, true, context -> context.disk().failWrites(), ArgumentType.NODE),
    /** Makes every read from the disk of a node fail, so that fetches which need the disk are not served. */
    FAIL_READS(FaultSeverity.BROKER, true, context -> context.disk().failReads(), ArgumentType.NODE),
    /** Makes the disk of a node full. The broker stops at the next write that needs space. */
    FILL_DISK(FaultSeverity.BROKER, true, context -> context.disk().full(), ArgumentType.NODE),
    /** Flips one bit in a record batch in the log of one broker. Consumers find a wrong checksum until the heal. */
    FLIP_BIT(
            FaultSeverity.DATA_LOSS,
            false,
            context ->
                    context.disk().flipBit(context.argument(1), context.number(2), Long.parseLong(context.argument(3))),
            ArgumentType.NODE,
            ArgumentType.TOPIC,
            ArgumentType.PARTITION,
            ArgumentType.OFFSET),

    /** Makes all members of a group rejoin at their next heartbeat. */
    REBALANCE(
            FaultSeverity.PASSING,
            true,
            context -> context.chaos().group(context.argument(0)).rebalance(),
            ArgumentType.GROUP),
    /** Moves the coordinator of a group to another broker. */
    MOVE_GROUP(
            FaultSeverity.PASSING,
            true,
            context -> context.chaos().group(context.argument(0)).moveCoordinator(),
            ArgumentType.GROUP),
    /** Kills the broker that coordinates a group. */
    KILL_GROUP_COORDINATOR(
            FaultSeverity.BROKER,
            true,
            context -> context.chaos().group(context.argument(0)).killCoordinator(),
            ArgumentType.GROUP),

    /** Moves the coordinator of a transactional id to another broker. */
    MOVE_TRANSACTION(
            FaultSeverity.PASSING,
            true,
            context -> context.chaos().transaction(context.argument(0)).moveCoordinator(),
            ArgumentType.TRANSACTIONAL_ID),
    /** Kills the broker that coordinates a transactional id. */
    KILL_TRANSACTION_COORDINATOR(
            FaultSeverity.BROKER,
            true,
            context -> context.chaos().transaction(context.argument(0)).killCoordinator(),
            ArgumentType.TRANSACTIONAL_ID),
    /** Stops the transaction coordinator on a broker from writing transaction markers. */
    HOLD_MARKERS(
            FaultSeverity.BROKER, true, context -> context.chaos().holdMarkers(context.number(0)), ArgumentType.NODE),

    /** Makes a replica in the ISR the leader of a partition. */
    ELECT(
            FaultSeverity.PASSING,
            true,
            context -> context.chaos().leadership().elect(context.argument(0), context.number(1), context.number(2)),
            ArgumentType.TOPIC,
            ArgumentType.PARTITION,
            ArgumentType.NODE),
    /** Moves the leadership of every partition to another replica in the ISR. */
    SHUFFLE_LEADERS(
            FaultSeverity.PASSING, true, context -> context.chaos().leadership().shuffle()),
    /**
     * Runs an unclean leader election for a partition without a leader. Records that the new leader does not have are
     * lost.
     */
    ELECT_UNCLEAN(
            FaultSeverity.DATA_LOSS,
            true,
            context -> context.chaos().leadership().electUnclean(context.argument(0), context.number(1)),
            ArgumentType.TOPIC,
            ArgumentType.PARTITION),

    /** Advances the clock of every node. */
    ADVANCE_CLOCK(
            FaultSeverity.PASSING,
            false,
            context -> context.cluster().clock().advance(context.time(0)),
            ArgumentType.TIME),
    /** Sets the wall clock of one node ahead or behind. */
    SKEW(
            FaultSeverity.PASSING,
            false,
            context -> context.chaos().skew(context.number(0), context.time(1)),
            ArgumentType.NODE,
            ArgumentType.OFF),

    /** Heals all link faults. */
    HEAL_LINKS(FaultSeverity.NONE, false, context -> context.chaos().healLinks()),
    /** Heals all faults, and waits until every replica is in sync. */
    HEAL(FaultSeverity.NONE, false, context -> context.chaos().heal()),

    /** Delays the writes to one log directory of a node, given by its position in {@code log.dirs}, from 0. */
    SLOW_LOG_DIRECTORY(
            FaultSeverity.BROKER,
            true,
            context -> context.disk().slowLogDirectory(context.number(1), context.time(2)),
            ArgumentType.NODE,
            ArgumentType.LOG_DIRECTORY,
            ArgumentType.TIME),
    /** Delays every fetch of records from a broker, also those of its followers (KIP-501). */
    SLOW_READS(
            FaultSeverity.BROKER,
            true,
            context -> context.disk().slowReads(context.time(1)),
            ArgumentType.NODE,
            ArgumentType.TIME),
    /** Delays the fetches of records that {@link #EVICT} has dropped from the page cache of a broker. */
    SLOW_COLD_READS(
            FaultSeverity.BROKER,
            true,
            context -> context.disk().slowColdReads(context.time(1)),
            ArgumentType.NODE,
            ArgumentType.TIME),

    /** Silences the connections that clients have open. New ones work. */
    FORGET_CONNECTIONS(
            FaultSeverity.PASSING, true, context -> context.requests().forgetConnections()),
    /** Silences each connection of a client once it has been idle for a time. New ones work. */
    FORGET_IDLE_CONNECTIONS(
            FaultSeverity.PASSING,
            true,
            context -> context.requests().forgetIdleConnections(context.time(0)),
            ArgumentType.TIME),
    /** Lets each new connection to a broker go unanswered. */
    DROP_CONNECTS(
            FaultSeverity.BROKER, true, context -> context.chaos().dropConnects(context.number(0)), ArgumentType.NODE),
    /** Restarts a broker at another address. */
    MOVE_BROKER(
            FaultSeverity.BROKER, true, context -> context.chaos().moveBroker(context.number(0)), ArgumentType.NODE),
    /** Stops all brokers, and starts them at other addresses. */
    MOVE_ALL_BROKERS(FaultSeverity.BROKER, true, context -> context.chaos().moveAllBrokers()),
    /** Restarts all brokers at other addresses, one after the other, with a pause between them. */
    MOVE_ALL_BROKERS_IN_TURN(
            FaultSeverity.BROKER,
            true,
            context -> context.chaos().moveAllBrokersInTurn(context.time(0)),
            ArgumentType.TIME),
    /** Lets the one bootstrap address lead only to this broker, also while it is down. */
    PIN_BOOTSTRAP_ADDRESS(
            FaultSeverity.PASSING,
            true,
            context -> context.chaos().pinBootstrapAddress(context.number(0)),
            ArgumentType.NODE),
    /** Kills a broker, and lets its open connections and new connects go unanswered. */
    VANISH(FaultSeverity.BROKER, false, context -> context.chaos().vanish(context.number(0)), ArgumentType.NODE),
    /** Restarts two brokers, each at the address of the other. */
    SWAP_ADDRESSES(
            FaultSeverity.BROKER,
            true,
            context -> context.chaos().swapAddresses(context.number(0), context.number(1)),
            ArgumentType.NODE,
            ArgumentType.NODE),
    /** Gives one broker of a cluster with TLS a certificate that has expired. */
    EXPIRE_CERTIFICATE(
            FaultSeverity.BROKER,
            false,
            context -> context.chaos().certificates().expireOn(context.number(0)),
            ArgumentType.NODE),

    /**
     * Kills the brokers and the controllers of a rack at one moment. It counts as one disabled broker, as it takes one
     * replica.
     */
    LOSE_ZONE(FaultSeverity.BROKER, false, context -> context.chaos().loseZone(context.argument(0)), ArgumentType.RACK),
    /** Restarts all brokers one after the other, and leaves each down for a time. */
    ROLLING_RESTART(
            FaultSeverity.PASSING,
            false,
            context -> context.chaos().rollingRestart(context.time(0)),
            ArgumentType.TIME),

    /** Kills the leader after it has appended a write, before its followers have it. */
    UNREPLICATED_WRITE(
            FaultSeverity.BROKER, true, context -> context.incidents().unreplicatedWrite()),
    /** Kills the leader after a write is committed, before it responds. */
    UNANSWERED_WRITE(FaultSeverity.BROKER, true, context -> context.incidents().unansweredWrite()),
    /** Moves the leader while several writes are in flight. */
    REORDERED_WRITES(FaultSeverity.BROKER, true, context -> context.incidents().reorderedWrites()),
    /** Refuses writes for a moment, as while the ISR is below its minimum. */
    REFUSED_WRITES(FaultSeverity.BROKER, true, context -> context.incidents().refusedWrites()),
    /** Kills the coordinator in a commit of offsets or of a transaction, before it takes effect. */
    KILL_BEFORE_COMMIT(
            FaultSeverity.BROKER, true, context -> context.incidents().killBeforeCommit()),
    /** Kills the coordinator in a commit of offsets or of a transaction, after it has taken effect. */
    KILL_AFTER_COMMIT(FaultSeverity.BROKER, true, context -> context.incidents().killAfterCommit()),
    /** Restarts the brokers in turn, beginning at a write, a commit, or a fetch with records. */
    RESTART_AT_REQUEST(
            FaultSeverity.BROKER, true, context -> context.incidents().restartAtRequest()),
    /** Adds a member to a group, which takes partitions and reads nothing. It leaves at the heal. */
    ADD_MEMBER(
            FaultSeverity.PASSING,
            true,
            context -> context.chaos().group(context.argument(0)).addMember(),
            ArgumentType.GROUP),
    /** Answers writes and commits with a retriable error until the heal. */
    OUTAGE(FaultSeverity.BROKER, true, context -> context.outage().untilHealed()),
    /** Fences a running broker until the heal. */
    FENCE_BROKER(
            FaultSeverity.BROKER, false, context -> context.chaos().fenceBroker(context.number(0)), ArgumentType.NODE);

    private final String text;
    private final FaultSeverity severity;
    private final boolean mayMiss;
    private final List<ArgumentType> argumentTypes;

    @SuppressWarnings("ImmutableEnumChecker") // what is done captures nothing
    private final Consumer<ActionContext> action;

    FaultType(FaultSeverity severity, boolean mayMiss, Consumer<ActionContext> action, ArgumentType... argumentTypes) {
        this.text = Pattern.compile("_(.)")
                .matcher(name().toLowerCase(Locale.ROOT))
                .replaceAll(letter -> letter.group(1).toUpperCase(Locale.ROOT));
        this.severity = severity;
        this.mayMiss = mayMiss;
        this.action = action;
        this.argumentTypes = List.of(argumentTypes);
    }

    void act(ActionContext context) {
        action.accept(context);
    }

    /**
     * Returns the name of the action in a schedule's text: that of its constant in camel case, for example
     * {@code losePower}.
     */
    public String text() {
        return text;
    }

    /** Returns the severity of the action. */
    public FaultSeverity severity() {
        return severity;
    }

    /**
     * Returns true if the action may be impossible at the moment, or may never be triggered. For example, a group
     * without members cannot rebalance.
     */
    public boolean mayMiss() {
        return mayMiss;
    }

    /** Returns false for an action that heals or restarts. */
    boolean isFault() {
        return severity != FaultSeverity.NONE;
    }

    /** Returns true for an action that adds a node. */
    boolean addsNode() {
        return this == ADD_BROKER || this == ADD_CONTROLLER;
    }

    /** Returns true for a request fault, which can be limited by a {@link RequestLimit}. */
    boolean isOfRequests() {
        return argumentTypes.contains(ArgumentType.API)
                || this == FORGET_CONNECTIONS
                || this == FORGET_IDLE_CONNECTIONS;
    }

    /** Returns true for an incident of {@link IncidentRule}. */
    boolean isIncident() {
        return compareTo(UNREPLICATED_WRITE) >= 0 && compareTo(RESTART_AT_REQUEST) <= 0;
    }

    /** Returns the limits that may follow the arguments. */
    private List<RequestLimit> limits() {
        return switch (this) {
            case UNREPLICATED_WRITE, UNANSWERED_WRITE, REORDERED_WRITES, REFUSED_WRITES ->
                List.of(RequestLimit.CLIENT, RequestLimit.TOPIC, RequestLimit.TRANSACTIONAL_ID);
            case KILL_BEFORE_COMMIT, KILL_AFTER_COMMIT, RESTART_AT_REQUEST, OUTAGE ->
                List.of(RequestLimit.CLIENT, RequestLimit.TOPIC, RequestLimit.GROUP, RequestLimit.TRANSACTIONAL_ID);
            default -> isOfRequests() ? List.of(RequestLimit.values()) : List.of();
        };
    }

    /** Returns true if the fault does nothing until a request of a client triggers it. */
    boolean awaitsClient() {
        return isOfRequests()
                || isIncident()
                || this == REBALANCE
                || this == ADD_MEMBER
                || this == OUTAGE
                || this == DROP_CONNECTS
                || this == PIN_BOOTSTRAP_ADDRESS;
    }

    List<ArgumentType> argumentTypes() {
        return argumentTypes;
    }

    /** @throws IllegalArgumentException if these are not valid arguments of this action */
    void require(List<String> given) {
        boolean fits = given.size() >= argumentTypes.size();
        for (int i = 0; fits && i < argumentTypes.size(); i++) {
            fits = argumentTypes.get(i).fits(given.get(i));
        }
        List<String> more = fits ? given.subList(argumentTypes.size(), given.size()) : List.of();
        fits &= RequestLimit.fit(limits(), more);
        if (!fits) {
            throw new IllegalArgumentException("Invalid arguments " + given + " for [" + text + "]: expected "
                    + (argumentTypes.isEmpty()
                            ? "none"
                            : argumentTypes.stream().map(ArgumentType::meaning).collect(Collectors.joining(", then ")))
                    + (limits().isEmpty() ? "" : ", then any of " + RequestLimit.shapes(limits())));
        }
    }

    static FaultType ofText(String text) {
        return Arrays.stream(values())
                .filter(faultType -> faultType.text.equals(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("Unknown action [" + text + "]; expected one of "
                        + Arrays.stream(values()).map(FaultType::text).collect(Collectors.joining(", "))));
    }
}
