package io.tidemark.internal.explain.causes;

import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.ClientProfile;
import io.tidemark.internal.nodes.account.Delivery;
import io.tidemark.internal.nodes.account.Milestone;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.nodes.account.Write;
import io.tidemark.internal.support.names.FixtureClients;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds applications whose output the test has missed: it came too late, or it never came. */
final class OutputCauses {
    /** A test that fails later than this after its last record has waited. */
    private static final int WITHOUT_WAITING_MS = 1_500;

    private final Facts facts;
    private final Account account;
    private final Failure failure;
    private final List<Write> written;
    private final List<Delivery> delivered;

    OutputCauses(Facts facts, Failure failure) {
        this.facts = facts;
        this.account = facts.account;
        this.failure = failure;
        written = account.writes().stream()
                .filter(write -> write.isAcknowledged()
                        && failure.testStart.isBefore(write.when())
                        && facts.isOfApplication(write.partition().topic()))
                .toList();
        delivered = failure.deliveries().toList();
    }

    /** Finds the first records of a topic that reach their consumer only after the failure. */
    Stream<Cause> tooLate() {
        Set<String> read =
                delivered.stream().map(sent -> sent.partition().topic()).collect(Collectors.toSet());
        List<Write> waiting = written.stream()
                .filter(write -> write.when().msUntil(account.now()) < WITHOUT_WAITING_MS
                        && !read.contains(write.partition().topic())
                        && failure.links().includes(write.partition().topic())
                        && !failure.symptom.isAbout(write.partition().topic())
                        && !failure.symptom.names(write.partition().toString()))
                .limit(Diagnosis.MOST_EXAMINED)
                .toList();
        if (waiting.isEmpty() || !account.hasAllReads()) {
            return Stream.empty();
        }
        return failure
                .soon(later -> later.deliveries().stream()
                        .filter(sent ->
                                account.now().isBefore(sent.when()) && !FixtureClients.includes(sent.clientId()))
                        .flatMap(sent -> waiting.stream()
                                .filter(write ->
                                        write.partition().equals(sent.partition()) && sent.covers(write.baseOffset()))
                                .map(write -> Cause.harm(
                                                account.now(),
                                                Words.of(write) + " reached " + Words.of(later.client(sent.clientId()))
                                                        + " only "
                                                        + account.now().msUntil(sent.when())
                                                        + " ms after the test had failed. Make the test wait for the result,"
                                                        + " with whenProcessed, or for a record with eventually() or Awaitility")
                                        .in(write.partition().topic())))
                        .findFirst())
                .stream();
    }

    /** Finds a topic from which the test expects more than has come, although an application has got input. */
    Stream<Cause> neverCame() {
        if (!account.hasAllWrites() || delivered.isEmpty()) {
            return Stream.empty();
        }
        return facts.topics().stream()
                .filter(topic -> !TopicCauses.isForDeadLetters(topic))
                .limit(Diagnosis.MOST_EXAMINED)
                .flatMap(topic -> delivered.stream()
                        .filter(sent -> !sent.partition().topic().equals(topic)
                                && !FixtureClients.includes(sent.clientId())
                                && failure.links().includes(sent.partition().topic()))
                        .reduce((earlier, later) -> later)
                        .filter(input -> isShort(topic, input) && isAwaited(topic, input) && !isUnfinishedShare(input))
                        .map(input -> Cause.unusual(account.now(), sentence(topic, input))
                                .inTopics(List.of(input.partition().topic(), topic)))
                        .stream());
    }

    /** Finds a Streams application that came to this cluster with state which none of its changelogs had. */
    Stream<Cause> staleState() {
        Set<String> groups = new HashSet<>();
        return account.milestones(Milestone.Type.ASKED_TO_JOIN)
                .filter(join -> groups.add(join.owner())
                        && account.hasAllWrites()
                        && account.client(join.clientId()).beganWithState()
                        && delivered.stream().anyMatch(sent -> sent.groupId().equals(join.owner()))
                        && changelogsOf(join.owner()).allMatch(changelog -> wasEmptyAt(changelog, join.when())))
                .map(join -> Cause.unusual(
                                join.when(),
                                "The Streams application " + join.owner()
                                        + " began with state in its state.dir, although its changelogs were empty."
                                        + " That state may be from an earlier test or run. Give each test its own state.dir, or call cleanUp() before start()")
                        .ofClient(join.clientId()));
    }

    private Stream<PartitionState> changelogsOf(String groupId) {
        return facts.partitions.stream()
                .filter(state ->
                        state.topic().startsWith(groupId + "-") && state.topic().endsWith("-changelog"));
    }

    private boolean wasEmptyAt(PartitionState state, When moment) {
        return state.highWatermark().orElse(1) == 0
                || facts.writes(new TopicPartition(state.topic(), state.partition()))
                        .anyMatch(write -> write.covers(0) && moment.isBefore(write.when()));
    }

    /** {@link ShareCauses} says more about a record that a share group has not finished. */
    private boolean isUnfinishedShare(Delivery input) {
        return failure.shares.containsKey(input.groupId()) && !facts.isSettled(input.partition(), input.fromOffset());
    }

    private long countOf(String topic) {
        return written.stream()
                .filter(write -> write.partition().topic().equals(topic))
                .mapToLong(write -> write.batch().recordCount())
                .sum();
    }

    private boolean isShort(String topic, Delivery input) {
        long count = countOf(topic);
        return count == 0
                ? delivered.stream().noneMatch(sent -> sent.partition().topic().equals(topic))
                : isStreams(input)
                        && failure.symptom
                                .counts()
                                .filter(both -> both.actual() == count
                                        && both.expected() > count
                                        && both.expected()
                                                == countOf(input.partition().topic()))
                                .isPresent();
    }

    /** An application often has listeners for which a test sends nothing, so only the test's own interest counts. */
    private boolean isAwaited(String topic, Delivery input) {
        if (!failure.symptom.topic().isEmpty()) {
            return failure.symptom.isAbout(topic);
        }
        return failure.symptom.names(topic)
                || account.positions().keySet().stream()
                        .filter(reader -> reader.partition().topic().equals(topic)
                                && !reader.clientId().equals(input.clientId()))
                        .map(reader -> account.client(reader.clientId()))
                        .anyMatch(reader -> failure.testStart.isBefore(reader.lastSeen())
                                && !Facts.isOfStreams(reader.id())
                                && failure.isOfTest(reader));
    }

    private static boolean isStreams(Delivery input) {
        return Facts.isOfStreams(input.clientId());
    }

    private String sentence(String topic, Delivery input) {
        ClientProfile application = account.client(input.clientId());
        List<ReplicaRecord> records = delivered.stream()
                .filter(sent -> sent.groupId().equals(input.groupId())
                        && sent.partition().topic().equals(input.partition().topic()))
                .flatMap(sent -> facts.valid(sent.partition(), sent.fromOffset(), sent.endOffset()).stream())
                .distinct()
                .toList();
        long count = countOf(topic);
        return Silence.faultBefore(facts, application)
                + (isStreams(input) ? "The Streams application " + input.groupId() : Words.of(application))
                + " was sent "
                + Words.of(withoutDeadLetters(records)) + " from "
                + input.partition().topic() + ", but "
                + (count == 0 ? "there is no output in " + topic : topic + " has only " + Words.count(count, "record"))
                + ". " + (isStreams(input) ? ofStreams(input, records, count) : ofListener(input, topic));
    }

    /** Leaves out the input that has a dead letter, unless all of it has. {@link TopicCauses} tells what has become of that. */
    private List<ReplicaRecord> withoutDeadLetters(List<ReplicaRecord> input) {
        Set<Object> setAside = facts.logs.values().stream()
                .filter(log -> TopicCauses.isForDeadLetters(log.state().topic()))
                .flatMap(log -> log.records().stream())
                .map(Facts::contentOf)
                .collect(Collectors.toSet());
        List<ReplicaRecord> rest = input.stream()
                .filter(record -> !setAside.contains(Facts.contentOf(record)))
                .toList();
        return rest.isEmpty() ? input : rest;
    }

    private String ofListener(Delivery input, String awaited) {
        List<String> others = written.stream()
                .filter(write -> input.when().isBefore(write.when()) && !FixtureClients.includes(write.clientId()))
                .map(write -> write.partition().topic())
                .filter(topic -> !topic.equals(awaited)
                        && !TopicCauses.isForDeadLetters(topic)
                        && !topic.equals(input.partition().topic()))
                .toList();
        if (!others.isEmpty()) {
            return "After that, records were written only to " + Words.listed(others.stream());
        }
        if (!failure.connected.contains(input.clientId())) {
            return Silence.NO_CONNECTION;
        }
        if (facts.isCommittedPast(input, input.endOffset() - 1)) {
            return "It has committed that input. Possible causes are a condition that filters it, an exception that is caught, a send() whose"
                    + " result nobody checks, or another thread that is still busy with it";
        }
        return hasGoneOn(input)
                ? "It may still be busy. Other possible causes are a filter, an exception that is caught, or a send() whose result nobody checks"
                : "It has neither committed that input nor asked for more. It may be paused or busy, its deserializer may fail, or it may have stopped polling";
    }

    /** A paused consumer keeps the response to its last fetch, and passes none of its records to the application. */
    private boolean hasGoneOn(Delivery input) {
        return facts.isSettled(input.partition(), input.fromOffset())
                || account.positions().getOrDefault(new Account.Reader(input.clientId(), input.partition()), 0L)
                        > input.fromOffset()
                || facts.isCommittedPast(input, input.fromOffset());
    }

    private String ofStreams(Delivery input, List<ReplicaRecord> records, long count) {
        List<String> stores =
                changelogsOf(input.groupId()).map(PartitionState::topic).toList();
        // A store that has logged an update for each input has neither dropped nor held back any.
        boolean lacksUpdates = stores.stream()
                .distinct()
                .anyMatch(store -> facts.logs.values().stream()
                                .filter(log -> log.state().topic().equals(store))
                                .mapToLong(log -> log.records().size())
                                .sum()
                        < records.size());
        boolean hasCommitted = account.commits().stream()
                .anyMatch(commit ->
                        commit.groupId().equals(input.groupId()) && input.when().isBefore(commit.when()));
        boolean hasSeveralInputs = account.positions().keySet().stream()
                        .filter(reader -> reader.clientId().equals(input.clientId()))
                        .map(reader -> reader.partition().topic())
                        .filter(facts::isOfApplication)
                        .distinct()
                        .count()
                > 1;
        if (!hasCommitted && !failure.connected.contains(input.clientId())) {
            return "It has not committed, and has no connection. If a stream thread has died, its log has the exception, often that of a serde";
        } else if (stores.stream().anyMatch(store -> store.contains("SUPPRESS"))) {
            return "It uses suppress(), which holds a result back until its window closes. Only a record with a later timestamp"
                    + " closes a window, so send one";
        } else if (lacksUpdates && records.stream().anyMatch(record -> record.key() == null)) {
            return "The input has records without a key, which aggregations and joins drop";
        } else if (hasSeveralInputs) {
            return "If it joins its inputs: both records need the same key, in the same bytes and in partitions with the same"
                    + " number. They must also be within the window, or the record of the table must come first";
        } else if (lacksUpdates && (!hasCommitted || count > 0)) {
            return "A state store has logged fewer updates than there were inputs. Its cache may hold them: it passes on only the last update of a key, at the next commit, by default after 30 s."
                    + " Set statestore.cache.max.bytes=0, or lower commit.interval.ms";
        }
        return "Its topology may drop these records, write them elsewhere, or wait for a window to close";
    }
}
