package io.tidemark.internal.audit;

import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.clients.SendBuffer;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.Milestone;
import io.tidemark.internal.nodes.account.RefusedWrite;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.nodes.account.Write;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One comparison of the writes in an account with the logs. An {@link Audit} repeats it while the clients may still change its result. */
final class WriteAudit {
    /** The application's handling is looked into for so many writes that one producer has given up in one topic. Each reads logs. */
    private static final int MAX_EXAMINED = 5;

    final Account account;
    final List<AuditFinding> findings = new ArrayList<>();
    final Set<String> gaps = new LinkedHashSet<>();

    private final FinalLogs logs;
    private final When start;

    /** By transactional id and time: how its transactions have ended. The start of a new producer also ends one. */
    private final Map<String, NavigableMap<Long, Milestone.Type>> ends = new HashMap<>();

    private final List<Write> missing = new ArrayList<>();
    private final Map<TopicPartition, PartitionAudit> partitions = new HashMap<>();
    private boolean isFinal = true;

    /**
     * @param logs must be read after the account, so that they have all that was answered
     * @param isAudited tells the writes since the start for which a finding counts
     */
    WriteAudit(Account account, FinalLogs logs, When start, Predicate<Write> isAudited) {
        this.account = account;
        this.logs = logs;
        this.start = start;
        Stream.of(Milestone.Type.COMMITTED, Milestone.Type.ABORTED, Milestone.Type.INITIALIZED)
                .flatMap(account::milestones)
                .forEach(end -> ends.computeIfAbsent(end.owner(), any -> new TreeMap<>())
                        .put(end.when().nanos(), end.type()));
        account.writes().stream()
                .filter(write -> start.isBefore(write.when()) && logs.hasSince(write.partition(), write.when()))
                .collect(Collectors.groupingBy(Write::partition, LinkedHashMap::new, Collectors.toList()))
                .forEach((partition, writes) -> {
                    if (logs.hasLeader(partition)) {
                        PartitionAudit audit = new PartitionAudit(partition, writes, isAudited, this::endOf, logs);
                        partitions.put(partition, audit);
                        findings.addAll(audit.findings());
                        // A transaction with a missing write cannot commit.
                        audit.missing().stream()
                                .filter(write -> write.transactionalId().isEmpty())
                                .forEachOrdered(missing::add);
                    } else {
                        gaps.add("The writes to " + partition + " were not audited, because it has no leader.");
                        isFinal = false;
                    }
                });
        if (!account.hasAllWrites()
                && account.writes().stream().limit(1).allMatch(oldest -> start.isBefore(oldest.when()))) {
            gaps.add("The clients have sent more writes than an audit keeps. Only the newest were audited.");
        }
    }

    private Optional<Milestone.Type> endOf(Write write) {
        return Optional.ofNullable(ends.get(write.transactionalId()))
                .map(ofProducer -> ofProducer.higherEntry(write.when().nanos()))
                .map(Map.Entry::getValue);
    }

    /**
     * Adds the findings for the writes that no broker has acknowledged, and that are not in the log.
     *
     * @param buffers must be read before the account: a producer without a buffered batch has then got all its answers
     * @param isLast true if the patience is over
     * @param isOfTest tells the ids of the test's own consumers
     */
    WriteAudit withMissingWrites(List<SendBuffer> buffers, boolean isLast, Predicate<String> isOfTest) {
        if (missing.isEmpty()) {
            return this;
        }
        LaterWrites later = new LaterWrites(account.writes(), missing);
        Map<Target, Integer> examined = new HashMap<>();
        for (Write write : missing) {
            if (write.acks() != 0 && later.hasRecordOf(write)) {
                continue;
            }
            // The application may yet send it again or write a dead letter, and a broker may yet append one with
            // acks=0.
            isFinal &= write.when().msUntil(account.now()) > RefusedWrite.RETRY_MS;
            if (!isGivenUp(write, buffers, isLast, later)) {
                addGap(write, "its producer may still retry it");
                isFinal = false;
            } else if (Objects.requireNonNull(partitions.get(write.partition())).mayHaveRemoved(write)) {
                addGap(write, "it got no answer, and compaction or retention may have removed it");
            } else if (write.acks() == 0) {
                add(
                        AuditFinding.Type.LOST,
                        write,
                        "A record" + FinalLogs.keyOf(write) + " was sent to " + write.partition()
                                + ", and is not in the log.",
                        "The producer has acks=0, so it learns of no error. Set acks=all.");
            } else if (examined.merge(Target.Writer.of(write), 1, Integer::sum) <= MAX_EXAMINED) {
                GivenUpWrite givenUp = new GivenUpWrite(write, account, logs, start, isOfTest);
                findings.add(givenUp.finding());
                isFinal &= !givenUp.isUndecided();
            } else {
                add(
                        AuditFinding.Type.GAVE_UP,
                        write,
                        "The producer gave up a write to " + write.partition() + FinalLogs.keyOf(write) + ".",
                        GivenUpWrite.CURE);
            }
        }
        return this;
    }

    /** A producer frees its buffer when a batch is done. Where that cannot be seen, the end of the patience decides. */
    private static boolean isGivenUp(Write write, List<SendBuffer> all, boolean isLast, LaterWrites later) {
        List<SendBuffer> buffers = all.stream()
                .filter(buffer -> buffer.clientId().equals(write.clientId()))
                .toList();
        if (write.acks() == 0 || (!buffers.isEmpty() && buffers.stream().noneMatch(SendBuffer::holdsRecords))) {
            return true;
        }
        return isLast && (buffers.isEmpty() || later.hasSuccessorOf(write));
    }

    private void addGap(Write write, String reason) {
        gaps.add("A write of [" + write.clientId() + "] to " + write.partition() + " was not audited, because " + reason
                + ".");
    }

    private void add(AuditFinding.Type type, Write write, String sentence, String cure) {
        findings.add(
                new AuditFinding(type, Target.Writer.of(write), write.batch().recordCount(), sentence, cure));
    }

    /** Returns false if a later comparison may find something else. */
    boolean isFinal() {
        return isFinal;
    }

    /** When the first record of each missing write was last acknowledged in its topic, and a write of each producer in each partition. */
    private static final class LaterWrites {
        private final Map<List<Object>, When> ofRecords = new HashMap<>();
        private final Map<List<Object>, When> ofProducers = new HashMap<>();

        LaterWrites(List<Write> writes, List<Write> missing) {
            When first = missing.stream()
                    .map(Write::when)
                    .reduce((one, other) -> one.isBefore(other) ? one : other)
                    .orElseThrow();
            missing.forEach(write -> Attempts.contentOf(write)
                    .ifPresent(
                            content -> ofRecords.put(List.of(write.partition().topic(), content), first)));
            writes.stream()
                    .filter(write -> write.isAcknowledged() && first.isBefore(write.when()))
                    .forEachOrdered(write -> {
                        ofProducers.put(List.of(write.clientId(), write.partition()), write.when());
                        write.records()
                                .forEach(record -> ofRecords.replace(
                                        List.of(write.partition().topic(), Attempts.contentOf(record)), write.when()));
                    });
        }

        /** Returns true if the application has sent the key and the value of the first record again. */
        boolean hasRecordOf(Write write) {
            return Attempts.contentOf(write)
                    .map(content -> ofRecords.get(List.of(write.partition().topic(), content)))
                    .filter(write.when()::isBefore)
                    .isPresent();
        }

        boolean hasSuccessorOf(Write write) {
            return write.when()
                    .isBefore(ofProducers.getOrDefault(List.of(write.clientId(), write.partition()), write.when()));
        }
    }
}
