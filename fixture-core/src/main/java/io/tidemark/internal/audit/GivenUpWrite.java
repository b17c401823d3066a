package io.tidemark.internal.audit;

import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.content.fields.Fields;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.Commit;
import io.tidemark.internal.nodes.account.Delivery;
import io.tidemark.internal.nodes.account.RefusedWrite;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.nodes.account.Write;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds what the application has done about a write that its producer has given up, and that it has not sent again.
 *
 * <p>No record names its cause. The input of a write is the record that a group has got before it, and that shares most words with it.
 * A later record that has all these words may stand for it, as a dead letter or a second attempt. In each doubt, the write is only
 * reported as given up.
 */
final class GivenUpWrite {
    static final String CURE =
            "Leave retries and delivery.timeout.ms at their defaults, and check the result of send().";

    /** A record that was committed longer before a write is not taken for its input, whatever words they share. */
    private static final long MAX_LINGER_MS = 1_000;

    private final Write write;
    private final Account account;
    private final FinalLogs logs;
    private final Set<String> words;
    private @Nullable Input input;
    private Optional<String> otherTopic = Optional.empty();

    private record Input(Delivery delivery, long offset, Set<String> copied) {}

    /**
     * @param start what was delivered before is no input
     * @param isOfTest tells the ids of the test's own consumers, which have no input
     */
    GivenUpWrite(Write write, Account account, FinalLogs logs, When start, Predicate<String> isOfTest) {
        this.write = write;
        this.account = account;
        this.logs = logs;
        this.words = write.records().stream().findFirst().map(Fields::wordsOf).orElse(Set.of());
        account.deliveries().stream()
                .filter(delivery -> start.isBefore(delivery.when())
                        && delivery.when().isBefore(write.when())
                        && !delivery.groupId().isEmpty()
                        && !delivery.partition()
                                .topic()
                                .equals(write.partition().topic())
                        && logs.hasSince(delivery.partition(), delivery.when()))
                .collect(Collectors.groupingBy(
                        delivery -> new Account.Reader(delivery.clientId(), delivery.partition()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .forEach((reader, deliveries) -> {
                    if (!isOfTest.test(reader.clientId())) {
                        findInput(deliveries);
                    }
                });
        if (input != null && commitsOf(input).anyMatch(commit -> commit.when().msUntil(write.when()) > MAX_LINGER_MS)) {
            input = null;
        }
        findSubstitute();
    }

    private void findInput(List<Delivery> deliveries) {
        NavigableMap<Long, Delivery> byOffset = new TreeMap<>();
        deliveries.forEach(delivery -> byOffset.put(delivery.fromOffset(), delivery));
        long endOffset =
                deliveries.stream().mapToLong(Delivery::endOffset).max().orElseThrow();
        logs.of(deliveries.getFirst().partition())
                .from(byOffset.firstKey())
                .below(endOffset)
                .forEach(record -> {
                    Map.Entry<Long, Delivery> below = byOffset.floorEntry(record.offset());
                    if (below != null && below.getValue().covers(record.offset())) {
                        Set<String> copied = Fields.wordsOf(record);
                        copied.retainAll(words);
                        Input best = input;
                        if (!copied.isEmpty()
                                && (best == null
                                        || copied.size() > best.copied.size()
                                        || (copied.size() == best.copied.size()
                                                && !below.getValue().when().isBefore(best.delivery.when())))) {
                            input = new Input(below.getValue(), record.offset(), copied);
                        }
                    }
                });
    }

    private void findSubstitute() {
        Input known = input;
        if (known == null) {
            return;
        }
        Map<TopicPartition, Long> laterOffsets = account.writes().stream()
                .filter(later -> later.isAcknowledged() && write.when().isBefore(later.when()))
                .collect(Collectors.toMap(Write::partition, Write::baseOffset, Math::min));
        otherTopic = laterOffsets.entrySet().stream()
                .filter(later -> !logs.of(later.getKey())
                        .from(later.getValue())
                        .forEachWhile(record -> !Fields.wordsOf(record).containsAll(known.copied)))
                .map(later -> later.getKey().topic())
                .findFirst();
        otherTopic = otherTopic.or(() -> new RefusedWrite(write, account)
                .possibleDeadLetter()
                .map(later -> later.partition().topic()));
    }

    /** Returns true if the application has written nothing for the input. It still may, also after its commit, as the relay of an outbox does. */
    boolean isUndecided() {
        return input != null && otherTopic.isEmpty();
    }

    private boolean isCommitted(Input known) {
        return commitsOf(known).findAny().isPresent();
    }

    private Stream<Commit> commitsOf(Input known) {
        return account.commits().stream()
                .filter(commit -> commit.groupId().equals(known.delivery.groupId())
                        && commit.partition().equals(known.delivery.partition())
                        && known.delivery.when().isBefore(commit.when())
                        && commit.offset() > known.offset);
    }

    AuditFinding finding() {
        String sentence = "A write to " + write.partition() + FinalLogs.keyOf(write)
                + (write.error() == null ? " got no answer" : " was refused with " + write.error())
                + ", and the producer gave it up. ";
        Input known = input;
        boolean isDropped = known != null && otherTopic.isEmpty() && isCommitted(known);
        if (known == null) {
            sentence += "The record is lost, unless the application tells its caller.";
        } else if (otherTopic.isPresent()) {
            sentence += "The record is lost, unless a later one in " + otherTopic.get() + " stands for it.";
        } else {
            sentence += "Group [" + known.delivery.groupId() + "] has " + (isDropped ? "" : "not ")
                    + "committed its input, " + known.delivery.partition() + " offset " + known.offset
                    + ". No other record has stood for the write within "
                    + write.when().msUntil(account.now()) / 1_000 + " s.";
        }
        return new AuditFinding(
                isDropped ? AuditFinding.Type.DROPPED : AuditFinding.Type.GAVE_UP,
                Target.Writer.of(write),
                write.batch().recordCount(),
                sentence,
                CURE);
    }
}
