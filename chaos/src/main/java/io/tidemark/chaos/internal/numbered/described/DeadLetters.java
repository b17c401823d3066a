package io.tidemark.chaos.internal.numbered.described;

import io.tidemark.Cluster;
import io.tidemark.chaos.internal.engine.content.DeadLetterForms;
import io.tidemark.chaos.internal.engine.traffic.TopicTraffic;
import io.tidemark.chaos.internal.numbered.described.Observation.Content;
import io.tidemark.internal.explain.causes.DeadLetterReason;
import io.tidemark.state.ReplicaRecord;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Finds the input records that the application has set aside in a topic that the test has not named. That is a topic with
 * one of the usual names, or one that it writes only after a fault and never reads. A retry or audit topic is neither.
 */
public final class DeadLetters implements AutoCloseable {
    private final Cluster cluster;
    private final TopicTraffic traffic;
    private final Collection<String> named;

    private final Input input;
    private final Map<String, TopicReader> readers = new TreeMap<>();
    /** The numbers of the inputs of which each topic has a copy or an envelope. */
    private final Map<String, Set<Long>> carried = new HashMap<>();

    private final Set<String> withOthers = new HashSet<>();
    private Predicate<String> isUsual = topic -> true;

    /** The input of the run. */
    public interface Input {
        /** Returns false for a dead letter from before the run. */
        boolean isOfRun(ConsumerRecord<byte[], byte[]> letter);

        /** Returns the number of an input that the test finds in a dead letter as it would in an output. */
        Optional<Long> namedIn(ConsumerRecord<byte[], byte[]> letter);

        /** Returns the first record of each number. */
        Map<Long, ProducerRecord<byte[], byte[]>> records();

        List<ProducerRecord<byte[], byte[]>> recordsOf(long number);
    }

    /** @param named the topics that the test has named */
    public DeadLetters(Cluster cluster, TopicTraffic traffic, Collection<String> named, Input input) {
        this.cluster = cluster;
        this.traffic = traffic;
        this.named = named;
        this.input = input;
    }

    /** Says that the topics written so far belong to the work without faults. */
    public void beginFaults() {
        isUsual = traffic.written()::containsKey;
    }

    /** Returns the topic of each number that was set aside so far. */
    public Map<Long, String> poll() {
        Map<Long, String> topics = new TreeMap<>();
        for (String topic : traffic.written().keySet()) {
            if (isForDeadLetters(topic)) {
                readers.computeIfAbsent(topic, this::open).poll().stream()
                        .filter(letter -> letter.number() >= 0)
                        .forEach(letter -> topics.put(letter.number(), topic));
            }
        }
        return topics;
    }

    public boolean isForDeadLetters(String topic) {
        return !topic.isEmpty()
                && !named.contains(topic)
                && !topic.endsWith("-changelog")
                && (DeadLetterForms.hasUsualName(topic) || isOnlyForErrors(topic));
    }

    private boolean isOnlyForErrors(String topic) {
        return !isUsual.test(topic) && !traffic.isRead(topic);
    }

    /** Returns true if a dead letter that was polled is a copy or an envelope of this input. */
    public boolean isCarried(long number) {
        return carried.values().stream().anyMatch(numbers -> numbers.contains(number));
    }

    /** Returns what each dead letter topic has. */
    public List<SetAside> contents() {
        poll();
        return readers.keySet().stream()
                .filter(this::isForDeadLetters)
                .map(this::contentsOf)
                .toList();
    }

    private SetAside contentsOf(String topic) {
        Set<Long> copies = Set.copyOf(carried.getOrDefault(topic, Set.of()));
        Set<Long> others = readers.computeIfAbsent(topic, this::open).poll().stream()
                .map(letter -> letter.number())
                .filter(number -> number >= 0 && !copies.contains(number))
                .collect(Collectors.toSet());
        return new SetAside(topic, copies, others, withOthers.contains(topic), !isOnlyForErrors(topic));
    }

    /** Returns the number of the input record that a dead letter stands for; negative if none. */
    private long read(ConsumerRecord<byte[], byte[]> letter) {
        if (!input.isOfRun(letter)) {
            return -1;
        }

        long number = input.namedIn(letter).orElseGet(() -> numberOf(letter, input.records()));
        if (number < 0) {
            withOthers.add(letter.topic());
        } else if (input.recordsOf(number).stream()
                .anyMatch(record -> DeadLetterForms.carries(letter.value(), record.value()))) {
            carried.computeIfAbsent(letter.topic(), first -> new HashSet<>()).add(number);
        }
        return number;
    }

    private TopicReader open(String topic) {
        return new TopicReader(
                cluster,
                List.of(topic),
                "read_committed",
                record -> List.of(new Content(read(record), topic, "", causeIn(record))));
    }

    private static String causeIn(ConsumerRecord<byte[], byte[]> letter) {
        return DeadLetterReason.in(Stream.of(letter.headers().toArray())
                        .map(header -> new ReplicaRecord.Header(header.key(), header.value()))
                        .toList())
                .orElse("");
    }

    /** Returns the error that the first dead letter names. */
    public Optional<String> firstCause() {
        return readers.values().stream()
                .flatMap(reader -> reader.poll().stream())
                .map(letter -> letter.content().value())
                .filter(cause -> !cause.isEmpty())
                .findFirst();
    }

    /** Returns the number of the latest input record of which a dead letter is a copy, or else an envelope; -1 if none. */
    public static long numberOf(
            ConsumerRecord<byte[], byte[]> letter, Map<Long, ProducerRecord<byte[], byte[]>> input) {
        byte[] value = letter.value();
        Predicate<ProducerRecord<byte[], byte[]>> hasKey =
                one -> letter.key() == null || Arrays.equals(letter.key(), one.key());
        Predicate<ProducerRecord<byte[], byte[]>> isCopy = one -> Arrays.equals(value, one.value());
        return Stream.of(
                        isCopy.and(hasKey),
                        isCopy,
                        hasKey.and(one ->
                                value != null && one.value() != null && DeadLetterForms.wraps(value, one.value())))
                .flatMapToLong(matches -> input.entrySet().stream()
                        .filter(one -> matches.test(one.getValue()))
                        .mapToLong(Map.Entry::getKey)
                        .max()
                        .stream())
                .findFirst()
                .orElse(-1);
    }

    @Override
    public void close() {
        readers.values().forEach(TopicReader::close);
    }
}
