package io.tidemark.internal.explain.causes;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.content.records.ReplicaRecords;
import io.tidemark.internal.nodes.account.ClientProfile;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.nodes.account.Write;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TimelineEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds records that were not written, were written twice, or in another order. */
final class ProducerCauses {
    private static final String ANY_ORDER =
            ", so they come in any order. Order needs the same key, partitioner and number of partitions";

    private final Facts facts;

    ProducerCauses(Facts facts) {
        this.facts = facts;
    }

    /** Finds writes whose records cannot be read, and which no later write has made up for. */
    Stream<Cause> lostWrites() {
        WriteFates fates = new WriteFates(facts);
        return lastAttempts(facts.account.writes()).stream()
                // Frameworks purge and compact their own topics, and their writes are always under way.
                .filter(write -> facts.isOfApplication(write.partition().topic())
                        || (write.error() != null && write.error() != ErrorCode.NONE))
                .flatMap(write -> fates.of(write).map(fate -> withRecords(write, fate)).stream());
    }

    /** Finds the acknowledged writes that were truncated during this test. */
    Stream<Cause> truncatedWrites(Failure failure) {
        WriteFates fates = new WriteFates(facts);
        return facts.account.writes().stream()
                .filter(write -> facts.isOfApplication(write.partition().topic()))
                .flatMap(write -> fates
                        .truncationOf(write)
                        .filter(fate -> failure.testStart.isBefore(write.when()) || isNextElectionInTest(write))
                        .map(fate -> withRecords(write, fate))
                        .stream());
    }

    private boolean isNextElectionInTest(Write write) {
        return facts.events(TimelineEvent.Kind.LEADER)
                .filter(event -> event.subject().equals(write.partition().toString())
                        && event.timestampMs() > write.when().timeMs())
                .limit(1)
                .anyMatch(event -> !facts.isEarlier(event));
    }

    private static Cause withRecords(Write write, Cause fate) {
        return new Cause(fate.weight(), fate.when(), Words.of(write) + " " + fate.text())
                .at(write.partition().topic(), write.records());
    }

    /** Leaves out the writes whose records were all sent again later. An equal record does not make up for one that acks=1 lost. */
    static List<Write> lastAttempts(List<Write> writes) {
        Set<Object> sentLater = new HashSet<>();
        Deque<Write> last = new ArrayDeque<>();
        for (int i = writes.size() - 1; i >= 0; i--) {
            Write write = writes.get(i);
            if (sentLater.addAll(contentsOf(write)) || (write.isAcknowledged() && write.acks() == 1)) {
                last.addFirst(write);
            }
        }
        return List.copyOf(last);
    }

    private static List<?> contentsOf(Write write) {
        String topic = write.partition().topic();
        List<ReplicaRecord> records = write.records();
        return records.isEmpty()
                ? List.of(List.of(
                        topic,
                        write.head().slice().skipBytes(RecordBatch.HEADER_BYTES).nioBuffer()))
                : records.stream()
                        .map(record -> List.of(topic, Facts.contentOf(record)))
                        .toList();
    }

    /** Equal records from sends of their own are ordinary, unless the failure names them or has counted them. */
    Stream<Cause> duplicates(Symptom symptom) {
        Map<Object, List<Copy>> copies = new LinkedHashMap<>();
        facts.applicationLogs()
                .forEach(log -> log.records().stream()
                        .filter(Facts::isValid)
                        .forEach(record -> copies.computeIfAbsent(
                                        List.of(log.state().topic(), Facts.contentOf(record)),
                                        first -> new ArrayList<>())
                                .add(new Copy(log.partition(), record))));
        return copies.values().stream()
                .filter(same -> same.size() > 1)
                .limit(Diagnosis.MOST_EXAMINED)
                .flatMap(same -> Stream.of(duplicate(same)
                                .at(
                                        same.getFirst().partition().topic(),
                                        List.of(same.getFirst().record())))
                        .filter(cause -> cause.weight() != Cause.Weight.HINT
                                || symptom.names(valueOf(same.getFirst().record()))
                                || symptom.counts()
                                        .filter(both -> both.actual() - both.expected() >= same.size() - 1
                                                && both.actual()
                                                        <= copies.values().stream()
                                                                .mapToInt(List::size)
                                                                .sum())
                                        .isPresent()));
    }

    private static String valueOf(ReplicaRecord record) {
        return String.valueOf(ReplicaRecords.exactValue(record));
    }

    /** A record with its place. */
    record Copy(TopicPartition partition, ReplicaRecord record) {
        @Override
        public String toString() {
            return partition + " offset " + record.offset();
        }
    }

    private Cause duplicate(List<Copy> copies) {
        return duplicate(copies, copies.size());
    }

    /** @param copies at least the first {@link Diagnosis#MOST_EXAMINED} of all copies, and the last */
    Cause duplicate(List<Copy> copies, long count) {
        Copy last = copies.getLast();
        When when = facts.writtenAt(last.partition(), last.record());
        String text = Words.of(last.record()) + " was written " + (count == 2 ? "twice" : count + " times") + ", to "
                + Words.listed(copies, count);
        List<Write> acknowledged = copies.stream()
                .limit(Diagnosis.MOST_EXAMINED)
                .flatMap(copy -> facts.writeOf(copy.partition(), copy.record()).stream())
                .toList();
        if (acknowledged.size() == Math.min(copies.size(), Diagnosis.MOST_EXAMINED)) {
            return Cause.hint(
                    when,
                    text + ". Each came from its own send() of "
                            + Words.listed(acknowledged.stream().map(write -> Words.client(write.clientId())))
                            + ". Idempotence covers only the retries inside one producer");
        }
        for (Write write : acknowledged) {
            Optional<Write> failed = facts.writes(write.partition())
                    .filter(earlier -> !earlier.isAcknowledged()
                            && earlier.when().isBefore(write.when())
                            && (isRetry(earlier, write)
                                    || !Collections.disjoint(contentsOf(earlier), contentsOf(write))))
                    .findFirst();
            if (failed.isPresent()) {
                return Cause.harm(
                        when,
                        text + ": " + Words.client(failed.get().clientId()) + " got " + resultOf(failed.get())
                                + " for the first, and "
                                + (isRetry(failed.get(), write)
                                        ? "retried without idempotence. Set enable.idempotence=true"
                                        : "its application sent it again. A failed send may have been written: leave retries to the producer, or use a transaction"));
            }
        }
        return Cause.hint(when, text);
    }

    private static boolean isRetry(Write first, Write second) {
        return !second.batch().hasProducerId()
                && first.batch().crc() == second.batch().crc()
                && first.clientId().equals(second.clientId());
    }

    private String resultOf(Write write) {
        return write.error() == null ? "no answer" : Words.of(write.error(), facts.isInjected(write));
    }

    Stream<Cause> overtakenRetries() {
        return facts.account.writes().stream()
                .filter(write -> write.acks() != 0
                        && !write.isAcknowledged()
                        && !write.batch().hasProducerId())
                .limit(Diagnosis.MOST_EXAMINED)
                .flatMap(failed -> {
                    List<Write> later = facts.writes(failed.partition())
                            .filter(write -> write.isAcknowledged()
                                    && write.clientId().equals(failed.clientId())
                                    && failed.when().isBefore(write.when()))
                            .toList();
                    boolean isOvertaken = later.stream().skip(1).anyMatch(write -> isRetry(failed, write))
                            && facts.writes(failed.partition())
                                    .noneMatch(earlier -> !failed.when().isBefore(earlier.when())
                                            && isRetry(earlier, later.getFirst()));
                    return isOvertaken
                            ? Stream.of(Cause.harm(
                                            failed.when(),
                                            Words.of(later.getFirst()) + " has overtaken " + Words.of(failed) + " in "
                                                    + failed.partition() + ", which " + Words.client(failed.clientId())
                                                    + " retried after " + resultOf(failed)
                                                    + ". Set enable.idempotence=true")
                                    .at(failed.partition().topic(), failed.records()))
                            : Stream.empty();
                });
    }

    /** Finds sends that a producer in this JVM has counted as failed, although no broker has refused any of its writes. */
    Stream<Cause> failedInClient(Failure failure) {
        return facts.clients()
                .filter(client -> client.hasSent(ApiKey.PRODUCE)
                        && facts.account.hasAllWrites()
                        && (failure.connected.contains(client.id())
                                || !Silence.faultBefore(facts, client).isEmpty())
                        && facts.account.writes().stream()
                                .filter(write -> write.clientId().equals(client.id()))
                                .allMatch(write -> write.isAcknowledged()
                                        && write.transactionalId().isEmpty()
                                        && failure.testStart.isBefore(write.when())))
                .flatMap(client -> Stream.of(failure.failedSends.getOrDefault(client.id(), 0L))
                        .filter(count -> count > 0)
                        .map(count -> Cause.unusual(
                                        client.lastSeen(),
                                        Silence.faultBefore(facts, client) + Words.client(client.id()) + " has counted "
                                                + Words.count(count, "failed send")
                                                + " that no broker has seen. A record may have exceeded max.request.size or delivery.timeout.ms."
                                                + " Only the result of send() has the exception")
                                .ofClient(client.id())));
    }

    /**
     * Finds producers that have been silent since a fault, although they have something to send. An idle producer is silent too, so
     * it must hold records. A send that waits for metadata holds none, and shows only in the failure.
     */
    Stream<Cause> cutOff(Failure failure) {
        boolean hasTimedOut = failure.symptom.isOfProducer()
                && failure.symptom.kind() == Symptom.Kind.LACK
                && facts.clients().noneMatch(client -> failure.holding.contains(client.id()));
        return facts.clients()
                .filter(client -> ClientCauses.mayProduce(client)
                        && (client.hasSent(ApiKey.PRODUCE) || client.topics().isEmpty())
                        && (failure.holding.contains(client.id())
                                || (hasTimedOut && failure.failedSends.getOrDefault(client.id(), 0L) == 0)))
                .flatMap(client -> Stream.of(Silence.faultBefore(facts, client))
                        .filter(fault -> !fault.isEmpty())
                        .map(fault -> Cause.unusual(
                                        facts.account.now(),
                                        fault
                                                + (hasTimedOut
                                                        ? "The call of a producer has timed out"
                                                        : "It holds records that no broker has acknowledged"))
                                .ofClient(client.id())));
    }

    Stream<Cause> neverSent(Failure failure) {
        Set<String> written = facts.account.writes().stream()
                .filter(write -> failure.testStart.isBefore(write.when()))
                .map(write -> write.partition().topic())
                .collect(Collectors.toSet());

        Map<String, Long> sizes =
                facts.partitions.stream().collect(Collectors.groupingBy(PartitionState::topic, Collectors.counting()));
        // A producer that has written works, and the producers of frameworks look topics up ahead.
        return facts.clients()
                .filter(client -> ClientCauses.mayProduce(client)
                        && !client.hasSent(ApiKey.PRODUCE)
                        && !Facts.isOfStreams(client.id()))
                .flatMap(client -> client.topics().stream()
                        .filter(topic -> facts.account.errors().stream()
                                .noneMatch(seen -> seen.clientId().equals(client.id())
                                        && !seen.isOvercome()
                                        && !seen.error().isRetriable()))
                        .filter(topic ->
                                sizes.containsKey(topic) && facts.isOfApplication(topic) && !written.contains(topic))
                        .map(topic -> withoutRecords(client, topic, sizes.getOrDefault(topic, 0L))));
    }

    /** A client that has only asked for metadata may be no producer, or may not want to send anything. */
    private Cause withoutRecords(ClientProfile client, String topic, long partitions) {
        boolean isProducer = client.hasSent(ApiKey.INIT_PRODUCER_ID);
        return new Cause(
                        isProducer ? Cause.Weight.UNUSUAL : Cause.Weight.HINT,
                        client.lastSeen(),
                        Silence.faultBefore(facts, client) + Words.client(client.id()) + " has looked up " + topic
                                + " ("
                                + Words.count(partitions, "partition") + "), but no record of it has arrived. "
                                + (isProducer
                                        ? "Perhaps it lacks a flush(), or send() has failed"
                                        : "If it is a producer, send() may have failed")
                                + " in the client: at the serializer, max.request.size,"
                                + " the number of the partition, or the address in advertised.listeners. Check the result of send()")
                .in(topic)
                .ofClient(client.id());
    }

    /** Finds a failure that lists the same records in two orders, or takes one for another, while they are in several partitions. */
    Stream<Cause> spreadRecords(Symptom symptom) {
        Map<String, List<Copy>> named = new TreeMap<>();
        facts.applicationLogs()
                .forEach(log -> log.records().stream()
                        .limit(Diagnosis.MOST_EXAMINED)
                        .filter(record -> record.value() != null && symptom.names(valueOf(record)))
                        .forEach(record -> named.computeIfAbsent(log.state().topic(), first -> new ArrayList<>())
                                .add(new Copy(log.partition(), record))));
        return named.values().stream()
                .filter(copies -> symptom.counts().isEmpty()
                        && !SymptomText.allowsAnyOrder(symptom.message())
                        && (SymptomText.demandsOrder(symptom.message())
                                || copies.stream()
                                                .map(copy -> symptom.timesNamed(valueOf(copy.record())))
                                                .distinct()
                                                .count()
                                        == 1))
                .flatMap(copies -> copies.stream()
                        .filter(other ->
                                !other.partition().equals(copies.getFirst().partition()))
                        .limit(1)
                        .map(other -> Cause.unusual(
                                        facts.writtenAt(other.partition(), other.record()),
                                        "Kafka keeps the order of records only within a partition, and these are in several partitions: "
                                                + Words.of(copies.getFirst().record()) + " in "
                                                + copies.getFirst().partition() + " and "
                                                + Words.of(other.record()) + " in " + other.partition()
                                                + ANY_ORDER)
                                .at(other.partition().topic(), List.of(other.record()))));
    }

    Stream<Cause> splitKeys() {
        Map<Object, TopicPartition> firsts = new HashMap<>();
        return facts.applicationLogs()
                .flatMap(log -> log.records().stream()
                        .filter(record -> record.key() != null)
                        .flatMap(record -> Stream.ofNullable(firsts.putIfAbsent(
                                        List.of(
                                                log.state().topic(),
                                                Facts.contentOf(record).getFirst()),
                                        log.partition()))
                                .filter(first -> !first.equals(log.partition()))
                                .map(first -> Cause.hint(
                                                facts.writtenAt(log.partition(), record),
                                                "Records of the key "
                                                        + Words.shown(String.valueOf(ReplicaRecords.exactKey(record)))
                                                        + " are in " + first + " and in " + log.partition() + ANY_ORDER)
                                        .in(log.state().topic())))
                        .limit(1));
    }

    /** Finds a tombstone that has reached a consumer, if the failure is about a null. */
    Stream<Cause> tombstones(Failure failure) {
        if (!failure.symptom.names("null") && !SymptomText.isNullPointer(failure.symptom.message())) {
            return Stream.empty();
        }
        return failure.deliveries()
                .flatMap(sent -> facts.valid(sent.partition(), sent.fromOffset(), sent.endOffset()).stream()
                        .filter(record -> record.value() == null)
                        .map(record -> Cause.hint(
                                        sent.when(),
                                        new Copy(sent.partition(), record)
                                                + " has no value. Many listeners fail on such a tombstone, or skip it")
                                .in(sent.partition().topic())))
                .limit(1);
    }
}
