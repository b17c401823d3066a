package io.tidemark.chaos.schedule;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.schedule.Schedule.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Defines which faults a cluster must survive, and finds the entries of a schedule that go beyond that. The standard is
 * a cluster of three brokers whose topics have {@code min.insync.replicas=2}, with clients that retry. It must survive:
 *
 * <ul>
 *   <li>requests that fail with an error after which Kafka's clients retry, and delays shorter than any timeout;
 *   <li>one disabled broker or zone at a time;
 *   <li>added and removed nodes and a rolling restart, while no broker is disabled.
 * </ul>
 */
final class SurvivableFaults {
    static final int MOST_TIMES = 5;
    static final long LONGEST_DELAY_MS = 500;
    /** Well below {@code broker.session.timeout.ms}, so that no broker session expires. */
    static final long LONGEST_ADVANCE_MS = 300;

    static final long LONGEST_SKEW_MS = 60_000;

    /** The requests that every client sends, with errors after which it retries. */
    static final Map<ApiKey, List<ErrorCode>> BY_ALL = Map.of(
            ApiKey.PRODUCE, List.of(ErrorCode.NOT_LEADER_OR_FOLLOWER, ErrorCode.NOT_ENOUGH_REPLICAS),
            ApiKey.FETCH, List.of(ErrorCode.NOT_LEADER_OR_FOLLOWER, ErrorCode.OFFSET_NOT_AVAILABLE),
            ApiKey.METADATA, List.of());

    /** The requests that members of consumer groups send, with errors after which they retry. */
    static final Map<ApiKey, List<ErrorCode>> BY_MEMBERS = Map.of(
            ApiKey.FIND_COORDINATOR, List.of(ErrorCode.COORDINATOR_NOT_AVAILABLE),
            ApiKey.JOIN_GROUP, List.of(ErrorCode.NOT_COORDINATOR, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS),
            ApiKey.SYNC_GROUP, List.of(ErrorCode.NOT_COORDINATOR, ErrorCode.REBALANCE_IN_PROGRESS),
            ApiKey.HEARTBEAT, List.of(ErrorCode.NOT_COORDINATOR, ErrorCode.REBALANCE_IN_PROGRESS),
            ApiKey.CONSUMER_GROUP_HEARTBEAT, List.of(ErrorCode.NOT_COORDINATOR, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS),
            ApiKey.OFFSET_FETCH, List.of(ErrorCode.NOT_COORDINATOR, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS),
            ApiKey.OFFSET_COMMIT, List.of(ErrorCode.NOT_COORDINATOR, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS));

    /** The requests that transactional producers send, with errors after which they retry. */
    static final Map<ApiKey, List<ErrorCode>> BY_TRANSACTIONS = Map.of(
            ApiKey.INIT_PRODUCER_ID,
            List.of(
                    ErrorCode.NOT_COORDINATOR,
                    ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
                    ErrorCode.CONCURRENT_TRANSACTIONS),
            ApiKey.ADD_OFFSETS_TO_TXN,
            List.of(ErrorCode.NOT_COORDINATOR, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS),
            ApiKey.TXN_OFFSET_COMMIT,
            List.of(ErrorCode.NOT_COORDINATOR, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS),
            ApiKey.END_TXN,
            List.of(ErrorCode.NOT_COORDINATOR, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS));

    private final List<String> excesses = new ArrayList<>();
    /**
     * The ids of the disabled nodes. A coordinator, whose id is not known beforehand, has a negative number instead.
     */
    private final Set<Integer> disabledNodes = new HashSet<>();
    /** Whether any entry of the schedule disables a broker. */
    private final boolean isAnyDisabled;
    /** The number of brokers and of controllers that are added and not removed yet. */
    private final Map<ArgumentType, Integer> come = new EnumMap<>(ArgumentType.class);

    private SurvivableFaults(boolean isAnyDisabled) {
        this.isAnyDisabled = isAnyDisabled;
    }

    /** Returns the entries that go beyond what must be survived, each with the reason. */
    static List<String> excessesOf(Schedule schedule) {
        SurvivableFaults survivable = new SurvivableFaults(
                schedule.steps().stream().anyMatch(step -> step.faultType().severity() == FaultSeverity.BROKER));
        for (Step step : schedule.steps()) {
            // An entry that waits for a condition may be played at any time, so it is combined with every other entry.
            if (!step.condition().isEmpty()) {
                survivable.look(step);
            }
        }
        Set<Integer> any = Set.copyOf(survivable.disabledNodes);
        for (Step step : schedule.steps()) {
            if (step.condition().isEmpty()) {
                survivable.look(step);
                if (step.faultType() == FaultType.HEAL) {
                    survivable.disabledNodes.retainAll(any);
                }
            }
        }
        return survivable.excesses;
    }

    private void look(Step step) {
        String always = switch (step.faultType()) {
            case MOVE_ALL_BROKERS, MOVE_ALL_BROKERS_IN_TURN -> "a client may be left without the address of any broker";
            case SWAP_ADDRESSES -> "two brokers are down at once, and a client may take one for the other";
            case OUTAGE -> "clients give up if it outlasts their timeouts";
            case EXPIRE_CERTIFICATE -> "clients do not retry after a failed TLS handshake";
            default -> "";
        };
        if (!always.isEmpty()) {
            excesses.add(step + ": " + always);
            return;
        }
        switch (step.faultType().severity()) {
            case NONE -> {}
            case PASSING -> {
                String why =
                        needsAllNodes(step.faultType()) ? tooFew(step) : tooMuch(step.faultType(), step.arguments());
                if (!why.isEmpty()) {
                    excesses.add(step + ": " + why);
                }
            }
            case BROKER -> {
                List<Integer> nodes = step.faultType() == FaultType.SPLIT ? minority(step) : step.nodes();
                disabledNodes.addAll(nodes.isEmpty() ? List.of(-1 - disabledNodes.size()) : nodes);
                // A cut between two nodes names both, but disables only one connection.
                boolean isCut = step.faultType() == FaultType.CUT
                        || step.faultType() == FaultType.CUT_ONE_WAY
                        || isSplitOfTwo(step);
                if (disabledNodes.size() > (isCut ? 2 : 1)) {
                    excesses.add(step
                            + (nodes.size() > 1 && !isCut
                                    ? ": more than one node is cut off"
                                    : ": another broker is disabled and not healed yet"));
                }
            }
            case DATA_LOSS -> excesses.add(step + ": it can lose or corrupt data");
        }
    }

    /** Returns the nodes outside of the largest group; for a split of two nodes, both. */
    private static List<Integer> minority(Step step) {
        if (isSplitOfTwo(step)) {
            return step.nodes();
        }
        List<Set<Integer>> groups =
                new ArrayList<>(ArgumentType.groupsOf(step.arguments().getFirst()));
        groups.remove(Collections.max(groups, Comparator.comparingInt(Set::size)));
        return groups.stream().flatMap(Set::stream).toList();
    }

    private static boolean isSplitOfTwo(Step step) {
        return step.faultType() == FaultType.SPLIT && step.nodes().size() == 2;
    }

    private static boolean needsAllNodes(FaultType faultType) {
        return faultType == FaultType.ROLLING_RESTART
                || faultType.argumentTypes().contains(ArgumentType.BROKER)
                || faultType.argumentTypes().contains(ArgumentType.CONTROLLER);
    }

    private String tooFew(Step step) {
        boolean isComing = step.faultType().addsNode();
        ArgumentType argumentType = step.faultType().argumentTypes().getFirst();
        int more = come.getOrDefault(argumentType, 0);
        if (!disabledNodes.isEmpty() || (isAnyDisabled && !step.condition().isEmpty())) {
            return "it needs all nodes, and one is disabled and not healed yet";
        }
        if (step.faultType() == FaultType.ROLLING_RESTART) {
            return "";
        }
        if (!isComing && more == 0) {
            return "the cluster would have fewer nodes than at the start";
        }
        // An added node counts only if its entry has a time: an entry with a condition may not have been played yet.
        if (step.condition().isEmpty() || !isComing) {
            come.put(argumentType, more + (isComing ? 1 : -1));
        }
        return "";
    }

    private static String tooMuch(FaultType faultType, List<String> arguments) {
        return switch (faultType) {
            case LOSE_ANSWER, LEAVE_UNANSWERED, CLOSE_CONNECTION -> ofRequests(arguments);
            case DELAY_REQUEST ->
                ArgumentType.millisOf(arguments.get(2)) > LONGEST_DELAY_MS
                        ? "more than " + LONGEST_DELAY_MS + " ms"
                        : ofRequests(arguments);
            case ANSWER_ERROR ->
                errorsOf(ApiKey.valueOf(arguments.get(0))).contains(ErrorCode.valueOf(arguments.get(2)))
                        ? ofRequests(arguments)
                        : "clients do not retry after this error";
            case ADVANCE_CLOCK ->
                ArgumentType.millisOf(arguments.get(0)) > LONGEST_ADVANCE_MS
                        ? "more than " + LONGEST_ADVANCE_MS + " ms"
                        : "";
            case SKEW ->
                Math.abs(ArgumentType.millisOf(arguments.get(1))) > LONGEST_SKEW_MS
                        ? "more than " + LONGEST_SKEW_MS + " ms"
                        : "";
            default -> "";
        };
    }

    private static String ofRequests(List<String> arguments) {
        ApiKey api = ApiKey.valueOf(arguments.get(0));
        if (!BY_ALL.containsKey(api) && !BY_MEMBERS.containsKey(api) && !BY_TRANSACTIONS.containsKey(api)) {
            return "clients do not retry this request";
        }
        return Integer.parseInt(arguments.get(1)) > MOST_TIMES ? "more than " + MOST_TIMES + " times" : "";
    }

    private static List<ErrorCode> errorsOf(ApiKey api) {
        return BY_ALL.getOrDefault(api, BY_MEMBERS.getOrDefault(api, BY_TRANSACTIONS.getOrDefault(api, List.of())));
    }
}
