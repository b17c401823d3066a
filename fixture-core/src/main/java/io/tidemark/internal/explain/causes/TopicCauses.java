package io.tidemark.internal.explain.causes;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.ClientProfile;
import io.tidemark.internal.support.names.FixtureClients;
import io.tidemark.internal.support.names.KnownNames;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TransactionOutcome;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds producers and consumers that do not meet in the same topic. */
final class TopicCauses {
    private static final Pattern DEAD_LETTERS = Pattern.compile("(?i)(.*[._-])?(dlt|dlq|dead[._-]?letters?)([._-].*)?");
    private static final Pattern RETRIES = Pattern.compile("(?i)(.*[._-])?retr(y|ies)([._-].*|\\d+)?");

    /** Spring marks a record in a retry topic with this header, whatever the name of the topic is. */
    private static final String ATTEMPTS = "retry_topic-attempts";

    private final Facts facts;
    private final Account account;
    private final Set<String> fetched;
    private final Set<String> filled;

    private final Failure failure;

    TopicCauses(Facts facts, Failure failure) {
        this.failure = failure;
        this.facts = facts;
        this.account = facts.account;
        // A member of a share group may not have fetched yet.
        Stream<String> shared = facts.clients()
                .filter(client -> client.hasSent(ApiKey.SHARE_GROUP_HEARTBEAT))
                .flatMap(client -> client.topics().stream());
        fetched = Stream.concat(
                        shared,
                        account.positions().keySet().stream()
                                .map(reader -> reader.partition().topic()))
                .collect(Collectors.toSet());
        filled = facts.partitions.stream()
                .filter(state -> state.logEndOffset(state.leader().orElse(-1)).orElse(1) > 0)
                .map(PartitionState::topic)
                .collect(Collectors.toSet());
    }

    Stream<Cause> unknown() {
        List<String> topics = facts.topics();
        return account.errors().stream()
                .filter(seen -> seen.api() == ApiKey.METADATA
                        && seen.error() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                        && !seen.isOvercome()
                        && facts.isOfApplication(seen.subject())
                        && !topics.contains(seen.subject())
                        && !ClientCauses.isAdmin(account.client(seen.clientId())))
                .map(seen -> {
                    String text = Words.client(seen.clientId()) + " asks for the topic [" + seen.subject()
                            + "], which does not exist and was not created automatically. "
                            + new KnownNames("topics", topics).insteadOf(seen.subject());
                    Cause cause = account.client(seen.clientId()).hasSent(ApiKey.FETCH)
                            ? Cause.unusual(seen.when(), text)
                            : Cause.harm(seen.when(), text);
                    return cause.in(seen.subject()).ofClient(seen.clientId());
                });
    }

    private List<String> unread() {
        return account.writes().stream()
                .filter(write -> account.hasAllReads() && write.isAcknowledged())
                .map(write -> write.partition().topic())
                .filter(topic -> facts.isOfApplication(topic) && !fetched.contains(topic))
                .distinct()
                .filter(failure.links()::includes)
                .toList();
    }

    /** Finds an empty topic that a consumer reads, or whose name resembles that of one with records. */
    Stream<Cause> empty() {
        List<String> unread = unread();
        return facts.topics().stream()
                .filter(topic ->
                        !filled.contains(topic) && !DEAD_LETTERS.matcher(topic).matches())
                .flatMap(topic -> {
                    String similar = KnownNames.nearest(unread, topic);
                    if (similar != null) {
                        String text = "The topic [" + topic + "] is empty, and nobody reads the records in [" + similar
                                + "]. Check both names: a misspelled topic is created automatically";
                        return fetched.contains(topic) || failure.symptom.isAbout(topic)
                                ? Stream.of(Cause.unusual(account.now(), text).inTopics(List.of(topic, similar)))
                                : Stream.empty();
                    }
                    return account.positions().keySet().stream()
                            .filter(reader -> reader.partition().topic().equals(topic))
                            .limit(1)
                            .map(reader -> account.client(reader.clientId()))
                            // An application often has idle listeners, so only the test's own consumer counts.
                            .filter(client -> failure.deliveries().findAny().isEmpty()
                                    && failure.symptom.topic().isEmpty()
                                    && (failure.symptom.names(topic) || failure.isOfTest(client)))
                            .map(client -> Cause.hint(
                                    client.lastSeen(),
                                    Words.of(client) + " reads " + topic + ", which has never had a record"
                                            + (unread.isEmpty()
                                                    ? ". Check that the producer runs, and its bootstrap.servers"
                                                    : ". Nobody reads those in " + Words.listed(unread.stream()))));
                });
    }

    Stream<Cause> unnoticed() {
        List<String> unread = unread();
        return facts.clients()
                .filter(ClientProfile::hasPattern)
                .flatMap(client -> facts.events(TimelineEvent.Kind.TOPIC)
                        .filter(event -> unread.contains(event.subject())
                                && event.timestampMs()
                                        >= client.last(ApiKey.METADATA)
                                                .orElse(account.now())
                                                .timeMs())
                        .map(event -> Cause.unusual(
                                client.lastSeen(),
                                Words.of(client)
                                        + " seems to subscribe to a pattern, and has not asked for metadata since "
                                        + event.subject()
                                        + " was created. Create the topic first, or lower metadata.max.age.ms")));
    }

    /** Finds input that waits for an application which has not begun to consume, and whose framework has said why. */
    Stream<Cause> neverStarted(LoggedCauses logged) {
        List<String> waiting = unread().stream()
                .filter(topic -> !failure.symptom.topic().equals(topic))
                .toList();
        boolean hasConsumer = facts.clients()
                .anyMatch(client -> !FixtureClients.includes(client.id())
                        && (!client.groupId().isEmpty() || client.hasSent(ApiKey.FETCH)));
        return waiting.isEmpty() || hasConsumer || failure.symptom.isOfProducer()
                ? Stream.empty()
                : logged.warningsWithoutAnAttemptToConnect()
                        .map(warning -> Cause.harm(
                                account.now(),
                                "No consumer has asked for the records in " + Words.listed(waiting.stream())
                                        + ", and the application has warned: " + warning));
    }

    /**
     * Finds input that nobody reads. For an assertion on a topic, that input must have the missing record, or be
     * {@linkplain #unreadInputOfTest from the test}. Another failure must lack no more than the input has,
     * and must name no topic, because the test has then read that topic without a consumer.
     */
    Stream<Cause> withoutConsumer() {
        boolean isOfTopic = !failure.symptom.topic().isEmpty();
        boolean hasListeners = fetched.stream().anyMatch(facts::isOfApplication);
        List<String> ofTest = unreadInputOfTest();
        List<String> unread = unread().stream()
                .filter(topic -> isOfTopic
                        ? failure.links().carriesRecord(topic) || ofTest.contains(topic)
                        : !hasListeners || isAllThatLacks(topic))
                .toList();
        if (unread.isEmpty()
                || failure.symptom.isOfProducer()
                || (!isOfTopic && !mayLack(unread))
                || hasSourceConnector()) {
            return Stream.empty();
        }
        return Stream.of(new Cause(
                        hasListeners && !ofTest.isEmpty() ? Cause.Weight.UNUSUAL : Cause.Weight.HINT,
                        account.now(),
                        "No consumer has asked for the records in " + Words.listed(unread.stream())
                                + ". If one should, perhaps it was not started, has other bootstrap.servers, or was polled too briefly: poll in a loop")
                .inTopics(unread));
    }

    /** Returns the topics that the test has written with a producer of the fixture and that nobody reads, if the checked one is empty. */
    List<String> unreadInputOfTest() {
        String checked = failure.symptom.topic();
        if (checked.isEmpty() || filled.contains(checked) || hasSourceConnector()) {
            return List.of();
        }
        Set<String> input = account.writes().stream()
                .filter(write -> FixtureClients.includes(write.clientId()) && failure.testStart.isBefore(write.when()))
                .map(write -> write.partition().topic())
                .collect(Collectors.toSet());
        return unread().stream().filter(input::contains).toList();
    }

    private boolean hasSourceConnector() {
        return facts.clients().anyMatch(client -> client.id().startsWith("connector-producer-"));
    }

    private boolean mayLack(List<String> unread) {
        long records = account.writes().stream()
                .filter(write -> unread.contains(write.partition().topic()))
                .mapToLong(write -> write.batch().recordCount())
                .sum();
        return facts.topics().stream().noneMatch(failure.symptom::names)
                && facts.partitions.stream().map(PartitionState::name).noneMatch(failure.symptom::names)
                && failure.symptom
                        .counts()
                        .filter(both -> both.actual() > 0 && both.expected() - both.actual() > records)
                        .isEmpty();
    }

    /** Beside a listener, an unread topic is often its output. It counts only if no other topic has as many records as the test lacks. */
    private boolean isAllThatLacks(String topic) {
        Map<String, Long> sizes = account.writes().stream()
                .filter(write -> write.isAcknowledged()
                        && failure.testStart.isBefore(write.when())
                        && !isForDeadLetters(write.partition().topic()))
                .collect(Collectors.groupingBy(
                        write -> write.partition().topic(),
                        Collectors.summingLong(write -> write.batch().recordCount())));
        long size = sizes.getOrDefault(topic, 0L);
        return Collections.frequency(sizes.values(), size) == 1
                && failure.symptom
                        .counts()
                        .filter(both -> both.actual() == 0 && both.expected() == size)
                        .isPresent();
    }

    static boolean isForDeadLetters(String topic) {
        return DEAD_LETTERS.matcher(topic).matches();
    }

    /** Finds the last record of a retry topic, if no consumer has finished it. */
    Stream<Cause> retries(Progress progress) {
        return facts.applicationLogs()
                .filter(log -> !isForDeadLetters(log.state().topic())
                        && failure.mayComeFromReadersOf(log.state().topic()))
                .flatMap(log -> lastLetterIn(log)
                        .filter(last -> waitsForRetry(log, last))
                        .map(last -> new Cause(
                                        progress.hasPassedSourceOf(last) ? Cause.Weight.PASSED : Cause.Weight.HARM,
                                        facts.writtenAt(log.partition(), last),
                                        Words.of(last) + " waits in the retry topic "
                                                + log.state().topic() + ", at offset " + last.offset() + " of "
                                                + log.partition()
                                                + DeadLetterReason.in(last.headers())
                                                        .map(reason -> ", after " + reason.replaceFirst("\\.$", ""))
                                                        .orElse("")
                                                + (fetched.contains(log.state().topic())
                                                        ? ". If that failure is expected, shorten the back-off, or wait longer"
                                                        : ". Nobody reads that topic"))
                                .at(sourceOf(last, log).orElse(log.state().topic()), List.of(last)))
                        .stream());
    }

    /**
     * Spring's consumer may fetch beyond a record before it pauses for the back-off, so only its commit counts. Without Spring's header,
     * the name of the topic must show its purpose, and the record must be a copy.
     */
    private boolean waitsForRetry(LeaderLog log, ReplicaRecord record) {
        boolean isRetry =
                record.headers().stream().anyMatch(header -> header.name().equals(ATTEMPTS))
                        || (RETRIES.matcher(log.state().topic()).matches()
                                && sourceOf(record, log).isPresent()
                                && account.positions().entrySet().stream()
                                        .noneMatch(position ->
                                                position.getKey().partition().equals(log.partition())
                                                        && position.getValue() > record.offset()
                                                        && account.client(position.getKey()
                                                                        .clientId())
                                                                .hasFetchedAgain()));
        return isRetry
                && !facts.isSettled(log.partition(), record.offset())
                && account.commits().stream()
                        .noneMatch(commit ->
                                commit.partition().equals(log.partition()) && commit.offset() > record.offset());
    }

    /** An aborted record was not set aside, and one that no client has written here comes from saved data. */
    private Optional<ReplicaRecord> lastLetterIn(LeaderLog log) {
        return log.records().stream()
                .filter(record -> record.transactionOutcome() != TransactionOutcome.ABORTED)
                .reduce((earlier, later) -> later)
                .filter(last -> !account.hasAllWrites()
                        || facts.writes(log.partition()).findAny().isPresent());
    }

    Stream<Cause> deadLetters(Progress progress) {
        return facts.applicationLogs()
                .filter(log -> isForDeadLetters(log.state().topic())
                        && lastLetterIn(log).isPresent())
                .map(log -> {
                    ReplicaRecord last = lastLetterIn(log).orElseThrow();
                    Cause cause = new Cause(
                            progress.hasPassedSourceOf(last) ? Cause.Weight.PASSED : Cause.Weight.HARM,
                            facts.writtenAt(log.partition(), last),
                            Words.of(last) + " was set aside in the dead letter topic "
                                    + log.state().topic()
                                    + DeadLetterReason.in(last.headers())
                                            .map(reason -> ": " + reason)
                                            .orElse("")
                                    + fetched.stream()
                                            .filter(other -> isForDeadLetters(other)
                                                    && !filled.contains(other)
                                                    && !fetched.contains(
                                                            log.state().topic()))
                                            .map(other -> ". Nobody reads that topic, but a consumer waits on " + other
                                                    + ": check the suffix")
                                            .findFirst()
                                            .orElse(""));
                    return sourceOf(last, log)
                            .map(source -> cause.at(source, List.of(last)))
                            .orElse(cause);
                });
    }

    /** Returns the other topic that has the original of a dead letter or a retry, a linked one if there are several. */
    private Optional<String> sourceOf(ReplicaRecord letter, LeaderLog own) {
        return facts.applicationLogs()
                .filter(log -> !isForDeadLetters(log.state().topic())
                        && !log.state().topic().equals(own.state().topic())
                        && log.records().stream()
                                .anyMatch(record -> Facts.contentOf(record).equals(Facts.contentOf(letter))))
                .map(log -> log.state().topic())
                .max(Comparator.comparing(failure.links()::includes));
    }
}
