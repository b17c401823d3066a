package io.tidemark.chaos.internal.engine.traffic;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.HeartbeatResponse;
import io.tidemark.broker.protocol.message.JoinGroupResponse;
import io.tidemark.broker.protocol.message.SyncGroupResponse;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle.Membership;
import io.tidemark.chaos.internal.proxy.Exchange;
import io.tidemark.chaos.internal.time.SystemTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Follows each consumer of one instance in its group. Thread-safe. */
public final class GroupActivity {
    private static final Map<ApiKey, Membership> HEARTBEATS = Map.of(
            ApiKey.HEARTBEAT, Membership.CLASSIC,
            ApiKey.CONSUMER_GROUP_HEARTBEAT, Membership.INCREMENTAL,
            ApiKey.STREAMS_GROUP_HEARTBEAT, Membership.INCREMENTAL,
            ApiKey.SHARE_GROUP_HEARTBEAT, Membership.SHARE);

    /** A member of the newer protocols is gone if it has been silent during so many heartbeats of another one. */
    private static final int MISSED_HEARTBEATS = 10;

    /** Accepts the groups that process input. The heartbeats of another listener say nothing about them. */
    private final Predicate<String> isWorking;

    private final Map<Member, State> members = new HashMap<>();
    /** Also those that have left. */
    private final Set<Member> everMembers = new HashSet<>();

    private final Set<String> fetchingClients = new HashSet<>();
    private final Map<Exchange, Sent> unanswered = new WeakHashMap<>();
    private Membership membership = Membership.NONE;
    private boolean mustRejoin;
    private boolean hasConnected;
    private boolean hasPolled;
    private int heartbeats;
    private int leaves;
    private int joins;
    private boolean isAway;
    private boolean isToldToRejoin;
    private boolean hasFetchedSinceSync = true;
    private long syncNanos = SystemTime.nanos();
    private long fetchNanos = SystemTime.nanos();

    private long changeNanos = SystemTime.nanos();
    private long exchangeNanos = SystemTime.nanos();

    private record Member(String group, String clientId) {}

    private record Sent(Member member, boolean isLeave, long nanos) {}

    private static final class State {
        boolean isStable;
        boolean isJoining;
        int generation = Integer.MAX_VALUE;
        long requestNanos;
        int heartbeats;

        /** When its current series of {@link #MISSED_HEARTBEATS} has begun. */
        long seriesNanos = SystemTime.nanos();

        long changeNanos = SystemTime.nanos();
    }

    GroupActivity(Predicate<String> isWorking) {
        this.isWorking = isWorking;
    }

    public static boolean isHeartbeat(Exchange exchange) {
        ApiKey api = exchange.apiKey();
        return api != null && HEARTBEATS.containsKey(api);
    }

    /** Returns true for a request by which a member joins its group, stays in it or leaves it. */
    public static boolean isOfGroup(Exchange exchange) {
        return GroupMessages.requestIn(exchange.request()).isPresent();
    }

    /** Returns the group in which a rebalance begins with this request or answer, if any. */
    synchronized Optional<String> on(ApiKey api, Exchange exchange) {
        hasConnected = true;
        exchangeNanos = SystemTime.nanos();

        if (api == ApiKey.FETCH || api == ApiKey.SHARE_FETCH) {
            hasPolled = true;
            hasFetchedSinceSync |= !exchange.isAnswered();
            fetchingClients.add(exchange.clientId());
            fetchNanos = exchangeNanos;
            return Optional.empty();
        }
        if (exchange.isAnswered()) {
            return Optional.ofNullable(unanswered.remove(exchange)).flatMap(sent -> onAnswer(sent, exchange.answer()));
        }
        return GroupMessages.requestIn(exchange.request()).flatMap(request -> onRequest(api, request, exchange));
    }

    private Optional<String> onRequest(ApiKey api, GroupMessages.Request request, Exchange exchange) {
        Member member = new Member(request.group(), exchange.clientId());
        boolean counts = isWorking.test(member.group());
        unanswered.put(exchange, new Sent(member, request.move() == GroupMessages.Move.LEAVES, exchangeNanos));
        if (request.move() == GroupMessages.Move.LEAVES) {
            members.remove(member);
            leaves += counts ? 1 : 0;
            changeNanos = exchangeNanos;
            return Optional.empty();
        }
        everMembers.add(member);
        State state = members.computeIfAbsent(member, first -> new State());
        state.requestNanos = SystemTime.nanos();
        if (HEARTBEATS.getOrDefault(api, Membership.CLASSIC) != Membership.CLASSIC) {
            forgetSilentBeside(member, state);
        }
        membership =
                counts || membership == Membership.NONE ? HEARTBEATS.getOrDefault(api, Membership.CLASSIC) : membership;
        if (request.move() == GroupMessages.Move.JOINS) {
            state.isJoining = api == ApiKey.JOIN_GROUP;
            joins += counts ? 1 : 0;
            isToldToRejoin = false;
            return Optional.of(member.group());
        }
        if (HEARTBEATS.containsKey(api) && counts) {
            heartbeats++;
            if (mustRejoin && api == ApiKey.HEARTBEAT) {
                mustRejoin = false;
                exchange.refuse(ErrorCode.REBALANCE_IN_PROGRESS);
                unsettle(member.group());
            }
        }
        return Optional.empty();
    }

    /** Forgets the consumers that were closed after an eviction. They have not left their group, and would never become stable. */
    private void forgetSilentBeside(Member member, State state) {
        if (++state.heartbeats % MISSED_HEARTBEATS == 0) {
            members.entrySet()
                    .removeIf(other -> other.getKey().group().equals(member.group())
                            && other.getValue().requestNanos - state.seriesNanos < 0);
            state.seriesNanos = state.requestNanos;
        }
    }

    private Optional<String> onAnswer(Sent sent, @Nullable ApiMessage answer) {
        isToldToRejoin |= answer instanceof HeartbeatResponse && !GroupMessages.confirms(answer);
        State state = members.get(sent.member());
        if (sent.isLeave() || state == null) {
            return sent.isLeave() ? Optional.of(sent.member().group()) : Optional.empty();
        }
        if (answer instanceof JoinGroupResponse joined) {
            state.isJoining = false;
            state.generation = joined.generationId();
        } else if (answer instanceof SyncGroupResponse synced) {
            state.isStable = synced.errorCode() == 0;
            hasFetchedSinceSync = false;
            syncNanos = SystemTime.nanos();
            // A consumer that was closed without leaving is not in the new generation.
            members.entrySet()
                    .removeIf(
                            other -> other.getKey().group().equals(sent.member().group())
                                    && !other.getValue().isJoining
                                    && other.getValue().generation < state.generation);
        } else if (sent.nanos() - state.changeNanos > 0) {
            state.isStable = GroupMessages.confirms(answer);
        }
        if (!state.isStable) {
            state.changeNanos = SystemTime.nanos();
        }
        return Optional.empty();
    }

    /** Records that a rebalance has begun, which each member of the group has yet to learn of. */
    synchronized void unsettle(String group) {
        members.forEach((member, state) -> {
            if (member.group().equals(group)) {
                state.isStable = false;
                state.changeNanos = SystemTime.nanos();
            }
        });
    }

    synchronized Set<String> groups() {
        return members.keySet().stream().map(Member::group).collect(Collectors.toSet());
    }

    /** Lets the next heartbeat announce a rebalance, which is all that shows of a member that has joined and left. */
    public synchronized void askToRejoin() {
        mustRejoin = true;
    }

    public synchronized Membership membership() {
        return membership;
    }

    /** Returns true if a JoinGroup has no answer yet. */
    public synchronized boolean isJoining() {
        return members.entrySet().stream()
                .anyMatch(one ->
                        one.getValue().isJoining && isWorking.test(one.getKey().group()));
    }

    /** Returns false if it has stopped fetching, because the thread that polls is busy. */
    public synchronized boolean isPolling() {
        return hasFetchedWithin(Timing.MOMENT.multipliedBy(2));
    }

    public synchronized boolean hasFetchedWithin(Duration time) {
        return !SystemTime.hasPassed(time, fetchNanos);
    }

    /** Returns true if it has asked for records, and has sent any request within this time. */
    public synchronized boolean isResponsive(Duration time) {
        return hasPolled && !SystemTime.hasPassed(time, exchangeNanos);
    }

    /** Returns true if its consumers have left the groups that process input. */
    public synchronized boolean hasLeft() {
        return leaves > 0 && members.keySet().stream().noneMatch(member -> isWorking.test(member.group()));
    }

    /** Returns the {@code client.id} of each consumer that has been in a group that processes input, or else of each that has fetched. */
    public synchronized Set<String> consumers() {
        Set<String> ofGroups = everMembers.stream()
                .filter(member -> isWorking.test(member.group()))
                .map(Member::clientId)
                .collect(Collectors.toSet());
        return ofGroups.isEmpty() ? Set.copyOf(fetchingClients) : ofGroups;
    }

    /** Returns true if it has ever asked for records. */
    public synchronized boolean hasPolled() {
        return hasPolled;
    }

    public synchronized int heartbeats() {
        return heartbeats;
    }

    public synchronized int joins() {
        return joins;
    }

    /** Returns true if a classic group has refused its heartbeat, and it has not joined since. */
    public synchronized boolean isToldToRejoin() {
        return isToldToRejoin;
    }

    /** Returns true if it has had the time to act on its last assignment in a classic group. */
    public synchronized boolean hasTakenItsAssignment() {
        return hasFetchedSinceSync || SystemTime.hasPassed(Timing.REACTION, syncNanos);
    }

    /** Sets whether a fault keeps it out of its groups. A heal leaves it alone meanwhile. */
    public synchronized void setAway(boolean away) {
        isAway = away;
    }

    public synchronized boolean isAway() {
        return isAway;
    }

    public synchronized int leaves() {
        return leaves;
    }

    /**
     * Returns true if it is a member of the group, and none of its consumers there is about to rebalance.
     *
     * @param isPatient true to accept that a consumer is not likely to become a stable member soon
     */
    synchronized boolean isStableIn(String group, boolean isPatient) {
        List<State> states = members.entrySet().stream()
                .filter(one -> one.getKey().group().equals(group))
                .map(Map.Entry::getValue)
                .toList();
        return states.isEmpty()
                ? isPatient && SystemTime.hasPassed(Timing.REBALANCE, changeNanos)
                : states.stream()
                        .allMatch(state -> state.isStable
                                || (isPatient && SystemTime.hasPassed(Timing.REBALANCE, state.changeNanos)));
    }

    /** Returns the time of its last request or answer. */
    public synchronized long exchangeNanos() {
        return exchangeNanos;
    }

    synchronized boolean isSilentFor(Duration time) {
        return hasConnected && SystemTime.hasPassed(time, exchangeNanos);
    }
}
