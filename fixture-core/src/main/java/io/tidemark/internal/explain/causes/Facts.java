package io.tidemark.internal.explain.causes;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.ClientProfile;
import io.tidemark.internal.nodes.account.Delivery;
import io.tidemark.internal.nodes.account.ErrorSeen;
import io.tidemark.internal.nodes.account.ShareStep;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.nodes.account.Write;
import io.tidemark.state.EventDetail.Mark;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import io.tidemark.state.TransactionOutcome;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a diagnosis knows, with the lookups that several causes need. */
final class Facts {
    private static final Pattern OF_A_FRAMEWORK = Pattern.compile(
            "_.*|.*-(changelog|repartition)|.*-subscription-(registration|response).*-topic|.*\\.internal|(.*\\.)?heartbeats");
    /** The clients with which a worker of Kafka Connect reads and writes its own topics. */
    private static final Pattern OF_CONNECT = Pattern.compile(".*-(configs|offsets|statuses)(-leader)?");

    final Account account;
    final List<PartitionState> partitions;
    final SortedMap<TopicPartition, LeaderLog> logs = new TreeMap<>();

    private final Supplier<List<TimelineEvent>> events;
    private final Map<TopicPartition, List<Write>> writes;
    private final Map<TopicPartition, List<Delivery>> deliveries;
    private final Map<String, Boolean> ownTopics = new HashMap<>();
    private final Map<List<Object>, When> lastAppends = new HashMap<>();
    private final List<ShareStep> shareSteps;
    private @Nullable TestTimeline timeline;
    private @Nullable Map<String, Long> deletionsMs;

    /** @param events called at most once */
    Facts(
            Account account,
            List<PartitionState> partitions,
            List<LeaderLog> logs,
            Supplier<List<TimelineEvent>> events) {
        this.account = account;
        this.partitions = partitions;
        this.events = events;
        shareSteps = account.clients().values().stream()
                .flatMap(client -> client.shareSteps().stream())
                .sorted(Comparator.comparingLong(
                        step -> step.when().nanos() - account.now().nanos()))
                .toList();
        logs.forEach(log -> this.logs.put(log.partition(), log));
        writes = account.writes().stream().collect(Collectors.groupingBy(Write::partition));
        account.writes()
                .forEach(write -> lastAppends.put(List.of(write.partition(), write.baseOffset()), write.when()));
        deliveries = account.deliveries().stream().collect(Collectors.groupingBy(Delivery::partition));
        account.clients().values().stream()
                .filter(client -> OF_CONNECT.matcher(client.id()).matches())
                .forEach(client -> client.topics().forEach(topic -> ownTopics.put(topic, false)));
    }

    private TestTimeline timeline() {
        if (timeline == null) {
            timeline = new TestTimeline(events.get());
        }
        return timeline;
    }

    Stream<TimelineEvent> events(Kind kind) {
        return timeline().of(kind);
    }

    List<String> topics() {
        return partitions.stream()
                .map(PartitionState::topic)
                .filter(this::isOfApplication)
                .distinct()
                .toList();
    }

    /** Returns false for the topics in which Kafka, Streams, Connect, MirrorMaker or a registry keep their own state. */
    boolean isOfApplication(String topic) {
        return ownTopics.computeIfAbsent(topic, name -> !isOfFramework(name));
    }

    /** Returns true if the name alone shows that a topic is not the application's. */
    static boolean isOfFramework(String topic) {
        return OF_A_FRAMEWORK.matcher(topic).matches();
    }

    /** Returns the clients that do an application's work, and not that of a framework. */
    Stream<ClientProfile> clients() {
        return account.clients().values().stream().filter(client -> isOfApplication(client));
    }

    static boolean isOfApplication(ClientProfile client) {
        boolean isWorker = client.id().startsWith("connect-") && !client.hasSent(ApiKey.FETCH, ApiKey.PRODUCE);
        return !isWorker
                && !OF_CONNECT.matcher(client.id()).matches()
                && !client.id().endsWith("-restore-consumer")
                && !client.id().contains("-restore-consumer-");
    }

    static boolean isOfStreams(String clientId) {
        return clientId.contains("-StreamThread-");
    }

    Stream<LeaderLog> applicationLogs() {
        return logs.values().stream().filter(log -> isOfApplication(log.state().topic()));
    }

    Stream<Write> writes(TopicPartition partition) {
        return writes.getOrDefault(partition, List.of()).stream();
    }

    /** Returns the deliveries from a partition, without those from an earlier topic of its name. */
    Stream<Delivery> deliveries(TopicPartition partition) {
        long deletedMs = deletedMs(partition.topic());
        return deliveries.getOrDefault(partition, List.of()).stream()
                .filter(delivery -> delivery.when().timeMs() > deletedMs);
    }

    /** Returns the steps of all members of share groups, the oldest first. */
    Stream<ShareStep> shareSteps() {
        return shareSteps.stream();
    }

    Stream<Delivery> shareDeliveries() {
        return shareSteps()
                .filter(step -> step.type() == ShareStep.Type.ACQUIRED)
                .map(ShareStep::asDelivery);
    }

    /** Returns true if the group of a delivery has committed past an offset of its partition. */
    boolean isCommittedPast(Delivery sent, long offset) {
        return account.commits().stream()
                .anyMatch(commit -> commit.groupId().equals(sent.groupId())
                        && commit.partition().equals(sent.partition())
                        && commit.offset() > offset);
    }

    /** Returns true if a member of a share group has accepted or rejected a record. */
    boolean isSettled(TopicPartition partition, long offset) {
        return shareSteps()
                .anyMatch(step -> step.partition().equals(partition)
                        && step.covers(offset)
                        && (step.type() == ShareStep.Type.ACCEPTED || step.type() == ShareStep.Type.REJECTED));
    }

    boolean isInjected(ErrorSeen seen) {
        return account.client(seen.clientId()).isInjected(seen.when());
    }

    boolean isInjected(Write write) {
        return account.client(write.clientId()).isInjected(write.when());
    }

    /** Returns true if an event is older than the test. */
    boolean isEarlier(TimelineEvent event) {
        return timeline().isEarlier(event);
    }

    boolean wasDelivered(Write write) {
        return deliveries.getOrDefault(write.partition(), List.of()).stream()
                .anyMatch(delivery -> write.when().isBefore(delivery.when()) && delivery.covers(write.baseOffset()));
    }

    /** Returns true if a later write has got the same offset. That of an idempotent producer may be the same write. */
    boolean isOverwritten(Write write) {
        return !write.batch().hasProducerId()
                && write.when()
                        .isBefore(
                                lastAppends.getOrDefault(List.of(write.partition(), write.baseOffset()), write.when()));
    }

    /** Returns when a topic of this name was last deleted; 0 for never. */
    long deletedMs(String topic) {
        if (deletionsMs == null) {
            deletionsMs = events(Kind.TOPIC)
                    .filter(event -> event.detail() == Mark.TOPIC_DELETED)
                    .collect(Collectors.toMap(TimelineEvent::subject, TimelineEvent::timestampMs, Math::max));
        }
        return deletionsMs.getOrDefault(topic, 0L);
    }

    Optional<Write> writeOf(TopicPartition partition, ReplicaRecord record) {
        return writes(partition).filter(write -> write.covers(record.offset())).reduce((earlier, later) -> later);
    }

    When writtenAt(TopicPartition partition, ReplicaRecord record) {
        return writeOf(partition, record).map(Write::when).orElse(account.now());
    }

    /** Returns the records in a range of offsets that are neither aborted nor in an open transaction. */
    List<ReplicaRecord> valid(TopicPartition partition, long fromOffset, long endOffset) {
        LeaderLog log = logs.get(partition);
        return log == null || !isOfApplication(partition.topic())
                ? List.of()
                : log.between(fromOffset, endOffset).stream()
                        .filter(Facts::isValid)
                        .toList();
    }

    static boolean isValid(ReplicaRecord record) {
        return record.transactionOutcome() == TransactionOutcome.PLAIN
                || record.transactionOutcome() == TransactionOutcome.COMMITTED;
    }

    /** Returns those of some records that were sent neither to a client nor to its group; none if that is unknown. */
    List<ReplicaRecord> neverSent(ClientProfile client, TopicPartition partition, List<ReplicaRecord> records) {
        if (records.isEmpty() || !account.hasAllReads()) {
            return List.of();
        }
        NavigableMap<Long, ReplicaRecord> left = new TreeMap<>();
        records.forEach(record -> left.put(record.offset(), record));
        deliveries(partition)
                .filter(sent -> sent.clientId().equals(client.id())
                        || (!sent.groupId().isEmpty() && sent.groupId().equals(client.groupId())))
                .forEach(sent -> left.subMap(sent.fromOffset(), Math.max(sent.fromOffset(), sent.endOffset()))
                        .clear());
        return List.copyOf(left.values());
    }

    /** Returns something that is equal for records with the same key and value. */
    static List<Optional<ByteBuffer>> contentOf(ReplicaRecord record) {
        return List.of(
                Optional.ofNullable(record.key()).map(ByteBuffer::wrap),
                Optional.ofNullable(record.value()).map(ByteBuffer::wrap));
    }
}
