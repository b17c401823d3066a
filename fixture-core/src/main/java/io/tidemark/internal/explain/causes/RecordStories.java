package io.tidemark.internal.explain.causes;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.ClusterInternals;
import io.tidemark.TopicHandle;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.content.files.RecordScan;
import io.tidemark.internal.content.records.HeapBudget;
import io.tidemark.internal.content.records.ReplicaRecords;
import io.tidemark.internal.explain.causes.ProducerCauses.Copy;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.nodes.account.Write;
import io.tidemark.internal.observe.inspection.PartitionInspection;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TransactionOutcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Tells an assertion what has happened to the records that it misses, or finds twice. */
public final class RecordStories {
    private static final int MOST_TOLD = 3;
    private static final int MOST_WRITES = 20;

    private final TopicHandle topic;
    private final Cluster cluster;
    private final Account account;
    private final Optional<When> testStart;
    private boolean hasToldCause;

    public RecordStories(TopicHandle topic) {
        this.topic = topic;
        this.cluster = topic.cluster();
        this.account = ClusterAccount.of(cluster);
        this.testStart = ClusterAccount.testStart(cluster);
    }

    /** Returns true if a sentence has named more than a hint, so that the message of the failure needs no further cause. */
    public boolean hasToldCause() {
        return hasToldCause;
    }

    private String tell(Cause cause) {
        hasToldCause |= cause.weight() != Cause.Weight.HINT && !isEarlier(cause.when());
        return cause.text();
    }

    /** Returns a sentence for each of the first values. */
    public List<String> ofMissing(List<String> values) {
        return values.stream()
                .distinct()
                .limit(MOST_TOLD)
                .flatMap(value -> ofMissing(value).map(story -> Words.inSentence(value) + " " + story).stream())
                .toList();
    }

    private Optional<String> ofMissing(String value) {
        Optional<Write> last = account.writes().stream()
                .filter(write ->
                        write.records().stream().anyMatch(record -> value.equals(ReplicaRecords.exactValue(record))))
                .reduce((earlier, later) -> isHere(earlier) && !isHere(later) ? earlier : later);
        if (last.filter(this::isHere).isPresent()) {
            return fateOf(last.get(), factsOf(List.of(last.get())))
                    .map(fate -> isEarlier(last.get()) ? "(from before this test) " + fate : fate);
        }
        boolean knowsAll = ClusterAccount.isKept(cluster)
                && account.hasAllWrites()
                && account.writes().stream().filter(this::isHere).allMatch(RecordStories::isLegible);
        if (!knowsAll) {
            return ofLostWrites().stream().findFirst().map(story -> "may be in this write: " + story);
        }
        return Optional.of((hasOlderRecords()
                                ? "was not sent to %s by a client since the cluster started or was reset"
                                : "was never sent to %s by a client")
                        .formatted(topic.name())
                + last.map(this::elsewhere).orElse(", as far as the brokers have seen"));
    }

    /** Returns true if a partition has records from before the account, as those of saved data are. */
    private boolean hasOlderRecords() {
        return cluster.partitionsNow().stream()
                .filter(state -> state.topic().equals(topic.name())
                        && state.highWatermark().orElse(0) > 0)
                .anyMatch(state -> account.writes().stream()
                        .noneMatch(write ->
                                write.covers(0) && write.partition().toString().equals(state.name())));
    }

    private String elsewhere(Write write) {
        String readers = Words.listed(account.deliveries().stream()
                .filter(sent -> sent.partition().equals(write.partition()) && sent.covers(write.baseOffset()))
                .map(sent -> Words.client(sent.clientId())));
        return ". " + Words.client(write.clientId()) + " sent it to " + write.partition()
                + (readers.isEmpty() ? "" : ", from where it went to " + readers);
    }

    /** Assertions compare the JSON of a value that begins with the magic byte of a schema registry. */
    private static boolean isLegible(Write write) {
        List<ReplicaRecord> records = write.records();
        return records.size() == write.batch().recordCount()
                && records.stream()
                        .noneMatch(record -> String.valueOf(record.valueText()).startsWith("\0")
                                || record.headers().stream()
                                        .anyMatch(header -> header.name().endsWith("_schema_id")));
    }

    /** Returns a sentence for each of the first among the newest writes whose records cannot be read. */
    public List<String> ofLostWrites() {
        List<Write> all = ProducerCauses.lastAttempts(
                account.writes().stream().filter(this::isHere).toList());
        List<Write> newest = all.stream()
                .skip(Math.max(0, all.size() - MOST_WRITES))
                .sorted(Comparator.comparing(write -> isEarlier(write.when())))
                .toList();
        Facts facts = factsOf(newest);
        return newest.stream()
                .flatMap(write -> fateOf(write, facts)
                        .map(fate -> (isEarlier(write) ? "Before this test: " : "") + Words.of(write) + " " + fate)
                        .stream())
                .limit(MOST_TOLD)
                .toList();
    }

    private boolean isEarlier(Write write) {
        return isEarlier(write.when());
    }

    private boolean isEarlier(When when) {
        return testStart.filter(when::isBefore).isPresent();
    }

    private boolean isHere(Write write) {
        return write.partition().topic().equals(topic.name());
    }

    private Optional<String> fateOf(Write write, Facts facts) {
        LeaderLog log = facts.logs.get(write.partition());
        return new WriteFates(facts).of(write).map(this::tell).or(() -> {
            if (log == null
                    || write.baseOffset() < log.state().lastStableOffset().orElse(Long.MAX_VALUE)) {
                return Optional.empty();
            }
            return Optional.of("is at offset " + write.baseOffset() + " of " + write.partition()
                    + (write.baseOffset() < log.state().highWatermark().orElse(0)
                            ? ", where an open transaction hides it from read_committed consumers"
                            : ", but not yet on all replicas of the ISR "
                                    + log.state().isr()));
        });
    }

    private static Predicate<ReplicaRecord> firstRecordOf(Write write) {
        return write.acks() == 0 ? WriteFates.mayBeFirstOf(write) : record -> record.offset() == write.baseOffset();
    }

    /** Of the logs, keeps only the first record of each write. */
    private Facts factsOf(List<Write> writes) {
        List<PartitionState> partitions = cluster.partitionsNow();
        List<LeaderLog> logs = new ArrayList<>();
        for (PartitionState state : partitions) {
            List<Write> here = writes.stream()
                    .filter(write -> write.partition().partition() == state.partition()
                            && write.partition().topic().equals(state.topic()))
                    .toList();
            if (!here.isEmpty() && state.leader().isPresent()) {
                List<Predicate<ReplicaRecord>> open = here.stream()
                        .map(RecordStories::firstRecordOf)
                        .collect(Collectors.toCollection(ArrayList::new));
                List<ReplicaRecord> kept = new ArrayList<>();
                around(here, state).forEach(record -> {
                    if (open.removeIf(isFirst -> isFirst.test(record))) {
                        kept.add(record);
                    }
                });
                logs.add(new LeaderLog(state, kept, 0));
            }
        }
        return new Facts(account, partitions, logs, cluster::timeline);
    }

    /** Selects the part of the leader's log in which writes begin. A write with {@code acks=0} has no known offset. */
    private RecordScan around(List<Write> writes, PartitionState state) {
        RecordScan log = new PartitionInspection(
                        ClusterInternals.running(cluster).nodes(),
                        writes.getFirst().partition())
                .on(state.leader().orElseThrow(), state);
        LongSummaryStatistics offsets = writes.stream()
                .mapToLong(Write::baseOffset)
                .filter(offset -> offset >= 0)
                .summaryStatistics();
        return writes.stream().anyMatch(write -> write.acks() == 0)
                ? log
                : log.from(offsets.getMin()).below(offsets.getMax() + 1);
    }

    /**
     * Returns a sentence for each of the first values that occur more than once.
     *
     * @param records passes on the records in which they are counted, each with its partition
     */
    public List<String> ofRepeated(List<String> values, Consumer<ObjIntConsumer<ReplicaRecord>> records) {
        if (values.isEmpty()) {
            return List.of();
        }
        HeapBudget budget = new HeapBudget("The copies of values in " + topic.name(), "Check fewer records");
        Map<String, Copies> copies = new LinkedHashMap<>();
        values.stream().distinct().limit(Diagnosis.MOST_EXAMINED).forEach(value -> copies.put(value, new Copies()));
        records.accept((record, partition) -> {
            Copies same = copies.get(String.valueOf(ReplicaRecords.exactValue(record)));
            if (same != null) {
                same.add(new Copy(new TopicPartition(topic.name(), partition), record), budget);
            }
        });
        ProducerCauses causes = new ProducerCauses(new Facts(account, List.of(), List.of(), cluster::timeline));
        return copies.values().stream()
                .filter(same -> same.count > 1)
                .limit(MOST_TOLD)
                .map(same -> same.aborted == null
                        ? tell(causes.duplicate(same.kept, same.count))
                        : Words.of(same.aborted.record()) + " at " + same.aborted
                                + " belongs to an aborted transaction, which readCommitted() leaves out")
                .toList();
    }

    /** Counts the records with one value, and keeps the first ones and the last. */
    private static final class Copies {
        final List<Copy> kept = new ArrayList<>();
        long count;

        @Nullable
        Copy aborted;

        void add(Copy copy, HeapBudget budget) {
            count++;
            if (kept.size() > Diagnosis.MOST_EXAMINED) {
                kept.set(Diagnosis.MOST_EXAMINED, copy);
            } else {
                budget.add(copy.record());
                kept.add(copy);
            }
            if (aborted == null && copy.record().transactionOutcome() == TransactionOutcome.ABORTED) {
                aborted = copy;
            }
        }
    }
}
