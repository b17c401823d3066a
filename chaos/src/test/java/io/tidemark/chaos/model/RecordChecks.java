package io.tidemark.chaos.model;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static io.tidemark.chaos.model.Transcript.arguments;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.tidemark.assertions.ClusterAssert;
import io.tidemark.assertions.GroupAssert;
import io.tidemark.assertions.PartitionAssert;
import io.tidemark.assertions.TopicAssert;
import io.tidemark.assertions.TransactionAssert;
import io.tidemark.chaos.model.ModelRecords.Outcome;
import io.tidemark.chaos.model.ModelRecords.Transaction;
import io.tidemark.chaos.model.ModelRecords.Written;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;

/** What the assertions on records, offsets, transactions and lag must say after each call. */
final class RecordChecks {
    private RecordChecks() {}

    static void check(Trial trial) {
        Model model = trial.model;
        ModelRecords records = model.records;
        Claims claims = new Claims(trial);
        absence(claims.readUncommitted(), records.visible(false));
        if (model.serves() && records.doubtful.isEmpty()) {
            content(claims.readUncommitted(), records.visible(false));
            if (records.transactions.isEmpty() || (model.coordinates() && records.knowsOutcomes())) {
                absence(claims.readCommitted(), records.visible(true));
                content(claims.readCommitted(), records.visible(true));
                anyOutcome(claims.topic("orders"), records.visible(false));
                for (int partition = 0; partition < trial.shape.partitions(); partition++) {
                    offsets(claims.partition(partition), records.of(partition));
                }
                if (model.coordinates()) {
                    coordinators(trial, claims);
                }
            }
        }
        claims.check();
    }

    /** Adds the claims about a topic whose values are JSON. */
    static void ofJson(Claims.Statements<TopicAssert> topic, List<Written> records) {
        absence(topic, records);
        content(topic, records);
        List<String> values = valuesOf(records.stream());
        for (String value : List.of(values.isEmpty() ? "[1]" : values.get(values.size() - 1), "[0]")) {
            boolean isThere = values.contains(value);
            String spaced = value.replace("[", "[ ");
            topic.passesIf(
                    isThere,
                    "jsonValues().contains('" + spaced + "')",
                    it -> it.jsonValues().contains(spaced));
            topic.passesIf(
                    !isThere,
                    "jsonValues().ignoringExtraFields().ignoringArrayOrder().doesNotContain('" + spaced + "')",
                    it -> it.jsonValues()
                            .ignoringExtraFields()
                            .ignoringArrayOrder()
                            .doesNotContain(spaced));
            topic.passesIf(
                    isThere,
                    "records(String.class, String.class).anySatisfy(one -> assertThat(one.value()).isEqualTo('" + value
                            + "'))",
                    it -> it.records(String.class, String.class)
                            .anySatisfy(
                                    one -> Assertions.assertThat(one.value()).isEqualTo(value)));
        }
        for (int count : List.of(values.size(), values.size() + 1)) {
            topic.passesIf(
                    count == values.size(),
                    "records(String.class, String.class).satisfy(all -> all.hasSize(" + count + "))",
                    it -> it.records(String.class, String.class).satisfy(all -> all.hasSize(count)));
        }
        for (List<Written> some : List.of(records, records.subList(0, records.size() / 2))) {
            boolean isAll = some.size() == records.size();
            List<String> expected = valuesOf(some.stream());
            topic.passesIf(
                    isAll,
                    "jsonValues().containsExactlyInAnyOrder(" + arguments(expected) + ")",
                    it -> it.jsonValues().containsExactlyInAnyOrder(array(expected)));
            if (records.stream().noneMatch(written -> written.key().isEmpty())) {
                Map<String, List<String>> byKey = some.stream()
                        .collect(groupingBy(Written::key, TreeMap::new, mapping(Written::value, toList())));
                String pairs = byKey.entrySet().stream()
                        .map(entry -> "'" + entry.getKey() + "', List.of(" + arguments(entry.getValue()) + ")")
                        .collect(joining(", "));
                topic.passesIf(isAll, "hasValuesByKey(Map.of(" + pairs + "))", it -> it.hasValuesByKey(byKey));
            }
        }
    }

    /** By default, aborted records do not count, and no count is right while a transaction is open. */
    private static void anyOutcome(Claims.Statements<TopicAssert> topic, List<Written> all) {
        List<Written> possible =
                all.stream().filter(written -> !written.is(Outcome.ABORTED)).toList();
        int certain = (int)
                possible.stream().filter(written -> !written.is(Outcome.OPEN)).count();
        absence(topic, possible);
        for (int count : List.of(certain, possible.size(), all.size())) {
            topic.passesIf(
                    count == certain && count == possible.size(),
                    "hasRecords(" + count + ")",
                    it -> it.hasRecords(count));
        }
    }

    /** No fault lets an assertion of absence pass over an acknowledged record. */
    private static void absence(Claims.Statements<TopicAssert> topic, List<Written> records) {
        List<String> values = valuesOf(records.stream());
        topic.fails("containsValues('never')", it -> it.containsValues("never"));
        if (!values.isEmpty()) {
            topic.fails("hasNoRecords()", TopicAssert::hasNoRecords);
        }
        if (hasDuplicates(values)) {
            topic.fails("hasNoDuplicateValues()", TopicAssert::hasNoDuplicateValues);
        }
        values.stream()
                .filter(RecordChecks::isText)
                .reduce((first, second) -> second)
                .ifPresent(last ->
                        topic.fails("doesNotContainValues('" + last + "')", it -> it.doesNotContainValues(last)));
    }

    private static void content(Claims.Statements<TopicAssert> topic, List<Written> records) {
        List<String> values = valuesOf(records.stream());
        topic.passesOnlyFor(values.size(), "hasRecords", TopicAssert::hasRecords);
        if (values.isEmpty()) {
            topic.passes("hasNoRecords()", TopicAssert::hasNoRecords);
            return;
        }
        topic.passes("doesNotContainValues('never')", it -> it.doesNotContainValues("never"));
        if (!hasDuplicates(values)) {
            topic.passes("hasNoDuplicateValues()", TopicAssert::hasNoDuplicateValues);
        }
        boolean hasSplitKey = records.stream()
                .anyMatch(one -> !one.key().isEmpty()
                        && records.stream()
                                .anyMatch(other ->
                                        one.key().equals(other.key()) && one.partition() != other.partition()));
        topic.passesIf(!hasSplitKey, "hasEachKeyInOnePartition()", TopicAssert::hasEachKeyInOnePartition);
        if (values.stream().allMatch(RecordChecks::isText)) {
            List<String> fewer = values.subList(0, values.size() - 1);
            List<String> ofKey =
                    valuesOf(records.stream().filter(written -> written.key().equals("key0")));
            topic.passes("hasValues(" + arguments(values) + ")", it -> it.hasValues(array(values)));
            topic.fails("hasValues(" + arguments(fewer) + ")", it -> it.hasValues(array(fewer)));
            topic.passes("containsValues(" + arguments(values) + ")", it -> it.containsValues(array(values)));
            topic.passesIf(ofKey.isEmpty(), "hasValuesOfKey('key0')", it -> it.hasValuesOfKey("key0"));
            if (!ofKey.isEmpty()) {
                topic.passes(
                        "hasValuesOfKey('key0', " + arguments(ofKey) + ")",
                        it -> it.hasValuesOfKey("key0", array(ofKey)));
            }
        }
    }

    private static void offsets(Claims.About<PartitionAssert> partition, List<Written> log) {
        List<Written> open =
                log.stream().filter(written -> written.is(Outcome.OPEN)).toList();
        partition.passesOnlyFor(0, "hasLogStartOffset", (it, offset) -> it.hasLogStartOffset(offset));
        partition.passesOnlyFor(open.size(), "hasOpenTransactions", PartitionAssert::hasOpenTransactions);
        partition.passesIf(open.isEmpty(), "hasNoOpenTransactions()", PartitionAssert::hasNoOpenTransactions);
        if (!open.isEmpty()) {
            partition.passesOnlyFor(
                    open.get(0).offset(), "hasLastStableOffset", (it, offset) -> it.hasLastStableOffset(offset));
            long orphans = open.stream()
                    .filter(written -> written.transaction().id.isEmpty())
                    .count();
            partition.later().passesOnlyFor(orphans, "hasOrphanTransactions", PartitionAssert::hasOrphanTransactions);
        }
        if (log.stream().allMatch(written -> written.transaction() == null || written.is(Outcome.OPEN))) {
            partition.passesOnlyFor(log.size(), "hasHighWatermark", (it, offset) -> it.hasHighWatermark(offset));
        } else {
            // There is at least one marker. A coordinator may write it twice.
            partition.fails("hasHighWatermark(" + log.size() + ")", it -> it.hasHighWatermark(log.size()));
        }
    }

    private static void coordinators(Trial trial, Claims claims) {
        ModelRecords records = trial.model.records;
        records.committedOffset.ifPresent(offset -> {
            var group = claims.about(
                    "assertThat(cluster.group('billing'))", () -> assertThat(trial.cluster.group("billing")));
            long lag = records.of(0).stream()
                    .filter(written -> written.offset() >= offset && !written.is(Outcome.ABORTED))
                    .count();
            for (int more : List.of(0, 1)) {
                group.passesIf(
                        more == 0,
                        "hasCommitted('orders', 0, " + (offset + more) + ")",
                        it -> it.hasCommitted("orders", 0, offset + more));
                group.passesIf(
                        more == 0,
                        "hasLag('orders', 0, " + (lag + more) + ")",
                        it -> it.hasLag("orders", 0, lag + more));
            }
            group.fails("hasNotCommitted('orders', 0)", it -> it.hasNotCommitted("orders", 0));
            group.fails("doesNotExist()", GroupAssert::doesNotExist);
            if (lag > 0 || records.of(1).isEmpty()) {
                group.passesIf(lag == 0, "hasNoLag()", GroupAssert::hasNoLag);
            }
        });
        for (Transaction each : records.transactions) {
            if (!each.id.isEmpty()) {
                var transaction = claims.about(
                                "assertThat(cluster.transaction('" + each.id + "'))",
                                () -> assertThat(trial.cluster.transaction(each.id)))
                        .later();
                transaction.passesIf(each.outcome == Outcome.OPEN, "hasState('Ongoing')", it -> it.hasState("Ongoing"));
                transaction.passesIf(
                        each.outcome == Outcome.COMMITTED,
                        "hasState('CompleteCommit')",
                        it -> it.hasState("CompleteCommit"));
                transaction.passes("isNotHanging()", TransactionAssert::isNotHanging);
            }
        }
        if (records.transactions.stream().anyMatch(each -> each.outcome == Outcome.OPEN)) {
            claims.cluster().fails("isQuiet()", ClusterAssert::isQuiet);
        }
    }

    private static List<String> valuesOf(Stream<Written> records) {
        return records.map(Written::value).toList();
    }

    private static String[] array(List<String> values) {
        return values.toArray(String[]::new);
    }

    private static boolean hasDuplicates(List<String> values) {
        return Set.copyOf(values).size() < values.size();
    }

    private static boolean isText(String value) {
        return value.charAt(0) < 128;
    }
}
