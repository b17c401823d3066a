package io.tidemark.evidence;

import io.tidemark.html.Html;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TransactionOutcome;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds records that a group has committed without a result in another topic, which points to a bug in the consumer.
 *
 * <p>The evidence does not say where an application writes. A topic that the group does not read is taken for its output
 * if all its keys are keys of the input. An empty topic is taken for it if the failure names it or all others are empty
 * too. Nothing is said about a topic of which the evidence lacks records.
 */
final class MissingOutput {
    private static final int MOST_SHOWN = 3;
    private static final int LONGEST_KEY = 40;

    private final Evidence evidence;
    private final String group;
    private final List<Input> committed = new ArrayList<>();
    private final Set<ByteBuffer> inputKeys = new HashSet<>();
    private final SortedMap<String, Set<ByteBuffer>> keysOfOtherTopics = new TreeMap<>();

    private record Input(String partition, ReplicaRecord record) {
        @Override
        public String toString() {
            String key = record.keyText();
            return partition + " offset " + record.offset()
                    + (key == null
                            ? ""
                            : " (key " + Html.shortened(key.replaceAll("\\p{Cntrl}", "?"), LONGEST_KEY) + ")");
        }
    }

    private MissingOutput(Evidence evidence, String group) {
        this.evidence = evidence;
        this.group = group;
    }

    static List<String> of(Evidence evidence) {
        if (evidence.failure().isEmpty()) {
            return List.of();
        }
        Map<String, Map<String, Long>> offsets = new TreeMap<>();
        for (CommitEvent commit : CommitEvent.in(evidence.events())) {
            offsets.computeIfAbsent(commit.group(), group -> new HashMap<>()).put(commit.partition(), commit.offset());
        }
        return offsets.entrySet().stream()
                .flatMap(group -> new MissingOutput(evidence, group.getKey()).find(group.getValue()).stream())
                .toList();
    }

    private Optional<String> find(Map<String, Long> offsets) {
        boolean isComplete = read(offsets);
        FailureTrace failure = new FailureTrace(evidence.failure());
        boolean areAllEmpty = isComplete && keysOfOtherTopics.values().stream().allMatch(Set::isEmpty);
        Map<String, Set<ByteBuffer>> outputs = new TreeMap<>(keysOfOtherTopics);
        outputs.entrySet()
                .removeIf(topic -> topic.getValue().isEmpty()
                        ? !areAllEmpty && !failure.names(topic.getKey())
                        : !inputKeys.containsAll(topic.getValue()));
        List<Input> lost = committed.stream()
                .filter(input -> outputs.values().stream().noneMatch(keys -> keys.contains(keyOf(input.record()))))
                .toList();
        if (outputs.isEmpty() || lost.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("Group " + group + " committed, but no output came of it: "
                + lost.stream().limit(MOST_SHOWN).map(Input::toString).collect(Collectors.joining(", "))
                + (lost.size() > MOST_SHOWN ? " and " + (lost.size() - MOST_SHOWN) + " more" : "")
                + ". There is no record" + (outputs.values().stream().allMatch(Set::isEmpty) ? "" : " with such a key")
                + " in " + String.join(" or ", outputs.keySet())
                + ". If there should be one, look for a commit before the write, or an ignored error");
    }

    /** Sorts the records into the group's input and the rest. Returns false if a topic had to be left out. */
    private boolean read(Map<String, Long> offsets) {
        Set<String> inputs = evidence.partitions().stream()
                .filter(partition -> offsets.containsKey(partition.name()))
                .map(PartitionState::topic)
                .collect(Collectors.toSet());
        Set<String> incomplete = new HashSet<>();
        for (PartitionState partition : evidence.partitions()) {
            List<ReplicaRecord> all = evidence.records().getOrDefault(partition.name(), List.of());
            List<ReplicaRecord> records = all.stream()
                    .filter(record -> record.transactionOutcome() != TransactionOutcome.ABORTED)
                    .toList();
            List<ByteBuffer> keys = records.stream().map(MissingOutput::keyOf).toList();
            if (inputs.contains(partition.topic())) {
                inputKeys.addAll(keys);
                records.stream()
                        .filter(record -> record.offset() < offsets.getOrDefault(partition.name(), 0L))
                        .forEach(record -> committed.add(new Input(partition.name(), record)));
            } else if (!partition.topic().startsWith("_")) {
                keysOfOtherTopics
                        .computeIfAbsent(partition.topic(), topic -> new HashSet<>())
                        .addAll(keys);
                if (partition.logStartOffset().orElse(-1) != 0 || all.size() >= Evidence.MOST_RECORDS) {
                    incomplete.add(partition.topic());
                }
            }
        }
        keysOfOtherTopics.keySet().removeAll(incomplete);
        return incomplete.isEmpty();
    }

    private static ByteBuffer keyOf(ReplicaRecord record) {
        byte[] key = record.key();
        return ByteBuffer.wrap(key == null ? new byte[0] : key);
    }
}
