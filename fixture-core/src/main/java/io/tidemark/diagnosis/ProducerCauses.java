package io.tidemark.diagnosis;

import io.tidemark.account.When;
import io.tidemark.account.Write;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.state.PartitionState;
import io.tidemark.state.RecordText;
import io.tidemark.state.ReplicaRecord;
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
    private final Facts facts;

    ProducerCauses(Facts facts) {
        this.facts = facts;
    }

    /** Finds writes whose records cannot be read, and which no later write has made up for. */
    Stream<Cause> lostWrites() {
        WriteFates fates = new WriteFates(facts);
        return lastAttempts(facts.account.writes()).stream()
                .flatMap(write -> fates
                        .of(write)
                        .map(fate -> new Cause(fate.weight(), fate.when(), Words.of(write) + " " + fate.text()))
                        .stream());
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

    Stream<Cause> duplicates() {
        Map<Object, List<Copy>> copies = new LinkedHashMap<>();
        facts.applicationLogs()
                .forEach(log -> log.records().stream().filter(Facts::isValid).forEach(record -> copies.computeIfAbsent(
                                List.of(log.state().topic(), Facts.contentOf(record)), first -> new ArrayList<>())
                        .add(new Copy(log.partition(), record))));
        return copies.values().stream()
                .filter(same -> same.size() > 1)
                .limit(Diagnosis.MOST_EXAMINED)
                .map(this::duplicate);
    }

    /** A record with its place. */
    record Copy(TopicPartition partition, ReplicaRecord record) {
        @Override
        public String toString() {
            return partition + " offset " + record.offset();
        }
    }

    Cause duplicate(List<Copy> copies) {
        Copy last = copies.get(copies.size() - 1);
        When when = facts.writtenAt(last.partition(), last.record());
        String text = Words.of(last.record()) + " was written "
                + (copies.size() == 2 ? "twice" : copies.size() + " times") + ", to " + Words.listed(copies.stream());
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

    private static String resultOf(Write write) {
        return write.error() == null ? "no answer" : write.error().toString();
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
                                    .noneMatch(earlier ->
                                            !failed.when().isBefore(earlier.when()) && isRetry(earlier, later.get(0)));
                    return isOvertaken
                            ? Stream.of(Cause.harm(
                                    failed.when(),
                                    Words.of(later.get(0)) + " has overtaken " + Words.of(failed) + " in "
                                            + failed.partition() + ", which " + Words.client(failed.clientId())
                                            + " retried after " + resultOf(failed) + ". Set enable.idempotence=true"))
                            : Stream.empty();
                });
    }

    Stream<Cause> neverSent() {
        Set<List<String>> written = facts.account.writes().stream()
                .map(write -> List.of(write.clientId(), write.partition().topic()))
                .collect(Collectors.toSet());
        Map<String, Long> sizes =
                facts.partitions.stream().collect(Collectors.groupingBy(PartitionState::topic, Collectors.counting()));
        return facts.account.clients().values().stream()
                .filter(client -> ClientCauses.mayProduce(client)
                        && (facts.account.hasAllWrites() || !client.hasSent(ApiKey.PRODUCE)))
                .flatMap(
                        client -> client.topics().stream()
                                .filter(topic -> facts.account.errors().stream()
                                        .noneMatch(seen -> seen.clientId().equals(client.id())
                                                && !seen.isOvercome()
                                                && !seen.error().isRetriable()))
                                .filter(topic ->
                                        sizes.containsKey(topic) && !written.contains(List.of(client.id(), topic)))
                                .map(
                                        topic -> new Cause(
                                                client.hasSent(ApiKey.PRODUCE)
                                                        ? Cause.Weight.HINT
                                                        : Cause.Weight.UNUSUAL,
                                                client.lastSeen(),
                                                Words.client(client.id()) + " has looked up " + topic + " ("
                                                        + Words.count(sizes.getOrDefault(topic, 0L), "partition")
                                                        + "), but no record of it has arrived. It lacks a flush(), or send() has failed in the client: at the serializer, max.request.size,"
                                                        + " the number of the partition, or the address in advertised.listeners. Check the result of send()")));
    }

    Stream<Cause> spreadRecords() {
        Map<Object, Copy> firsts = new HashMap<>();
        Map<String, Cause> byTopic = new TreeMap<>();
        facts.applicationLogs().forEach(log -> log.records().forEach(record -> {
            Copy first = firsts.putIfAbsent(
                    List.of(log.state().topic(), Facts.contentOf(record).get(0)), new Copy(log.partition(), record));
            if (first != null && !first.partition().equals(log.partition())) {
                byTopic.computeIfAbsent(
                        log.state().topic(),
                        topic -> Cause.hint(
                                facts.writtenAt(log.partition(), record),
                                "Records "
                                        + (record.key() == null
                                                ? "without a key"
                                                : "of the key "
                                                        + Words.shown(String.valueOf(RecordText.exactKey(record))))
                                        + " are in " + first.partition() + " and in " + log.partition()
                                        + ", so they come in any order. Order needs the same key, partitioner and number of partitions"));
            }
        }));
        return byTopic.values().stream();
    }

    Stream<Cause> tombstones() {
        return facts.applicationLogs().flatMap(log -> log.records().stream()
                .filter(record -> record.value() == null)
                .limit(1)
                .map(record -> Cause.hint(
                        facts.writtenAt(log.partition(), record),
                        new Copy(log.partition(), record)
                                + " has no value. Many listeners fail on such a tombstone, or skip it")));
    }
}
