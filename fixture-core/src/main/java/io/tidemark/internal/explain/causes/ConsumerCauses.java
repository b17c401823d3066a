package io.tidemark.internal.explain.causes;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.Account.Reader;
import io.tidemark.internal.nodes.account.ClientProfile;
import io.tidemark.internal.nodes.account.Commit;
import io.tidemark.internal.nodes.account.Delivery;
import io.tidemark.internal.nodes.account.Milestone;
import io.tidemark.internal.nodes.account.Seek;
import io.tidemark.internal.nodes.account.Seek.Origin;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.state.ReplicaRecord;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds records in the log that a consumer has not got. */
final class ConsumerCauses {
    /** Each costs a pass over the records and the deliveries of its partition. */
    private static final int MOST_SEEKS = 1_000;

    private final Facts facts;
    private final Account account;

    private final Failure failure;

    private final LoggedCauses logged;

    ConsumerCauses(Facts facts, Failure failure, LoggedCauses logged) {
        this.logged = logged;
        this.failure = failure;
        this.facts = facts;
        this.account = facts.account;
    }

    Stream<Cause> skipped() {
        Set<Object> told = new HashSet<>();
        return account.seeks().stream()
                .skip(Math.max(0, account.seeks().size() - MOST_SEEKS))
                .filter(seek -> seek.offset() > 0
                        && failure.mayComeFromReadersOf(seek.partition().topic())
                        && Facts.isOfApplication(account.client(seek.clientId()))
                        && seek.when().timeMs()
                                > facts.deletedMs(seek.partition().topic()))
                .flatMap(seek -> {
                    Object key = List.of(seek.clientId(), seek.partition());
                    return told.contains(key)
                            ? Stream.empty()
                            : skippedBy(seek)
                                    .map(cause -> cause.in(seek.partition().topic()))
                                    .filter(cause -> cause.weight() == Cause.Weight.HINT || told.add(key))
                                    .stream();
                });
    }

    private Optional<Cause> skippedBy(Seek seek) {
        ClientProfile client = account.client(seek.clientId());
        List<ReplicaRecord> before = facts.valid(seek.partition(), 0, seek.offset());
        List<ReplicaRecord> skipped = facts.neverSent(client, seek.partition(), before);
        String start = Words.of(client) + " started at offset " + seek.offset() + " of " + seek.partition();
        // Saved data has offsets, but not the fetches that led to them.
        boolean isOlder = seek.origin() == Origin.COMMITTED && committerOf(seek).isEmpty();
        if (skipped.isEmpty() || isOlder) {
            boolean hasOnlyRebalanced = account.milestones(Milestone.Type.LEFT)
                            .noneMatch(left -> left.clientId().equals(client.id())
                                    && left.when().isBefore(seek.when()))
                    && facts.deliveries(seek.partition())
                            .anyMatch(sent -> sent.clientId().equals(client.id())
                                    && sent.when().isBefore(seek.when()));
            boolean hasGotOthers = account.deliveries().stream()
                    .anyMatch(delivery -> delivery.clientId().equals(seek.clientId()));
            return before.isEmpty() || hasOnlyRebalanced || hasGotOthers || seek.origin() != Origin.COMMITTED
                    ? Optional.empty()
                    : Optional.of(resumed(seek, start, before));
        }
        When written = facts.writtenAt(seek.partition(), skipped.getLast());
        String text = start + ", and skipped " + Words.of(skipped);
        String outOfRange = account.errors().stream()
                .filter(seen -> seen.error() == ErrorCode.OFFSET_OUT_OF_RANGE
                        && seen.clientId().equals(client.id())
                        && seen.subject().equals(seek.partition().toString()))
                .map(seen -> facts.isInjected(seen)
                        ? "it got " + Words.of(seen.error(), true) + ", so "
                        : "its offset was out of range, so ")
                .findFirst()
                .orElse("");
        Cause cause = switch (seek.origin()) {
            case LATEST ->
                Cause.harm(
                        written,
                        text + ": " + outOfRange
                                + "it asked for the latest offset. Set auto.offset.reset=earliest and do not seek to the end, or write after cluster.group(...).awaitReading(...)");
            case COMMITTED ->
                Cause.harm(
                        written,
                        text
                                + ": the group had committed that offset without fetching them. auto.offset.reset counts only for a group without an offset");
            default -> Cause.unusual(written, text + ". Check its calls of seek()");
        };
        return Optional.of(cause.at(seek.partition().topic(), skipped));
    }

    private Optional<String> committerOf(Seek seek) {
        return account.commits().stream()
                .filter(commit -> commit.groupId().equals(seek.groupId())
                        && commit.partition().equals(seek.partition())
                        && commit.offset() == seek.offset()
                        && commit.when().isBefore(seek.when()))
                .map(commit -> Words.client(commit.clientId()))
                .findFirst();
    }

    private Cause resumed(Seek seek, String start, List<ReplicaRecord> before) {
        String committer = committerOf(seek).orElse("its group");
        String text = start + ", which " + committer + " had committed, so " + Words.of(before)
                + " did not come again. To read records again, use a new group.id."
                + " If they were not processed, commit later, with enable.auto.commit=false";
        return Cause.unusual(seek.when(), text);
    }

    /** Finds consumers whose last fetch is before records that they could read. */
    Stream<Cause> behind() {
        Map<Object, Reader> lastOfGroup = new LinkedHashMap<>();
        account.positions().keySet().forEach(reader -> {
            String groupId = account.client(reader.clientId()).groupId();
            lastOfGroup.put(groupId.isEmpty() ? reader : List.of(groupId, reader.partition()), reader);
        });
        return lastOfGroup.values().stream()
                .flatMap(reader -> behind(
                        account.client(reader.clientId()),
                        reader.partition(),
                        account.positions().getOrDefault(reader, 0L))
                        .map(cause -> cause.in(reader.partition().topic()))
                        .stream());
    }

    private Optional<Cause> behind(ClientProfile client, TopicPartition partition, long fetched) {
        LeaderLog log = facts.logs.get(partition);
        if (log == null
                || !failure.mayComeFromReadersOf(partition.topic())
                || !Facts.isOfApplication(client)
                || client.lastSeen().timeMs() <= facts.deletedMs(partition.topic())) {
            return Optional.empty();
        }
        long position = account.commits().stream()
                .filter(commit -> commit.partition().equals(partition) && isFor(client, commit))
                .mapToLong(Commit::offset)
                .reduce(fetched, Math::max);
        List<ReplicaRecord> waiting = facts.valid(
                partition,
                position,
                (client.isReadCommitted()
                                ? log.state().lastStableOffset()
                                : log.state().highWatermark())
                        .orElse(0));
        if (waiting.isEmpty()) {
            return Optional.empty();
        }
        String records = Words.of(waiting) + " at offset " + waiting.getFirst().offset() + " of " + partition;
        Optional<Delivery> sent = facts.deliveries(partition)
                .filter(delivery -> delivery.clientId().equals(client.id())
                        && delivery.covers(waiting.getFirst().offset()))
                .reduce((earlier, later) -> later);
        if (sent.isPresent()) {
            return Optional.of(Cause.unusual(
                    client.lastSeen(),
                    Silence.faultBefore(facts, client) + Words.of(client) + " was sent " + records
                            + ", and has not asked for more in "
                            + sent.get().when().msUntil(account.now())
                            + " ms. " + whyItStopped(client)));
        }
        return Optional.of(Cause.unusual(
                client.lastSeen(),
                Silence.faultBefore(facts, client) + Words.of(client) + " has not got " + records + delayOf(client)));
    }

    /** The producer of a transaction commits for a consumer, and so does the member that has taken over its partition. */
    private static boolean isFor(ClientProfile client, Commit commit) {
        return commit.clientId().equals(client.id())
                || (commit.groupId().equals(client.groupId())
                        && client.last(ApiKey.FETCH)
                                .filter(fetch -> fetch.isBefore(commit.when()))
                                .isPresent());
    }

    private String whyItStopped(ClientProfile client) {
        if (logged.cannotDeserialize(client.id())) {
            return "Its deserializer has thrown, and each poll() fails at the same record. Check that the deserializer fits the"
                    + " serializer, or catch RecordDeserializationException and seek past the record";
        }
        return failure.connected.contains(client.id())
                ? "It may be paused or busy, its deserializer may fail, or it may have stopped polling: one poll() returns at most max.poll.records"
                : Silence.NO_CONNECTION;
    }

    private String delayOf(ClientProfile client) {
        if (client.fetchMinBytes() > 1 && client.awaitsFetch() && failure.connected.contains(client.id())) {
            return ": it lets the broker wait up to " + client.fetchMaxWaitMs() + " ms for " + client.fetchMinBytes()
                    + " bytes. Lower fetch.min.bytes or fetch.max.wait.ms";
        }
        if (!failure.connected.contains(client.id())) {
            return ". " + Silence.NO_CONNECTION;
        }
        return ". Its last fetch was "
                + client.last(ApiKey.FETCH).orElse(client.lastSeen()).msUntil(account.now()) + " ms ago"
                + (client.awaitsFetch()
                        ? ", and has no answer yet. Perhaps the test has not waited long enough"
                        : ". It may be paused or busy with an earlier record, or may have stopped polling");
    }

    Stream<Cause> unreadPartitions() {
        Set<TopicPartition> fetched =
                account.positions().keySet().stream().map(Reader::partition).collect(Collectors.toSet());
        return facts.applicationLogs()
                .filter(log -> account.hasAllReads()
                        && !log.records().isEmpty()
                        && !fetched.contains(log.partition())
                        && failure.mayComeFromReadersOf(log.state().topic()))
                .flatMap(log -> account.positions().keySet().stream()
                        .filter(reader ->
                                reader.partition().topic().equals(log.state().topic()))
                        .limit(1)
                        .map(reader -> account.client(reader.clientId()))
                        .map(client -> Cause.unusual(
                                        client.lastSeen(),
                                        Words.of(log.records()) + " is in " + log.partition() + ", but "
                                                + Words.of(client) + " fetches only other partitions. "
                                                + (client.pollIntervalMs() == 0
                                                        ? "Assign all partitions, or subscribe"
                                                        : "A group notices a new partition only after metadata.max.age.ms, and a member fetches only while it polls"))
                                .in(log.state().topic())));
    }

    /** Finds consumers that have not come as far as their first fetch. */
    Stream<Cause> neverFetched() {
        return facts.clients()
                .filter(client -> !ClientCauses.mayProduce(client)
                        && !ClientCauses.isAdmin(client)
                        && !client.hasSent(ApiKey.FETCH, ApiKey.SHARE_GROUP_HEARTBEAT)
                        && (client.pollIntervalMs() > 0 || !client.hasSent(ApiKey.OFFSET_COMMIT)))
                .flatMap(client -> {
                    List<String> waiting = client.topics().stream()
                            .filter(topic -> hasRecordsFor(client, topic)
                                    && failure.links().includes(topic)
                                    && failure.mayComeFromReadersOf(topic))
                            .toList();
                    return waiting.isEmpty()
                            ? Stream.empty()
                            : Stream.of(Cause.unusual(
                                            client.lastSeen(),
                                            Silence.faultBefore(facts, client) + Words.of(client)
                                                    + " has never fetched from " + Words.listed(waiting.stream()) + ". "
                                                    + reasonOf(client))
                                    .inTopics(waiting));
                });
    }

    /** Returns true if a topic has records, and no other member of the client's group fetches them. */
    private boolean hasRecordsFor(ClientProfile client, String topic) {
        return facts.applicationLogs()
                        .anyMatch(log -> log.state().topic().equals(topic)
                                && !log.records().isEmpty())
                && account.positions().keySet().stream()
                        .filter(reader -> reader.partition().topic().equals(topic))
                        .noneMatch(reader -> !client.groupId().isEmpty()
                                && account.client(reader.clientId()).groupId().equals(client.groupId()));
    }

    private static String reasonOf(ClientProfile client) {
        if (client.hasSent(ApiKey.LIST_OFFSETS)) {
            return "It has asked for its offsets. It may be paused, or may have stopped polling";
        } else if (client.hasSent(ApiKey.OFFSET_FETCH)) {
            return "It may be paused, may have stopped polling, or may have no committed offset and auto.offset.reset=none";
        }
        return "It has no assignment yet: poll in a loop, since the first polls only join the group";
    }
}
