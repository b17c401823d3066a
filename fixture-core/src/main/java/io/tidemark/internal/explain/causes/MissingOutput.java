package io.tidemark.internal.explain.causes;

import io.tidemark.internal.content.records.ReplicaRecords;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TransactionOutcome;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds records that a group has committed without a result in another topic, which points to a bug in the consumer.
 *
 * <p>The evidence does not say where an application writes. A topic that the group does not read is taken for its output
 * if all its keys are keys of the input, and it is not older than the input. Besides, the failure must name it, or it must
 * have records of other producers than the input's. Nothing is said about a topic of which the evidence lacks records.
 */
final class MissingOutput {
    private static final int MOST_SHOWN = 3;

    /** The groups of the fixture's consumers, with which a test reads and writes nothing. */
    private static final Pattern FIXTURE_GROUP = Pattern.compile("group-[\\p{XDigit}-]{36}");

    private final FailureTrace failure;
    private final String checked;
    private final List<PartitionState> partitions;

    /** The offsets of each group when the test began. */
    private final Map<String, Map<String, Long>> committedEarlier;

    private final Map<String, List<ReplicaRecord>> recordsByPartition = new HashMap<>();
    private final SortedMap<String, Set<ByteBuffer>> keysByTopic = new TreeMap<>();
    private final Map<String, Set<Long>> producersByTopic = new HashMap<>();
    private final Map<String, Long> startMsByTopic = new HashMap<>();
    private final Set<String> incompleteTopics = new HashSet<>();

    private record Input(String partition, ReplicaRecord record) {
        @Override
        public String toString() {
            String key = ReplicaRecords.exactKey(record);
            return partition + " offset " + record.offset() + (key == null ? "" : " (key " + Words.shown(key) + ")");
        }
    }

    private MissingOutput(CollectedEvidence evidence, String checked) {
        this.checked = checked;
        committedEarlier = CommitEvent.latest(evidence.timeline().sinceReset().stream()
                .filter(evidence.timeline()::isEarlier)
                .toList());
        failure = evidence.failure();
        partitions = evidence.partitions();
        for (PartitionState partition : partitions) {
            List<ReplicaRecord> all = evidence.records().getOrDefault(partition.name(), List.of());
            List<ReplicaRecord> records = all.stream()
                    .filter(record -> record.transactionOutcome() != TransactionOutcome.ABORTED)
                    .toList();
            recordsByPartition.put(partition.name(), records);
            Set<ByteBuffer> keys = keysByTopic.computeIfAbsent(partition.topic(), topic -> new HashSet<>());
            Set<Long> producers = producersByTopic.computeIfAbsent(partition.topic(), topic -> new HashSet<>());
            for (ReplicaRecord record : records) {
                keys.add(keyOf(record));
                producers.add(record.producerId());
                startMsByTopic.merge(partition.topic(), record.timestampMs(), Math::min);
            }
            long firstOffset = all.isEmpty()
                    ? partition.highWatermark().orElse(-1)
                    : all.getFirst().offset();
            if (partition.logStartOffset().orElse(-1) != 0 || firstOffset != 0) {
                incompleteTopics.add(partition.topic());
            }
        }
    }

    /** @param mayBeInput selects the topics that are linked to the failure */
    static List<String> of(CollectedEvidence evidence, Symptom symptom, Predicate<String> mayBeInput) {
        if (evidence.failure().isEmpty()) {
            return List.of();
        }
        Map<String, Map<String, Long>> offsets =
                CommitEvent.latest(evidence.timeline().sinceReset());
        offsets.keySet().removeIf(FIXTURE_GROUP.asMatchPredicate());
        if (offsets.isEmpty()) {
            return List.of();
        }
        MissingOutput search = new MissingOutput(evidence, symptom.topic());
        return offsets.entrySet().stream()
                .flatMap(group -> search.find(group.getKey(), group.getValue(), symptom, mayBeInput).stream())
                .toList();
    }

    private Optional<String> find(
            String group, Map<String, Long> offsets, Symptom symptom, Predicate<String> mayBeInput) {
        Map<String, Long> earlier = committedEarlier.getOrDefault(group, Map.of());
        List<PartitionState> inputs = partitions.stream()
                .filter(partition -> offsets.containsKey(partition.name()))
                .toList();
        Map<String, Set<ByteBuffer>> outputs =
                outputsOf(inputs.stream().map(PartitionState::topic).collect(Collectors.toSet()));
        if (outputs.isEmpty() || !(checked.isEmpty() || outputs.containsKey(checked))) {
            return Optional.empty();
        }
        List<Input> lost = inputs.stream()
                .filter(partition -> mayBeInput.test(partition.topic()))
                .flatMap(partition -> recordsBelow(partition.name(), offsets.getOrDefault(partition.name(), 0L)))
                .filter(input -> input.record().offset() >= earlier.getOrDefault(input.partition(), 0L))
                .filter(input -> !isInAny(outputs.values(), keyOf(input.record())))
                .toList();
        if (lost.isEmpty() || !isMissed(lost, outputs.keySet(), symptom)) {
            return Optional.empty();
        }
        return Optional.of(
                "Group " + group + " committed, but no output came of it: "
                        + lost.stream().limit(MOST_SHOWN).map(Input::toString).collect(Collectors.joining(", "))
                        + (lost.size() > MOST_SHOWN ? " and " + (lost.size() - MOST_SHOWN) + " more" : "")
                        + ". There is no record"
                        + (outputs.values().stream().allMatch(Set::isEmpty) ? "" : " with such a key")
                        + " in " + String.join(" or ", outputs.keySet())
                        + ". If there should be one, look for a condition that filters it, a commit before the write, or an ignored error");
    }

    /** An application may filter on purpose, so the failure must name the output or a record, or have counted the output. */
    private boolean isMissed(List<Input> lost, Set<String> outputs, Symptom symptom) {
        long count = partitions.stream()
                .filter(partition -> outputs.contains(partition.topic()))
                .mapToLong(partition -> recordsByPartition
                        .getOrDefault(partition.name(), List.of())
                        .size())
                .sum();
        return outputs.stream().anyMatch(symptom::isAbout)
                || symptom.counts().filter(both -> both.actual() == count).isPresent()
                || lost.stream()
                        .limit(Diagnosis.MOST_EXAMINED)
                        .flatMap(input -> Stream.of(
                                ReplicaRecords.exactKey(input.record()), ReplicaRecords.exactValue(input.record())))
                        .anyMatch(text -> text != null && symptom.names(text));
    }

    /** Returns the probable output topics of a group that reads these topics, with their keys. */
    private Map<String, Set<ByteBuffer>> outputsOf(Set<String> inputTopics) {
        List<Set<ByteBuffer>> inputKeys = inputTopics.stream()
                .map(topic -> keysByTopic.getOrDefault(topic, Set.of()))
                .toList();
        Map<String, Set<ByteBuffer>> outputs = new TreeMap<>(keysByTopic);
        outputs.keySet().removeIf(topic -> inputTopics.contains(topic) || Facts.isOfFramework(topic));
        outputs.keySet().removeAll(incompleteTopics);
        outputs.values().removeIf(keys -> !keys.stream().allMatch(key -> isInAny(inputKeys, key)));
        outputs.keySet().removeIf(topic -> inputTopics.stream().noneMatch(input -> mayFollow(input, topic)));
        return outputs;
    }

    private boolean mayFollow(String input, String output) {
        boolean hasOtherProducer = !producersByTopic
                .getOrDefault(input, Set.of())
                .containsAll(producersByTopic.getOrDefault(output, Set.of()));
        return (hasOtherProducer || (checked.isEmpty() ? failure.names(output) : checked.equals(output)))
                && startMsByTopic.getOrDefault(output, Long.MAX_VALUE)
                        >= startMsByTopic.getOrDefault(input, Long.MAX_VALUE);
    }

    private Stream<Input> recordsBelow(String partition, long endOffset) {
        return recordsByPartition.getOrDefault(partition, List.of()).stream()
                .filter(record -> record.offset() < endOffset)
                .map(record -> new Input(partition, record));
    }

    private static boolean isInAny(Collection<Set<ByteBuffer>> keysOfTopics, ByteBuffer key) {
        return keysOfTopics.stream().anyMatch(keys -> keys.contains(key));
    }

    private static ByteBuffer keyOf(ReplicaRecord record) {
        byte[] key = record.key();
        return ByteBuffer.wrap(key == null ? new byte[0] : key);
    }
}
