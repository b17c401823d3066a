package io.tidemark.beside.sweep;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Says in which places two answers differ. */
final class Difference {
    /** The answers have the same results, but one merges entries or leaves out topics without partitions. */
    static final String GROUPING = "grouping";

    /** Kafka also lists aborted transactions that begin after the last record of its answer. */
    static final String LATER_TRANSACTIONS = "later transactions";

    private static final String ABORTED = "abortedTransactions";
    private static final Set<String> TOPIC = Set.of("name", "topic", "topicName", "topicId");

    private Difference() {}

    /**
     * Returns a signature for each place, such as {@code topics.errorCode 3/17} with Kafka's code first, or
     * {@code topics.partitions size}. Where error codes differ, the fields beside them are not looked at.
     */
    static Set<String> between(JsonNode kafka, JsonNode ours) {
        Set<String> signatures = new TreeSet<>();
        if (kafka.equals(ours)) {
            return signatures;
        }
        if (kafka.isTextual() || ours.isTextual()) {
            return Set.of((kafka.isTextual() ? kafka.asText() : "answer") + "/"
                    + (ours.isTextual() ? ours.asText() : "answer"));
        }
        if (hasFailed(kafka) && !hasFailed(ours)) {
            return Set.of("fails");
        }
        if (results("", kafka).equals(results("", ours))
                && kafka.toString().length() != ours.toString().length()) {
            return Set.of(GROUPING);
        }
        collect("", kafka, ours, signatures);
        return signatures;
    }

    /** Returns each entry with the plain fields of the entries around it, unless it only names a topic. */
    private static Set<String> results(String around, JsonNode entry) {
        if (around.endsWith("acquiredRecords")) {
            return LongStream.rangeClosed(
                            entry.path("firstOffset").asLong(),
                            entry.path("lastOffset").asLong())
                    .mapToObj(offset -> around + offset + " " + entry.path("deliveryCount"))
                    .collect(Collectors.toSet());
        }
        StringBuilder plain = new StringBuilder(around).append(entry.asText());
        boolean isResult = !entry.isObject();
        for (Map.Entry<String, JsonNode> field : entry.properties()) {
            if (!field.getValue().isArray()) {
                plain.append(field);
                isResult |= !TOPIC.contains(field.getKey());
            }
        }
        Set<String> results = new TreeSet<>(isResult ? Set.of(plain.toString()) : Set.of());
        entry.properties().stream()
                .filter(field -> field.getValue().isArray())
                .forEach(list ->
                        list.getValue().forEach(inner -> results.addAll(results(plain + list.getKey(), inner))));
        return results;
    }

    private static boolean hasFailed(JsonNode answer) {
        return answer.findValuesAsText("errorCode").contains("-1");
    }

    private static JsonNode withoutLaterTransactions(JsonNode partition) {
        long lastOffset = partition.path("records").findValuesAsText("offsets").stream()
                .mapToLong(range -> Long.parseLong(range.substring(range.indexOf('-') + 1)))
                .max()
                .orElse(-1);
        JsonNode copy = partition.deepCopy();
        for (Iterator<JsonNode> aborted = copy.path(ABORTED).iterator(); aborted.hasNext(); ) {
            if (aborted.next().path("firstOffset").asLong() > lastOffset) {
                aborted.remove();
            }
        }
        return copy;
    }

    private static void collect(String path, JsonNode kafka, JsonNode ours, Set<String> signatures) {
        if (kafka.equals(ours)) {
            return;
        }
        if (kafka.has(ABORTED) && withoutLaterTransactions(kafka).equals(ours)) {
            signatures.add(LATER_TRANSACTIONS);
        } else if (kafka.isObject() && ours.isObject()) {
            Set<String> names = new TreeSet<>(Set.of("errorCode"));
            if (kafka.path("errorCode").equals(ours.path("errorCode"))) {
                kafka.fieldNames().forEachRemaining(names::add);
                ours.fieldNames().forEachRemaining(names::add);
            }
            names.forEach(name ->
                    collect(path.isEmpty() ? name : path + "." + name, kafka.path(name), ours.path(name), signatures));
        } else if (kafka.isArray() && ours.isArray() && kafka.size() == ours.size()) {
            for (int i = 0; i < kafka.size(); i++) {
                collect(path, kafka.get(i), ours.get(i), signatures);
            }
        } else if (path.endsWith("rrorCode")) {
            signatures.add(path + " " + kafka + "/" + ours);
        } else {
            signatures.add(kafka.isArray() && ours.isArray() ? path + " size" : path);
        }
    }
}
