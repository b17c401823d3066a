package io.tidemark.internal.explain.evidence;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.HabitControl;
import io.tidemark.evidence.Evidence;
import io.tidemark.internal.content.logged.LoggedError;
import io.tidemark.internal.content.secrets.KnownSecrets;
import io.tidemark.internal.explain.causes.Cause;
import io.tidemark.internal.explain.causes.CommitEvent;
import io.tidemark.internal.explain.causes.ControllerCause;
import io.tidemark.internal.explain.causes.Diagnosis;
import io.tidemark.internal.explain.causes.Facts;
import io.tidemark.internal.explain.causes.FailedAssertions;
import io.tidemark.internal.explain.causes.FailedAssertions.Failed;
import io.tidemark.internal.explain.causes.Failure;
import io.tidemark.internal.explain.causes.FailureTrace;
import io.tidemark.internal.explain.causes.Findings;
import io.tidemark.internal.explain.causes.LastKill;
import io.tidemark.internal.explain.causes.LeaderLog;
import io.tidemark.internal.explain.causes.Links;
import io.tidemark.internal.explain.causes.Moment;
import io.tidemark.internal.explain.causes.PartitionFindings;
import io.tidemark.internal.explain.causes.ServiceErrors;
import io.tidemark.internal.explain.causes.Symptom;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.observe.inspection.SubscribedGroup;
import io.tidemark.internal.observe.timeline.FaultLog;
import io.tidemark.state.ClusterState;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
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
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the evidence of a cluster in bounded memory. A part that cannot be read becomes a warning among the events, and
 * does not hide the others. Not thread-safe.
 */
public final class EvidenceCollector {
    /** The subject of the warnings about what is missing. */
    static final String SUBJECT = "evidence";

    /** The time of a test whose start is unknown. */
    public static final Duration WHOLE_LIFE = Duration.ofDays(10_000);

    private static final int MOST_RECORDS = 2_000;
    private static final long MOST_BYTES = 8L << 20;
    private static final int OBJECT_BYTES = 100;

    private final Cluster cluster;
    private final SortedMap<String, List<ReplicaRecord>> records = new TreeMap<>();
    private final SortedMap<String, SortedMap<String, Long>> lags = new TreeMap<>();
    private final List<String> gaps = new ArrayList<>();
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
    private @Nullable Links links;

    /** What was read before the cluster was closed; null if the cluster itself is read. */
    private final @Nullable EvidenceCollector kept;

    /** Holds what was read of a cluster before it was closed. */
    private static final class Kept {
        volatile @Nullable EvidenceCollector collector;
    }

    public EvidenceCollector(Cluster cluster) {
        this.cluster = cluster;
        this.kept = cluster.isClosed() ? HabitControl.attached(cluster, Kept.class, Kept::new).collector : null;
    }

    /** Reads a cluster that is about to be closed, so that its evidence can still be collected afterwards. */
    static void keep(Cluster cluster) {
        if (!cluster.isClosed()) {
            EvidenceCollector collector = new EvidenceCollector(cluster);
            collector.readCluster(true, WHOLE_LIFE);
            HabitControl.attached(cluster, Kept.class, Kept::new).collector = collector;
        }
    }

    private void readCluster(boolean forCauses, Duration testTime) {
        Predicate<PartitionState> isOfTest = ClusterAccount.isOfTest(cluster, System.nanoTime() - testTime.toNanos());
        // Before the logs, so that they have all that it calls acknowledged.
        Optional<Account> account = forCauses
                ? read("the account of clients", () -> Optional.of(ClusterAccount.of(cluster)), Optional.empty())
                : Optional.empty();
        partitions = read(
                "the partitions",
                () -> cluster.partitionsNow().stream().filter(isOfTest).toList(),
                List.of());
        timeline = read("the timeline", cluster::timeline, List.of());
        sentences = read("the faults", () -> ClusterAccount.inSentences(cluster, timeline), timeline);
        description = read(
                "the state of the nodes",
                () -> ClusterAccount.describe(cluster, isOfTest),
                "Cluster " + cluster.clusterId() + " (seed " + cluster.seed() + ")");
        readRecords(partitions, CommitEvent.latest(timeline));
        if (account.isPresent()) {
            last = read(
                    "the causes",
                    () -> Optional.of(Moment.of(cluster, account.get(), partitions, groups())),
                    Optional.empty());
            nodes = read(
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
    public Evidence collect(String title, @Nullable Throwable failure, @Nullable Duration testTime) {
        Optional<When> testStart = Optional.ofNullable(testTime)
                .map(time -> ClusterAccount.at(cluster, System.nanoTime() - time.toNanos()));
        if (kept == null) {
            readCluster(testStart.isPresent(), Objects.requireNonNullElse(testTime, WHOLE_LIFE));
        } else {
            copy(kept);
        }
        List<TimelineEvent> events = new ArrayList<>(sentences);
        testStart.ifPresent(start -> markStart(events, start));
        long endMs = events.isEmpty() ? 0 : events.get(events.size() - 1).timestampMs();
        String trace = failure == null ? "" : FailureTrace.of(failure).text();
        read(
                "the secrets in records",
                () -> {
                    EvidenceSecrets.note(events, records, trace);
                    return true;
                },
                false);
        Optional<Failed> assertion = failure == null
                ? Optional.empty()
                : read("the failed assertion", () -> FailedAssertions.behind(cluster, failure), Optional.empty());
        if (testStart.isPresent() && last.isPresent()) {
            When start = testStart.get();
            Moment moment = assertion
                    .map(Failed::moment)
                    .filter(then -> start.isBefore(then.account().now()))
                    .orElse(last.get());
            events.addAll(read(
                    "the causes",
                    () -> assertion.isEmpty()
                            ? causes(moment, events, start, Symptom.of(trace), endMs)
                            : findingsAt(
                                    moment,
                                    events,
                                    start,
                                    Symptom.of(assertion.get().mismatch()),
                                    trace),
                    List.of()));
        }
        gaps.stream().distinct().forEach(gap -> events.add(gapAt(endMs, gap)));
        if (assertion.isPresent()) {
            events.sort(Comparator.comparingLong(TimelineEvent::timestampMs));
        }
        return evidenceOf(title, description, events, partitions, trace);
    }

    /** Inserts the beginning of the test, unless the cluster has no earlier event. */
    private static void markStart(List<TimelineEvent> events, When start) {
        int earlier = (int) events.stream()
                .takeWhile(event -> event.timestampMs() < start.timeMs())
                .count();
        if (earlier > 0) {
            events.add(earlier, new TimelineEvent(start.timeMs(), Kind.CONNECTION, FaultLog.TEST, FaultLog.BEGINS));
        }
    }

    private static TimelineEvent gapAt(long timeMs, String gap) {
        return new TimelineEvent(timeMs, Kind.WARNING, SUBJECT, "lacks " + gap);
    }

    private Evidence evidenceOf(
            String title,
            String description,
            List<TimelineEvent> events,
            List<PartitionState> partitions,
            String trace) {
        return new Evidence(
                title,
                description,
                events,
                partitions,
                records,
                lags,
                cluster.replicaHistories(),
                cluster.connectedClients(),
                trace);
    }

    /** Returns the findings for the cluster as it was when an assertion failed. The evidence itself also has what came later. */
    private List<TimelineEvent> findingsAt(
            Moment moment, List<TimelineEvent> all, When testStart, Symptom symptom, String trace) {
        long timeMs = moment.account().now().timeMs();
        List<TimelineEvent> events = all.stream()
                .filter(event -> event.timestampMs() <= timeMs || Findings.isGap(event))
                .collect(Collectors.toCollection(ArrayList::new));
        EvidenceCollector then = new EvidenceCollector(cluster);
        then.isOfPast = true;
        then.timeline = timeline;
        then.nodes = nodes;
        then.readRecords(moment.partitions(), CommitEvent.latest(events));
        events.addAll(then.causes(moment, events, testStart, symptom, timeMs));
        gaps.addAll(then.gaps);
        gaps.forEach(gap -> events.add(gapAt(timeMs, gap)));
        return Findings.asEvents(
                EvidenceSecrets.hide(then.evidenceOf("", "", events, moment.partitions(), trace), cluster),
                symptom,
                then.links,
                timeMs);
    }

    private List<SubscribedGroup> groups() {
        return ClusterAccount.isKept(cluster)
                ? read("the members of groups", () -> ClusterAccount.groups(cluster), List.of())
                : List.of();
    }

    private List<TimelineEvent> causes(
            Moment moment, List<TimelineEvent> events, When testStart, Symptom symptom, long timeMs) {
        List<Cause> causes = new ArrayList<>(lostController(moment.account(), symptom));
        causes.addAll(read("the causes", () -> diagnose(moment, events, testStart, symptom), List.of()));
        return Stream.concat(
                        causes.stream()
                                .map(cause -> new TimelineEvent(
                                        timeMs, Kind.WARNING, cause.weight().subject(), cause.text())),
                        untouched(moment).map(partition -> Findings.unused(partition, timeMs)))
                .toList();
    }

    /** Returns the impaired partitions that this test has not used. Only the requests of clients show that, and evidence lacks them. */
    private Stream<PartitionState> untouched(Moment moment) {
        Links known = links;
        return known == null || !ClusterAccount.isKept(cluster)
                ? Stream.empty()
                : moment.partitions().stream()
                        .filter(PartitionFindings::isImpaired)
                        .filter(known::isUntouched);
    }

    private List<Cause> lostController(Account account, Symptom symptom) {
        return symptom.kind() == Symptom.Kind.UNRELATED || symptom.kind() == Symptom.Kind.VALUE || nodes.isEmpty()
                ? List.of()
                : ControllerCause.of(nodes.get(), account.now());
    }

    private List<Cause> diagnose(Moment moment, List<TimelineEvent> events, When testStart, Symptom symptom) {
        Account account = moment.account();
        boolean isKept = ClusterAccount.isKept(cluster);
        if (!isKept) {
            gaps.add("the requests of clients, which do not pass the fixture on this backend");
        } else if (!account.hasAllWrites() || !account.hasAllReads()) {
            gaps.add("the older " + (account.hasAllWrites() ? "fetches" : "writes")
                    + " of clients, so it may miss a cause");
        }

        // The diagnosis knows the faults by their short texts.
        Facts facts = new Facts(account, moment.partitions(), logs, () -> Stream.concat(
                        events.stream().filter(event -> event.kind() != Kind.FAULT),
                        timeline.stream()
                                .filter(event -> event.kind() == Kind.FAULT
                                        && event.timestampMs() <= account.now().timeMs()))
                .toList());
        Failure failure = new Failure(
                symptom,
                testStart,
                LastKill.since(cluster, testStart.nanos()),
                moment,
                facts,
                () -> ClusterAccount.of(cluster));
        links = failure.links();
        List<LoggedError> errors = ClusterAccount.errors(cluster).since(testStart.nanos());
        errors.forEach(error -> KnownSecrets.noteText(error.quote() + "\n" + error.context()));
        List<ServiceErrors.Report> ofServices =
                read("the errors of services", ServiceErrors.of(cluster)::now, List.of());
        return isKept
                ? Diagnosis.of(facts, failure, moment.groups(), errors, ofServices)
                : Diagnosis.ofErrors(facts, failure, errors, ofServices);
    }

    private <T> T read(String part, Supplier<T> reader, T otherwise) {
        try {
            return reader.get();
        } catch (RuntimeException | VirtualMachineError | LinkageError | AssertionError e) {
            gaps.add(part + ": " + e);
            return otherwise;
        }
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
                    read("the records of " + partition.name(), () -> scan(partition, committed, mostBytes), List.of()));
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
