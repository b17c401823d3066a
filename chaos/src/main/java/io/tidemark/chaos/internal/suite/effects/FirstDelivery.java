package io.tidemark.chaos.internal.suite.effects;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.chaos.internal.suite.effects.Answer.Difference;
import io.tidemark.internal.audit.LogAccess;
import io.tidemark.internal.content.fields.Fields;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.Delivery;
import io.tidemark.internal.nodes.account.Milestone;
import io.tidemark.internal.nodes.account.RefusedWrite;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.nodes.account.Write;
import io.tidemark.state.ReplicaRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * What was written after a record first came to a group, to compare the answers to later deliveries with. No write names its cause,
 * so where several records may be the cause, all their answers count as the first one. That can hide a difference, and invents none.
 */
final class FirstDelivery {
    private static final int MOST_RECORDS = 100;
    private static final int MOST_VALUES = 50_000;

    private final Cluster cluster;
    private final String inputTopic;
    private final List<Write> sinceThen;
    private final List<Write> beforeItCameAgain;

    private FirstDelivery(Cluster cluster, String inputTopic, List<Write> sinceThen, List<Write> beforeItCameAgain) {
        this.cluster = cluster;
        this.inputTopic = inputTopic;
        this.sinceThen = sinceThen;
        this.beforeItCameAgain = beforeItCameAgain;
    }

    /** Returns nothing if the account no longer has the delivery, or the writes after it, or if one of these was lost. */
    static Optional<FirstDelivery> of(Cluster cluster, When startOfTest, Delivery last, long offset) {
        Account account = ClusterAccount.of(cluster);
        List<Delivery> ofGroup = account.deliveries().stream()
                .filter(each ->
                        startOfTest.isBefore(each.when()) && each.groupId().equals(last.groupId()))
                .toList();
        List<When> times = ofGroup.stream()
                .filter(each -> each.partition().equals(last.partition()) && each.covers(offset))
                .map(Delivery::when)
                .toList();
        if (times.isEmpty()
                || !RefusedWrite.since(times.getFirst(), account).stream().allMatch(RefusedWrite::isSentAgain)
                || (!account.hasAllReads()
                        && account.deliveries().stream().allMatch(each -> startOfTest.isBefore(each.when())))
                || (!account.hasAllWrites()
                        && account.writes().stream()
                                .allMatch(each -> times.getFirst().isBefore(each.when())))) {
            return Optional.empty();
        }
        String topic = last.partition().topic();
        List<Write> writes = readableSince(times.getFirst(), account).stream()
                .filter(write -> !write.partition().topic().equals(topic))
                .toList();
        long previous = offsetBefore(cluster, last.partition(), offset);
        boolean isAlone = ofGroup.stream()
                .allMatch(each -> each.partition().equals(last.partition()) && each.fromOffset() > previous);
        // The habit repeats a delivery during the test. One that nothing follows may not have reached the listener.
        When again = times.stream()
                .filter(time ->
                        isAlone && !writes.isEmpty() && writes.getFirst().when().isBefore(time))
                .findFirst()
                .orElse(account.now());
        return Optional.of(new FirstDelivery(
                cluster,
                topic,
                writes,
                writes.stream().filter(write -> write.when().isBefore(again)).toList()));
    }

    private static long offsetBefore(Cluster cluster, TopicPartition partition, long offset) {
        AtomicLong previous = new AtomicLong(-1);
        LogAccess.forEachRecord(cluster, partition, record -> {
            if (record.offset() < offset) {
                previous.set(record.offset());
            }
        });
        return previous.get();
    }

    /** Returns how the writes of two later deliveries to a topic differ from those of the first one. */
    Optional<Difference> differenceIn(String topic, List<Write> second, List<Write> third) {
        if (topic.equals(inputTopic)) {
            return Optional.empty();
        }
        if (to(topic, beforeItCameAgain).isEmpty()) {
            return otherTopic(topic, second).map(text -> new Difference(text, true));
        }
        return answerOf(topic, beforeItCameAgain)
                .flatMap(first -> answerOf(topic, second)
                        .flatMap(repeated -> answerOf(topic, third)
                                .flatMap(last -> first.differenceTo(
                                        answerOf(topic, sinceThen).orElse(first), repeated, last))))
                .map(field -> new Difference("in its record to " + topic + ", " + field.text(), field.isSure()));
    }

    private Optional<String> otherTopic(String topic, List<Write> second) {
        Optional<String> replaced = beforeItCameAgain.stream()
                .filter(write -> to(topic, second).stream()
                        .anyMatch(later -> later.clientId().equals(write.clientId())))
                .map(write -> write.partition().topic())
                .filter(earlier -> to(earlier, second).isEmpty())
                .findFirst();
        String wrote = "it wrote to " + topic + ", and the first delivery ";
        if (replaced.isPresent()) {
            return Optional.of(wrote + "to " + replaced.get());
        }
        // A write during the test may be a late part of the first answer.
        return to(topic, sinceThen).isEmpty() ? Optional.of(wrote + "did not") : Optional.empty();
    }

    /** Returns nothing if there is no record, if one is unknown, or if they exceed a bound. */
    private Optional<Answer> answerOf(String topic, List<Write> all) {
        List<Write> writes = to(topic, all);
        long count =
                writes.stream().mapToLong(write -> write.batch().recordCount()).sum();
        if (count == 0 || count > MOST_RECORDS || !writes.stream().allMatch(this::hasLeader)) {
            return Optional.empty();
        }
        List<Map<String, List<String>>> records = new ArrayList<>();
        AtomicLong values = new AtomicLong();
        Consumer<ReplicaRecord> take = record -> {
            Map<String, List<String>> fields = Fields.of("value", record.value());
            fields.putAll(Fields.of("key", record.key()));
            if (values.addAndGet(fields.values().stream().mapToInt(List::size).sum()) <= MOST_VALUES) {
                records.add(fields);
            }
        };
        // Without an answer, a write has no offset. The account has only the beginning of each batch.
        writes.stream()
                .filter(write -> !write.isAcknowledged())
                .forEach(write -> write.records().forEach(take));
        writes.stream()
                .filter(Write::isAcknowledged)
                .collect(Collectors.groupingBy(Write::partition))
                .forEach((partition, ofPartition) -> LogAccess.forEachRecord(cluster, partition, record -> {
                    if (ofPartition.stream().anyMatch(write -> write.covers(record.offset()))) {
                        take.accept(record);
                    }
                }));
        return records.size() == count ? Optional.of(new Answer(topic, records)) : Optional.empty();
    }

    private boolean hasLeader(Write write) {
        return cluster.partition(write.partition().topic(), write.partition().partition())
                .snapshotIfPresent()
                .filter(state -> state.leader().isPresent())
                .isPresent();
    }

    private static List<Write> to(String topic, List<Write> writes) {
        return writes.stream()
                .filter(write -> write.partition().topic().equals(topic))
                .toList();
    }

    /** Returns the later writes that a consumer with {@code read_committed} may get. */
    static List<Write> readableSince(When time, Account account) {
        return account.writes().stream()
                .filter(write -> time.isBefore(write.when()) && isReadable(write, account))
                .toList();
    }

    private static boolean isReadable(Write write, Account account) {
        if (write.transactionalId().isEmpty()) {
            return write.error() == null || write.isAcknowledged();
        }
        return write.isAcknowledged()
                && account.milestones().stream()
                        .filter(next -> next.owner().equals(write.transactionalId())
                                && write.when().isBefore(next.when()))
                        .limit(1)
                        .anyMatch(next -> next.type() == Milestone.Type.COMMITTED);
    }
}
