package io.tidemark.broker.group;

import io.netty.buffer.Unpooled;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.coordinator.Answer;
import io.tidemark.broker.coordinator.CommandResult;
import io.tidemark.broker.coordinator.CoordinatorRecord;
import io.tidemark.broker.group.shared.Caller;
import io.tidemark.broker.group.shared.Connection;
import io.tidemark.broker.metadata.MetadataDelta;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.MessageWriter;
import io.tidemark.broker.protocol.group.GroupMetadataValue;
import io.tidemark.broker.protocol.group.GroupRecordTypes;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatResponse;
import io.tidemark.broker.protocol.message.ConsumerProtocolSubscription;
import io.tidemark.broker.protocol.message.HeartbeatRequest;
import io.tidemark.broker.protocol.message.JoinGroupRequest;
import io.tidemark.broker.protocol.message.JoinGroupRequest.JoinGroupRequestProtocol;
import io.tidemark.broker.protocol.message.JoinGroupResponse;
import io.tidemark.broker.protocol.message.LeaveGroupRequest;
import io.tidemark.broker.protocol.message.LeaveGroupResponse;
import io.tidemark.broker.protocol.message.SyncGroupRequest;
import io.tidemark.broker.protocol.message.SyncGroupRequest.SyncGroupRequestAssignment;
import io.tidemark.broker.protocol.message.SyncGroupResponse;
import io.tidemark.broker.protocol.metadata.RemoveTopicRecord;
import io.tidemark.broker.protocol.metadata.TopicRecord;
import io.tidemark.broker.types.Uuid;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the coordinator runtime in tests: replays and commits the records of each decision, and advances the time.
 */
public final class GroupDriver {
    public static final String GROUP = "orders-group";
    public static final int SESSION_MS = 10_000;
    public static final int REBALANCE_MS = 60_000;
    public static final short NEWEST_JOIN = 9;

    public final List<CoordinatorRecord> log = new ArrayList<>();
    public GroupCoordinator coordinator;
    public long nowMs = 1_000_000;
    public boolean commitsHeld;
    /** The error with which the log refuses the next records, or null. */
    public @Nullable ErrorCode nextAppendError;
    /** Whether the connection of the next requests is open. */
    public AtomicBoolean connection = new AtomicBoolean(true);
    /** The topics that the clients may not know of. */
    public final Set<String> hiddenTopics = new HashSet<>();

    private final ConfigValues values;
    private final Random random = new Random(7);

    /** @param configs broker configs that differ from the defaults of this driver */
    public GroupDriver(Map<String, String> configs) {
        this.values = values(configs);
        this.coordinator = newCoordinator();
        coordinator.onLoaded(nowMs);
    }

    /** Creates a driver without an initial rebalance delay. */
    public GroupDriver() {
        this(Map.of());
    }

    private static ConfigValues values(Map<String, String> configs) {
        Map<String, String> all = new HashMap<>(Map.of("group.initial.rebalance.delay.ms", "0"));
        all.putAll(configs);
        return BrokerConfigs.DEFINITION.parse(all);
    }

    /** Creates an empty coordinator with the same configuration. */
    public GroupCoordinator newCoordinator() {
        return new GroupCoordinator(values, Assignors.of(values, Map.of()), random);
    }

    /** The answer to a request, which may still be outstanding. */
    public static final class Reply<T> implements Answer.ResponseCallback<T> {
        private @Nullable T value;

        @Override
        public void answer(T answer) {
            if (value != null) {
                throw new IllegalStateException("Answered twice: " + value + " and " + answer);
            }
            value = answer;
        }

        public boolean isThere() {
            return value != null;
        }

        public T value() {
            if (value == null) {
                throw new AssertionError("Expected an answer, but the request is still waiting");
            }
            return value;
        }
    }

    /** Replaces the coordinator by a new one that replays the log, as after a failover. */
    public void failOver() {
        coordinator = restored();
    }

    /** Returns a new coordinator that has read and replayed the log. */
    public GroupCoordinator restored() {
        GroupCoordinator restored = newCoordinator();
        long offset = 0;
        for (CoordinatorRecord record : log) {
            restored.replay(offset++, read(record));
        }
        restored.onCommitted(offset);
        restored.onLoaded(nowMs);
        return restored;
    }

    private static CoordinatorRecord read(CoordinatorRecord record) {
        byte[] value = record.valueBytes();
        CoordinatorRecord read = CoordinatorRecord.read(
                Unpooled.wrappedBuffer(record.keyBytes()),
                value == null ? null : Unpooled.wrappedBuffer(value),
                GroupRecordTypes.INSTANCE);
        if (read == null) {
            throw new AssertionError("Record " + record + " has an unknown type");
        }
        return read;
    }

    /** Keeps only the last record of each key, and no tombstones, as after some time in the topic of the groups. */
    public void compactLog() {
        Map<Object, CoordinatorRecord> newest = new LinkedHashMap<>();
        for (CoordinatorRecord record : log) {
            newest.remove(record.key());
            newest.put(record.key(), record);
        }
        newest.values().removeIf(record -> record.value() == null);
        log.clear();
        log.addAll(newest.values());
    }

    public <R> R apply(CommandResult<CoordinatorRecord, R> result) {
        for (CoordinatorRecord record : result.records()) {
            coordinator.replay(log.size(), record);
            log.add(record);
        }
        if (!commitsHeld) {
            coordinator.onCommitted(log.size());
        }
        return result.reply();
    }

    public void applyAnswers(CommandResult<CoordinatorRecord, List<Answer<?>>> result) {
        ErrorCode error = nextAppendError;
        if (error == null || result.records().isEmpty()) {
            apply(result).forEach(Answer::deliver);
        } else {
            nextAppendError = null;
            coordinator.onAppendFailed(error).forEach(Answer::deliver);
            result.reply().forEach(answer -> answer.deliverFailure(error));
        }
    }

    /** Returns what the coordinator decides when a topic was deleted. */
    public CommandResult<CoordinatorRecord, List<Answer<?>>> onTopicDeleted(String name, Uuid id) {
        MetadataDelta creation = new MetadataDelta(MetadataImage.EMPTY);
        creation.replay(1, 1, new TopicRecord().setName(name).setTopicId(id));
        MetadataDelta deletion = new MetadataDelta(creation.apply());
        deletion.replay(2, 1, new RemoveTopicRecord().setTopicId(id));
        return new CommandResult<>(coordinator.onMetadata(deletion, deletion.apply()), List.of());
    }

    public void advance(long ms) {
        long untilMs = nowMs + ms;
        while (coordinator.nextDeadlineMs() <= untilMs) {
            nowMs = Math.max(nowMs, coordinator.nextDeadlineMs());
            applyAnswers(coordinator.onDeadline(nowMs));
        }
        nowMs = untilMs;
    }

    /** Moves the clock forward as a leap, in which members have no time to send requests. */
    public void push(long ms) {
        nowMs += ms;
        coordinator.onClockLeap(ms);
        advance(0);
    }

    // ---- requests

    public static JoinGroupRequest joinRequest(String memberId, @Nullable String instanceId, String... protocols) {
        JoinGroupRequest request = new JoinGroupRequest()
                .setGroupId(GROUP)
                .setMemberId(memberId)
                .setGroupInstanceId(instanceId)
                .setProtocolType("consumer")
                .setSessionTimeoutMs(SESSION_MS)
                .setRebalanceTimeoutMs(REBALANCE_MS);
        for (String protocol : protocols) {
            request.protocols()
                    .add(new JoinGroupRequestProtocol().setName(protocol).setMetadata(subscription("orders")));
        }
        return request;
    }

    public static byte[] subscription(String... topics) {
        ConsumerProtocolSubscription subscription =
                new ConsumerProtocolSubscription().setTopics(new ArrayList<>(List.of(topics)));
        MessageWriter out = new MessageWriter();
        out.writeShort((short) 1);
        subscription.write(out, (short) 1);
        return Unpooled.wrappedBuffer(out.toByteArray()).array();
    }

    public Reply<JoinGroupResponse> join(JoinGroupRequest request, int version) {
        Reply<JoinGroupResponse> reply = new Reply<>();
        Caller caller = new Caller("client", "/127.0.0.1", (short) version, connection());
        applyAnswers(coordinator.join(request, caller, reply, nowMs));
        return reply;
    }

    public Reply<JoinGroupResponse> join(String memberId) {
        return join(joinRequest(memberId, null, "range"), NEWEST_JOIN);
    }

    public Reply<JoinGroupResponse> joinStatic(String memberId, String instanceId) {
        return join(joinRequest(memberId, instanceId, "range"), NEWEST_JOIN);
    }

    /** Joins without an id, and then again with the id from the response. */
    public Reply<JoinGroupResponse> joinAnew() {
        return join(newMemberId());
    }

    public String newMemberId() {
        JoinGroupResponse refused = join("").value();
        if (refused.errorCode() != ErrorCode.MEMBER_ID_REQUIRED.code()) {
            throw new AssertionError("Expected MEMBER_ID_REQUIRED, got " + refused);
        }
        return refused.memberId();
    }

    public SyncGroupRequest syncRequest(String memberId, int generation, Map<String, String> assignments) {
        SyncGroupRequest request = new SyncGroupRequest()
                .setGroupId(GROUP)
                .setMemberId(memberId)
                .setGenerationId(generation)
                .setProtocolType("consumer")
                .setProtocolName("range");
        assignments.forEach((member, assignment) -> request.assignments()
                .add(new SyncGroupRequestAssignment().setMemberId(member).setAssignment(bytes(assignment))));
        return request;
    }

    public Reply<SyncGroupResponse> sync(SyncGroupRequest request) {
        Reply<SyncGroupResponse> reply = new Reply<>();
        applyAnswers(coordinator.sync(request, reply, nowMs));
        return reply;
    }

    public Reply<SyncGroupResponse> sync(String memberId, int generation, Map<String, String> assignments) {
        return sync(syncRequest(memberId, generation, assignments));
    }

    private Connection connection() {
        AtomicBoolean isOpen = connection;
        return new Connection() {
            @Override
            public boolean isClosedByClient() {
                return !isOpen.get();
            }

            @Override
            public boolean isReachable() {
                return isOpen.get();
            }

            @Override
            public boolean mayDescribe(String topic) {
                return !hiddenTopics.contains(topic);
            }
        };
    }

    public ConsumerGroupHeartbeatResponse heartbeat(ConsumerGroupHeartbeatRequest request) {
        Reply<ConsumerGroupHeartbeatResponse> reply = new Reply<>();
        Caller caller = new Caller("client", "/127.0.0.1", (short) 1, connection());
        applyAnswers(coordinator.heartbeat(request, caller, reply, nowMs));
        return reply.value();
    }

    public ErrorCode heartbeat(String memberId, int generation) {
        return heartbeat(memberId, null, generation);
    }

    public ErrorCode heartbeat(String memberId, @Nullable String instanceId, int generation) {
        return coordinator.heartbeat(
                new HeartbeatRequest()
                        .setGroupId(GROUP)
                        .setMemberId(memberId)
                        .setGroupInstanceId(instanceId)
                        .setGenerationId(generation),
                connection(),
                nowMs);
    }

    public LeaveGroupResponse leave(LeaveGroupRequest.MemberIdentity... members) {
        Reply<LeaveGroupResponse> reply = new Reply<>();
        applyAnswers(coordinator.leave(
                new LeaveGroupRequest().setGroupId(GROUP).setMembers(List.of(members)), reply, nowMs));
        return reply.value();
    }

    public LeaveGroupResponse leave(String memberId) {
        return leave(new LeaveGroupRequest.MemberIdentity().setMemberId(memberId));
    }

    // ---- complete rebalances

    /** Creates a stable group with one member in generation 1 and returns the member's id. */
    public String stableGroupOfOne() {
        Reply<JoinGroupResponse> joined = joinAnew();
        advance(0);
        String memberId = joined.value().memberId();
        sync(memberId, joined.value().generationId(), Map.of(memberId, "all"));
        return memberId;
    }

    /** Creates a stable group with two members in generation 1 and returns their ids, the leader's first. */
    public List<String> stableGroupOfTwo() {
        Reply<JoinGroupResponse> first = joinAnew();
        Reply<JoinGroupResponse> second = joinAnew();
        advance(0);
        String leader = first.value().memberId();
        String follower = second.value().memberId();
        sync(follower, 1, Map.of());
        sync(leader, 1, Map.of(leader, "left", follower, "right"));
        return List.of(leader, follower);
    }

    public String state() {
        return coordinator.describe(GROUP, (short) 5).groupState();
    }

    public int memberCount() {
        return coordinator.describe(GROUP, (short) 5).members().size();
    }

    /** Returns the value of the last group record, or null for a tombstone. */
    public @Nullable GroupMetadataValue lastGroupRecord() {
        for (int i = log.size() - 1; i >= 0; i--) {
            CoordinatorRecord record = log.get(i);
            if (record.key() instanceof io.tidemark.broker.protocol.group.GroupMetadataKey) {
                return (GroupMetadataValue) record.value();
            }
        }
        throw new AssertionError("No group record in " + log);
    }

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    public static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
