package io.tidemark.broker.group.consumer;

import io.netty.buffer.Unpooled;
import io.tidemark.broker.coordinator.CoordinatorRecord;
import io.tidemark.broker.group.assignment.KafkaIds;
import io.tidemark.broker.group.assignment.PartitionAssignor;
import io.tidemark.broker.group.assignment.RangeAssignor;
import io.tidemark.broker.group.assignment.UniformAssignor;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.MessageWriter;
import io.tidemark.broker.protocol.group.GroupRecordTypes;
import io.tidemark.broker.protocol.message.CreateTopicsRequest;
import io.tidemark.broker.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.tidemark.broker.protocol.message.ShareGroupHeartbeatResponse;
import io.tidemark.broker.protocol.message.StreamsGroupDescribeResponse;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatResponse;
import io.tidemark.broker.types.Uuid;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.coordinator.common.runtime.CoordinatorExecutor;
import org.apache.kafka.coordinator.common.runtime.CoordinatorMetadataDelta;
import org.apache.kafka.coordinator.common.runtime.CoordinatorMetadataImage;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;
import org.apache.kafka.coordinator.common.runtime.CoordinatorTimer;
import org.apache.kafka.coordinator.group.GroupConfigManager;
import org.apache.kafka.coordinator.group.GroupCoordinatorConfig;
import org.apache.kafka.coordinator.group.GroupCoordinatorRecordSerde;
import org.apache.kafka.coordinator.group.GroupCoordinatorShard;
import org.apache.kafka.coordinator.group.api.assignor.ConsumerGroupPartitionAssignor;
import org.apache.kafka.coordinator.group.api.assignor.ShareGroupPartitionAssignor;
import org.apache.kafka.coordinator.group.api.streams.assignor.TaskAssignor;
import org.apache.kafka.coordinator.group.metrics.GroupCoordinatorMetrics;
import org.apache.kafka.coordinator.group.modern.share.ShareGroupConfig;
import org.apache.kafka.coordinator.group.streams.StreamsGroupHeartbeatResult;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.timeline.SnapshotRegistry;

/**
 * Apache Kafka's group coordinator, without its threads and its log. It has the assignors of this broker: Kafka's own take
 * members in the order of a hash map, and {@code AssignorsBesideKafkaTest} compares them.
 */
public final class KafkaGroupCoordinator {
    private static final GroupCoordinatorRecordSerde SERDE = new GroupCoordinatorRecordSerde();

    public final List<CoordinatorRecord> records = new ArrayList<>();
    private final Timeouts timeouts = new Timeouts();
    private final List<Runnable> background = new ArrayList<>();
    private final GroupCoordinatorShard shard;
    private long nowMs;
    private long offset;

    /**
     * @param shareAssignor the assignor of share groups
     * @param taskAssignor the assignor of streams groups
     */
    public KafkaGroupCoordinator(
            Map<String, String> configs, long nowMs, PartitionAssignor shareAssignor, TaskAssignor taskAssignor) {
        this.nowMs = nowMs;
        AbstractConfig values = new AbstractConfig(
                Utils.mergeConfigs(List.of(GroupCoordinatorConfig.CONFIG_DEF, ShareGroupConfig.CONFIG_DEF)), configs);
        GroupCoordinatorConfig config = new GroupCoordinatorConfig(values) {
            @Override
            protected List<ConsumerGroupPartitionAssignor> consumerGroupAssignors(AbstractConfig ignored) {
                return List.of(
                        new KafkaAssignor(new UniformAssignor(), false), new KafkaAssignor(new RangeAssignor(), false));
            }

            @Override
            protected List<ShareGroupPartitionAssignor> shareGroupAssignors(AbstractConfig ignored) {
                return List.of(new KafkaAssignor(shareAssignor, true));
            }

            @Override
            protected List<TaskAssignor> streamsGroupAssignors(AbstractConfig ignored) {
                return List.of(taskAssignor);
            }
        };
        ShareGroupConfig share = new ShareGroupConfig(values);
        GroupCoordinatorShard.Builder builder =
                new GroupCoordinatorShard.Builder(config, new GroupConfigManager(config, share));
        builder.withAuthorizerPlugin(Optional.empty());
        this.shard = builder.withLogContext(new LogContext())
                .withSnapshotRegistry(new SnapshotRegistry(new LogContext()))
                .withTime(new Clock())
                .withTimer(timeouts)
                .withExecutor(new Executor())
                .withCoordinatorMetrics(new GroupCoordinatorMetrics())
                .withTopicPartition(new org.apache.kafka.common.TopicPartition("__consumer_offsets", 0))
                .build();
    }

    // ---- requests

    <T extends ApiMessage> T heartbeat(ApiMessage request, T response, short version) {
        ConsumerGroupHeartbeatRequestData data =
                new ConsumerGroupHeartbeatRequestData(new ByteBufferAccessor(bytes(request, version)), version);
        ConsumerGroupHeartbeatResponseData answer;
        try {
            answer = apply(shard.consumerGroupHeartbeat(new Context(version), data));
        } catch (RuntimeException e) {
            answer = new ConsumerGroupHeartbeatResponseData()
                    .setErrorCode(Errors.forException(e).code());
        }
        runBackground();
        return read(MessageUtil.toByteBufferAccessor(answer, version).buffer(), response, version);
    }

    /** Sends a heartbeat of a share group's member. Returns the response, and the requested states in order. */
    public Map.Entry<ShareGroupHeartbeatResponse, List<String>> shareHeartbeat(ApiMessage request) {
        short version = 1;
        ShareGroupHeartbeatRequestData data =
                new ShareGroupHeartbeatRequestData(new ByteBufferAccessor(bytes(request, version)), version);
        ShareGroupHeartbeatResponseData answer;
        List<String> states = new ArrayList<>();
        try {
            var result = apply(shard.shareGroupHeartbeat(new Context(version), data));
            answer = result.getKey();
            result.getValue()
                    .ifPresent(parameters -> parameters
                            .groupTopicPartitionData()
                            .topicsData()
                            .forEach(topic -> topic.partitions()
                                    .forEach(partition -> states.add(KafkaIds.ofKafka(topic.topicId()) + "-"
                                            + partition.partition() + " from " + partition.startOffset() + " in "
                                            + partition.stateEpoch()))));
        } catch (RuntimeException e) {
            answer = new ShareGroupHeartbeatResponseData()
                    .setErrorCode(Errors.forException(e).code());
        }
        runBackground();
        states.sort(null);
        return Map.entry(
                read(
                        MessageUtil.toByteBufferAccessor(answer, version).buffer(),
                        new ShareGroupHeartbeatResponse(),
                        version),
                states);
    }

    /** Sends a heartbeat of a streams group's member. Returns the response, and the topics to create. */
    public Map.Entry<StreamsGroupHeartbeatResponse, List<CreatableTopic>> streamsHeartbeat(ApiMessage request) {
        short version = 1;
        StreamsGroupHeartbeatRequestData data =
                new StreamsGroupHeartbeatRequestData(new ByteBufferAccessor(bytes(request, version)), version);
        StreamsGroupHeartbeatResponseData answer;
        List<CreatableTopic> missing = new ArrayList<>();
        try {
            StreamsGroupHeartbeatResult result = apply(shard.streamsGroupHeartbeat(new Context(version), data));
            answer = result.data();
            short topicsVersion = CreateTopicsRequestData.HIGHEST_SUPPORTED_VERSION;
            CreateTopicsRequestData topics = new CreateTopicsRequestData();
            result.creatableTopics().values().forEach(topic -> topics.topics().add(topic.duplicate()));
            ByteBuffer bytes =
                    MessageUtil.toByteBufferAccessor(topics, topicsVersion).buffer();
            missing.addAll(read(bytes, new CreateTopicsRequest(), topicsVersion).topics());
        } catch (RuntimeException e) {
            answer = new StreamsGroupHeartbeatResponseData()
                    .setErrorCode(Errors.forException(e).code());
        }
        return Map.entry(
                read(
                        MessageUtil.toByteBufferAccessor(answer, version).buffer(),
                        new StreamsGroupHeartbeatResponse(),
                        version),
                missing);
    }

    public StreamsGroupDescribeResponse describeStreamsGroup(String groupId) {
        short version = 1;
        StreamsGroupDescribeResponseData answer = new StreamsGroupDescribeResponseData()
                .setGroups(shard.streamsGroupDescribe(List.of(groupId), Long.MAX_VALUE)
                        .describedGroups());
        return read(
                MessageUtil.toByteBufferAccessor(answer, version).buffer(),
                new StreamsGroupDescribeResponse(),
                version);
    }

    /** Tells the coordinator that the states of share partitions exist. */
    public void onInitialized(String groupId, Map<Uuid, Set<Integer>> partitions) {
        Map<org.apache.kafka.common.Uuid, Set<Integer>> created = new HashMap<>();
        partitions.forEach((topicId, numbers) -> created.put(KafkaIds.toKafka(topicId), numbers));
        apply(shard.initializeShareGroupState(groupId, created));
    }

    private static ByteBuffer bytes(ApiMessage message, short version) {
        MessageWriter out = new MessageWriter();
        message.write(out, version);
        return ByteBuffer.wrap(out.toByteArray());
    }

    private static <T extends ApiMessage> T read(ByteBuffer bytes, T message, short version) {
        message.read(new MessageReader(Unpooled.wrappedBuffer(bytes)), version);
        return message;
    }

    private <T> T apply(CoordinatorResult<T, org.apache.kafka.coordinator.common.runtime.CoordinatorRecord> result) {
        for (var record : result.records()) {
            if (result.replayRecords()) {
                shard.replay(offset++, -1L, (short) -1, record);
            }
            byte[] value = SERDE.serializeValue(record);
            records.add(CoordinatorRecord.read(
                    Unpooled.wrappedBuffer(SERDE.serializeKey(record)),
                    value == null ? null : Unpooled.wrappedBuffer(value),
                    GroupRecordTypes.INSTANCE));
        }
        if (result.appendFuture() != null) {
            result.appendFuture().complete(null);
        }
        return result.response();
    }

    private void runBackground() {
        while (!background.isEmpty()) {
            background.remove(0).run();
        }
    }

    public void advance(long ms) {
        long untilMs = nowMs + ms;
        Timeouts.Timeout next = timeouts.next();
        while (next != null && next.atMs <= untilMs) {
            nowMs = Math.max(nowMs, next.atMs);
            timeouts.cancel(next.key);
            apply(next.operation.generateRecords());
            next = timeouts.next();
        }
        nowMs = untilMs;
    }

    public void onMetadata(Map<String, Topic> before, Map<String, Topic> after, long version) {
        Image image = new Image(new LinkedHashMap<>(after), version);
        shard.onMetadataUpdate(new Delta(before, image), image);
    }

    // ---- what surrounds the coordinator

    public record Topic(String name, Uuid topicId, int partitionCount)
            implements CoordinatorMetadataImage.TopicMetadata {
        @Override
        public org.apache.kafka.common.Uuid id() {
            return KafkaIds.toKafka(topicId);
        }

        @Override
        public List<String> partitionRacks(int partition) {
            return new ArrayList<>();
        }
    }

    private record Image(Map<String, Topic> topics, long version) implements CoordinatorMetadataImage {
        @Override
        public Set<org.apache.kafka.common.Uuid> topicIds() {
            Set<org.apache.kafka.common.Uuid> ids = new HashSet<>();
            topics.values().forEach(topic -> ids.add(topic.id()));
            return ids;
        }

        @Override
        public Set<String> topicNames() {
            return topics.keySet();
        }

        @Override
        public Optional<TopicMetadata> topicMetadata(String name) {
            return Optional.ofNullable(topics.get(name));
        }

        @Override
        public Optional<TopicMetadata> topicMetadata(org.apache.kafka.common.Uuid id) {
            return topics.values().stream()
                    .filter(topic -> topic.id().equals(id))
                    .map(TopicMetadata.class::cast)
                    .findFirst();
        }

        @Override
        public CoordinatorMetadataDelta emptyDelta() {
            return CoordinatorMetadataDelta.EMPTY;
        }

        @Override
        public boolean isEmpty() {
            return topics.isEmpty();
        }
    }

    private record Delta(Map<String, Topic> before, Image image) implements CoordinatorMetadataDelta {
        @Override
        public Collection<org.apache.kafka.common.Uuid> createdTopicIds() {
            return image.topics.values().stream()
                    .filter(topic -> !before.containsKey(topic.name()))
                    .map(Topic::id)
                    .toList();
        }

        @Override
        public Collection<org.apache.kafka.common.Uuid> changedTopicIds() {
            return image.topics.values().stream()
                    .filter(topic -> !topic.equals(before.get(topic.name())))
                    .map(Topic::id)
                    .toList();
        }

        @Override
        public Set<org.apache.kafka.common.Uuid> deletedTopicIds() {
            return Set.of();
        }
    }

    private final class Clock implements Time {
        @Override
        public long milliseconds() {
            return nowMs;
        }

        @Override
        public long nanoseconds() {
            return TimeUnit.MILLISECONDS.toNanos(nowMs);
        }

        @Override
        public void sleep(long ms) {
            throw new UnsupportedOperationException("The coordinator does not sleep");
        }

        @Override
        public void waitObject(Object object, Supplier<Boolean> condition, long deadlineMs) {
            throw new UnsupportedOperationException("The coordinator does not wait");
        }
    }

    private final class Timeouts
            implements CoordinatorTimer<org.apache.kafka.coordinator.common.runtime.CoordinatorRecord> {
        private final Map<String, Timeout> byKey = new LinkedHashMap<>();

        private record Timeout(
                String key,
                long atMs,
                TimeoutOperation<org.apache.kafka.coordinator.common.runtime.CoordinatorRecord> operation) {}

        private Timeout next() {
            return byKey.values().stream()
                    .min((one, other) -> Long.compare(one.atMs, other.atMs))
                    .orElse(null);
        }

        @Override
        public void schedule(
                String key,
                long delay,
                TimeUnit unit,
                boolean retry,
                TimeoutOperation<org.apache.kafka.coordinator.common.runtime.CoordinatorRecord> operation) {
            byKey.remove(key);
            byKey.put(key, new Timeout(key, nowMs + unit.toMillis(delay), operation));
        }

        @Override
        public void schedule(
                String key,
                long delay,
                TimeUnit unit,
                boolean retry,
                long retryBackoff,
                TimeoutOperation<org.apache.kafka.coordinator.common.runtime.CoordinatorRecord> operation) {
            schedule(key, delay, unit, retry, operation);
        }

        @Override
        public void scheduleIfAbsent(
                String key,
                long delay,
                TimeUnit unit,
                boolean retry,
                TimeoutOperation<org.apache.kafka.coordinator.common.runtime.CoordinatorRecord> operation) {
            if (!byKey.containsKey(key)) {
                schedule(key, delay, unit, retry, operation);
            }
        }

        @Override
        public void cancel(String key) {
            byKey.remove(key);
        }

        @Override
        public boolean isScheduled(String key) {
            return byKey.containsKey(key);
        }
    }

    private final class Executor
            implements CoordinatorExecutor<org.apache.kafka.coordinator.common.runtime.CoordinatorRecord> {
        @Override
        public <R> boolean schedule(
                String key,
                TaskRunnable<R> task,
                TaskOperation<org.apache.kafka.coordinator.common.runtime.CoordinatorRecord, R> operation) {
            background.add(() -> {
                try {
                    apply(operation.onComplete(task.run(), null));
                } catch (Throwable e) {
                    throw new AssertionError("The task " + key + " of Kafka's coordinator failed", e);
                }
            });
            return true;
        }

        @Override
        public boolean isScheduled(String key) {
            return false;
        }

        @Override
        public void cancel(String key) {}
    }

    private record Context(short version) implements AuthorizableRequestContext {
        @Override
        public String listenerName() {
            return "PLAINTEXT";
        }

        @Override
        public SecurityProtocol securityProtocol() {
            return SecurityProtocol.PLAINTEXT;
        }

        @Override
        public KafkaPrincipal principal() {
            return KafkaPrincipal.ANONYMOUS;
        }

        @Override
        public InetAddress clientAddress() {
            try {
                return InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
            } catch (UnknownHostException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public int requestType() {
            return 68;
        }

        @Override
        public int requestVersion() {
            return version;
        }

        @Override
        public String clientId() {
            return "client";
        }

        @Override
        public int correlationId() {
            return 0;
        }
    }
}
