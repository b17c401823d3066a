package io.tidemark.internal.explain.evidence;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.ClusterInternals;
import io.tidemark.internal.explain.causes.CauseSearch;
import io.tidemark.internal.explain.causes.CollectedEvidence;
import io.tidemark.internal.explain.causes.CommitEvent;
import io.tidemark.internal.explain.causes.FailedAssertions;
import io.tidemark.internal.explain.causes.FailedAssertions.Failed;
import io.tidemark.internal.explain.causes.FailureTrace;
import io.tidemark.internal.explain.causes.Gaps;
import io.tidemark.internal.explain.causes.LeaderLog;
import io.tidemark.internal.explain.causes.Moment;
import io.tidemark.internal.explain.causes.Symptom;
import io.tidemark.internal.explain.causes.TestTimeline;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.observe.inspection.SubscribedGroup;
import io.tidemark.state.ClusterState;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TransactionOutcome;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the evidence of a cluster in bounded memory. A part that cannot be read becomes a warning among the events, and
 * does not hide the others. Not thread-safe.
 */
public final class EvidenceCollector {
    /** The time of a test whose start is unknown. */
    private static final Duration WHOLE_LIFE = Duration.ofDays(10_000);

    private static final int MOST_RECORDS = 2_000;
    private static final long MOST_BYTES = 8L << 20;
    private static final int OBJECT_BYTES = 100;

    private final Cluster cluster;
    private final SortedMap<String, List<ReplicaRecord>> records = new TreeMap<>();
    private final SortedMap<String, SortedMap<String, Long>> lags = new TreeMap<>();
    private final Gaps gaps;
    private final List<LeaderLog> logs = new ArrayList<>();
    private long olderRecords;

    /** True if the states of the partitions are from an earlier moment than their logs. */
    private boolean isOfPast;

    private List<PartitionState> partitions = List.of();
    private List<TimelineEvent> timeline = List.of();
    private List<TimelineEvent> sentences = List.of();
    private String description = "";
    private Optional<Moment> last = Optional.empty();
    private Optional<ClusterState> nodes = Optional.empty();

    /** What was read before the cluster was closed; null if the cluster itself is read. */
    private final @Nullable EvidenceCollector kept;

    /** Holds what was read of a cluster before it was closed. */
    private static final class Kept {
        volatile @Nullable EvidenceCollector collector;
    }

    private EvidenceCollector(Cluster cluster, Gaps gaps) {
        this.cluster = cluster;
        this.gaps = gaps;
        this.kept = cluster.isClosed() ? ClusterInternals.attached(cluster, Kept.class, Kept::new).collector : null;
    }

    /**
     * Collects the evidence of a cluster now, and hides its secrets.
     *
     * @param testTime how long the test has run; null if that is unknown, in which case only a failure gets causes
     */
    public static CollectedEvidence collect(
            Cluster cluster, String title, @Nullable Throwable failure, @Nullable Duration testTime) {
        return new EvidenceCollector(cluster, new Gaps())
                .collect(title, failure, testTime == null && failure != null ? WHOLE_LIFE : testTime);
    }

    /** Reads a cluster that is about to be closed, so that its evidence can still be collected afterwards. */
    public static void keep(Cluster cluster) {
        if (!cluster.isClosed()) {
            EvidenceCollector collector = new EvidenceCollector(cluster, new Gaps());
            collector.readCluster(true, WHOLE_LIFE);
            ClusterInternals.attached(cluster, Kept.class, Kept::new).collector = collector;
        }
    }

    private void readCluster(boolean forCauses, Duration testTime) {
        Predicate<PartitionState> isOfTest = ClusterAccount.isOfTest(cluster, System.nanoTime() - testTime.toNanos());
        // Before the logs, so that they have all that it calls acknowledged.
        Optional<Account> account = forCauses
                ? gaps.read("the account of clients", () -> Optional.of(ClusterAccount.of(cluster)), Optional.empty())
                : Optional.empty();
        partitions = gaps.read(
                "the partitions",
                () -> cluster.partitionsNow().stream().filter(isOfTest).toList(),
                List.of());
        timeline = gaps.read("the timeline", cluster::timeline, List.of());
        sentences = gaps.read("the faults", () -> ClusterAccount.inSentences(cluster, timeline), timeline);
        description = gaps.read(
                "the state of the nodes",
                () -> ClusterAccount.describe(cluster, isOfTest),
                "Cluster " + cluster.clusterId() + " (seed " + cluster.seed() + ")");
        readRecords(partitions, CommitEvent.latest(timeline));
        if (account.isPresent()) {
            last = gaps.read(
                    "the causes",
                    () -> Optional.of(Moment.of(cluster, account.get(), partitions, groups())),
                    Optional.empty());
            nodes = gaps.read(
                    "the state of the controllers",
                    () -> ClusterAccount.isKept(cluster)
                            ? Optional.of(ClusterAccount.stateNow(cluster))
                            : Optional.empty(),
                    Optional.empty());
        }
    }

    private void copy(EvidenceCollector other) {
        partitions = other.partitions;
        timeline = other.timeline;
        sentences = other.sentences;
        description = other.description;
        last = other.last;
        nodes = other.nodes;
        records.putAll(other.records);
        lags.putAll(other.lags);
        logs.addAll(other.logs);
        gaps.addAll(other.gaps);
    }

    /** @param testTime null to look for no causes */
    private CollectedEvidence collect(String title, @Nullable Throwable failure, @Nullable Duration testTime) {
        Optional<When> testStart = Optional.ofNullable(testTime)
                .map(time -> ClusterAccount.at(cluster, System.nanoTime() - time.toNanos()));
        if (kept == null) {
            readCluster(testStart.isPresent(), Objects.requireNonNullElse(testTime, WHOLE_LIFE));
        } else {
            copy(kept);
        }
        List<TimelineEvent> events = new ArrayList<>(testStart
                .map(start -> TestTimeline.withTestStart(sentences, start.timeMs()))
                .orElse(sentences));
        long endMs = events.isEmpty() ? 0 : events.get(events.size() - 1).timestampMs();
        FailureTrace trace = FailureTrace.of(failure);
        gaps.read(
                "the secrets in records",
                () -> {
                    EvidenceSecrets.note(events, records, trace.text());
                    return true;
                },
                false);
        Optional<Failed> assertion = failure == null
                ? Optional.empty()
                : gaps.read("the failed assertion", () -> FailedAssertions.behind(cluster, failure), Optional.empty());
        if (testStart.isPresent() && last.isPresent()) {
            When start = testStart.get();
            Moment moment = assertion
                    .map(Failed::moment)
                    .filter(then -> start.isBefore(then.account().now()))
                    .orElse(last.get());
            events.addAll(gaps.read(
                    "the causes",
                    () -> {
                        Symptom symptom = assertion
                                .map(failed -> Symptom.of(failed.mismatch()))
                                .orElseGet(() -> Symptom.of(trace.text()));
                        CauseSearch search = new CauseSearch(cluster, moment, start, symptom, gaps);
                        return assertion.isEmpty()
                                ? search.causes(events, timeline, logs, nodes, endMs)
                                : findingsAt(moment, events, search, trace);
                    },
                    List.of()));
        }
        events.addAll(gaps.asEvents(endMs));
        if (assertion.isPresent()) {
            events.sort(Comparator.comparingLong(TimelineEvent::timestampMs));
        }
        return evidenceOf(title, description, events, partitions, trace);
    }

    private CollectedEvidence evidenceOf(
            String title,
            String description,
            List<TimelineEvent> events,
            List<PartitionState> partitions,
            FailureTrace trace) {
        return EvidenceSecrets.hide(
                new CollectedEvidence(
                        title,
                        description,
                        new TestTimeline(events),
                        partitions,
                        records,
                        lags,
                        cluster.replicaHistories(),
                        cluster.connectedClients(),
                        trace),
                cluster);
    }

    /** Returns the findings for the cluster as it was when an assertion failed. The evidence itself also has what came later. */
    private List<TimelineEvent> findingsAt(
            Moment moment, List<TimelineEvent> all, CauseSearch search, FailureTrace trace) {
        long timeMs = moment.account().now().timeMs();
        List<TimelineEvent> events = all.stream()
                .filter(event -> event.timestampMs() <= timeMs || Gaps.isGap(event))
                .collect(Collectors.toCollection(ArrayList::new));
        EvidenceCollector then = new EvidenceCollector(cluster, gaps);
        then.isOfPast = true;
        then.readRecords(moment.partitions(), CommitEvent.latest(events));
        events.addAll(search.causes(events, timeline, then.logs, nodes, timeMs));
        events.addAll(gaps.asEvents(timeMs));
        return search.findings(then.evidenceOf("", "", events, moment.partitions(), trace));
    }

    private List<SubscribedGroup> groups() {
        return ClusterAccount.isKept(cluster)
                ? gaps.read("the members of groups", () -> ClusterAccount.groups(cluster), List.of())
                : List.of();
    }

    private void readRecords(List<PartitionState> partitions, Map<String, Map<String, Long>> committed) {
        List<PartitionState> readable = partitions.stream()
                .filter(partition ->
                        partition.leader().isPresent() && !partition.topic().startsWith("__"))
                .toList();
        long written = readable.stream()
                .filter(partition ->
                        partition.logEndOffset(partition.leader().getAsInt()).orElse(1) > 0)
                .count();
        long mostBytes = MOST_BYTES / Math.max(1, written);
        for (PartitionState partition : readable) {
            records.put(
                    partition.name(),
                    gaps.read(
                            "the records of " + partition.name(),
                            () -> scan(partition, committed, mostBytes),
                            List.of()));
        }
        if (olderRecords > 0 && !isOfPast) {
            gaps.add(olderRecords + " older records: it keeps " + MOST_RECORDS + " of a partition, and "
                    + (MOST_BYTES >> 20) + " MiB in all");
        }
    }

    /** Counts the lags of a partition, and returns its newest records. */
    private List<ReplicaRecord> scan(
            PartitionState partition, Map<String, Map<String, Long>> committed, long mostBytes) {
        Map<String, Long> offsets = new HashMap<>();
        committed.forEach((group, all) ->
                Optional.ofNullable(all.get(partition.name())).ifPresent(offset -> offsets.put(group, offset)));
        Map<String, Long> unread = new HashMap<>();
        Deque<ReplicaRecord> newest = new ArrayDeque<>();
        AtomicLong bytes = new AtomicLong();
        AtomicLong knownFromOffset = new AtomicLong(
                keptLog(partition).map(LeaderLog::knownFromOffset).orElse(0L));
        forEachRecord(partition, record -> {
            offsets.forEach((group, offset) -> unread.merge(group, partition.lag(List.of(record), offset), Long::sum));
            newest.addLast(record);
            bytes.addAndGet(bytesOf(record));
            while (newest.size() > MOST_RECORDS || bytes.get() > mostBytes) {
                knownFromOffset.set(newest.getFirst().offset() + 1);
                bytes.addAndGet(-bytesOf(newest.removeFirst()));
                olderRecords++;
            }
        });
        offsets.keySet().forEach(group -> lags.computeIfAbsent(group, name -> new TreeMap<>())
                .put(partition.name(), unread.getOrDefault(group, 0L)));
        List<ReplicaRecord> found = List.copyOf(newest);
        logs.add(new LeaderLog(partition, found, knownFromOffset.get()));
        return found;
    }

    private Optional<LeaderLog> keptLog(PartitionState state) {
        return Stream.ofNullable(kept)
                .flatMap(earlier -> earlier.logs.stream())
                .filter(log -> log.state().name().equals(state.name()))
                .findFirst();
    }

    /** For an earlier state, leaves out later records, and opens the transaction again that held the last stable offset back. */
    private void forEachRecord(PartitionState state, Consumer<ReplicaRecord> action) {
        int leader = state.leader().getAsInt();
        long endOffset = isOfPast ? state.logEndOffset(leader).orElse(Long.MAX_VALUE) : Long.MAX_VALUE;
        long stableOffset = isOfPast ? state.lastStableOffset().orElse(-1) : -1;
        Set<Long> openProducers = new HashSet<>();
        Consumer<ReplicaRecord> asItWas = record -> {
            if (record.offset() == stableOffset && record.transactionOutcome() != TransactionOutcome.PLAIN) {
                openProducers.add(record.producerId());
            }
            if (record.offset() < endOffset) {
                action.accept(
                        openProducers.contains(record.producerId())
                                ? record.withOutcome(TransactionOutcome.OPEN)
                                : record);
            }
        };
        if (kept == null) {
            cluster.partition(state.topic(), state.partition()).forEachRecordOn(leader, asItWas);
        } else {
            keptLog(state).ifPresent(log -> log.records().forEach(asItWas));
        }
    }

    private static long bytesOf(ReplicaRecord record) {
        long bytes = bytesOf(record.key()) + bytesOf(record.value());
        for (ReplicaRecord.Header header : record.headers()) {
            bytes += header.name().length() + bytesOf(header.value());
        }
        return bytes;
    }

    private static long bytesOf(byte @Nullable [] data) {
        return OBJECT_BYTES + (data == null ? 0L : data.length);
    }
}
