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
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the evidence of a cluster in bounded memory. A part that cannot be read becomes a warning among the events, and
 * does not hide the others. Not thread-safe.
 */
public final class EvidenceCollector {
    /** The time of a test whose start is unknown. */
    private static final Duration WHOLE_LIFE = Duration.ofDays(10_000);

    private static final long MOST_BYTES = 8L << 20;

    private final Cluster cluster;
    private final SortedMap<String, List<ReplicaRecord>> records = new TreeMap<>();
    private final SortedMap<String, SortedMap<String, Long>> lags = new TreeMap<>();
    private final Gaps gaps;
    private final Map<String, LeaderLog> logs = new HashMap<>();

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
        logs.putAll(other.logs);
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
        long endMs = events.isEmpty() ? 0 : events.getLast().timestampMs();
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
                                ? search.causes(events, timeline, List.copyOf(logs.values()), nodes, endMs)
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
        events.addAll(search.causes(events, timeline, List.copyOf(then.logs.values()), nodes, timeMs));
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
        if (kept == null && !readable.isEmpty()) {
            gaps.read(
                    "the writes that are under way",
                    () -> {
                        ClusterAccount.settle(cluster, readable);
                        return true;
                    },
                    false);
        }
        Map<String, Map<String, Long>> byPartition = new HashMap<>();
        committed.forEach((group, offsets) -> offsets.forEach((name, offset) ->
                byPartition.computeIfAbsent(name, first -> new HashMap<>()).put(group, offset)));
        long olderRecords = 0;
        boolean isEstimate = false;
        for (PartitionState partition : readable) {
            String name = partition.name();
            Map<String, Long> offsets = byPartition.getOrDefault(name, Map.of());
            LogSummary summary = gaps.read(
                            "the records of " + name,
                            () -> Optional.of(summaryOf(partition, offsets.values(), mostBytes)),
                            Optional.<LogSummary>empty())
                    .orElse(null);
            records.put(name, summary == null ? List.of() : summary.log().records());
            if (summary != null) {
                logs.put(name, summary.log());
                offsets.forEach((group, offset) -> lags.computeIfAbsent(group, first -> new TreeMap<>())
                        .put(name, summary.lags().getOrDefault(offset, 0L)));
                olderRecords += summary.olderRecords();
                isEstimate |= summary.isEstimate();
            }
        }
        if (olderRecords > 0 && !isOfPast) {
            gaps.add((isEstimate ? "up to " : "") + olderRecords + " older records: it keeps " + LogSummary.MAX_RECORDS
                    + " of a partition, and " + (MOST_BYTES >> 20) + " MiB in all");
        }
    }

    private LogSummary summaryOf(PartitionState state, Collection<Long> committed, long maxBytes) {
        return kept == null
                ? LogSummary.of(state, ClusterAccount.logOf(cluster, state), isOfPast, committed, maxBytes)
                : LogSummary.ofPast(
                        state, kept.logs.getOrDefault(state.name(), new LeaderLog(state, List.of(), 0)), committed);
    }
}
