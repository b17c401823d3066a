package io.tidemark.chaos.internal.suite.incidents;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.ClusterInternals;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.chaos.internal.strikes.AimedIncident;
import io.tidemark.chaos.internal.strikes.Hit;
import io.tidemark.chaos.internal.strikes.Strike;
import io.tidemark.chaos.internal.suite.report.Cell;
import io.tidemark.chaos.internal.suite.report.RunProgress;
import io.tidemark.chaos.internal.suite.report.TestFindings;
import io.tidemark.internal.audit.Finding;
import io.tidemark.internal.audit.Target;
import io.tidemark.internal.audit.origins.Subjects;
import io.tidemark.internal.clients.calls.ObservedProducer;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.settings.Incident;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** Chooses the incidents of one test on one cluster: one that is untried, and further ones while they have cost less than a second. Thread-safe. */
final class IncidentChoice implements AutoCloseable {
    private static final long BUDGET_MS = 1_000;

    /** An incident that has missed a client so often is not tried there again. */
    private static final int MOST_MISSES = 2;

    /** A restart of an only broker takes a producer's metadata away for less than this time. */
    private static final long WITHOUT_METADATA_MS = 10_000;

    final AimedIncident incidents;

    private final Cluster cluster;
    private final Set<Incident> chosen;
    private final ClientRows rows;
    private final TestFindings findings;
    private final List<Cell> ofRun = RunProgress.current().tried();
    private final List<Cell> ofCluster;
    private final List<Hit> hits = new CopyOnWriteArrayList<>();

    /** What all tests have tried on a cluster, also those that are still running. */
    private record History(List<Cell> tried) {}

    IncidentChoice(Cluster cluster, Set<Incident> chosen, ClientRows rows, TestFindings findings) {
        this.cluster = cluster;
        this.chosen = chosen;
        this.rows = rows;
        this.findings = findings;
        this.ofCluster = ClusterInternals.attached(
                        cluster, History.class, () -> new History(new CopyOnWriteArrayList<>()))
                .tried;
        this.incidents = AimedIncident.series(cluster, this::aimsAt, this::onHit);
    }

    private boolean aimsAt(Strike strike, Target target) {
        // A pipeline with transactions has a row of each kind, and so meets both crashes.
        return strike != (target instanceof Target.Writer ? Strike.BEFORE_COMMIT : Strike.AFTER_COMMIT)
                && isUntried(target, strike.incident())
                && !rows.isInput(target)
                && (strike != Strike.REORDERED || hasSeveralSends(target))
                && hasTime()
                && (strike != Strike.RESTART || isLikeThreeBrokers());
    }

    private boolean isUntried(Target target, Incident incident) {
        return chosen.contains(incident)
                && rows.canMeet(target, incident)
                && placeOf(target, incident)
                        .filter(place -> Stream.of(ofRun, ofCluster)
                                .allMatch(tried ->
                                        Collections.frequency(tried, place.with(Cell.Result.MISSED)) < MOST_MISSES
                                                && tried.stream()
                                                        .noneMatch(cell -> cell.isHit()
                                                                && cell.place().equals(place))))
                        .isPresent();
    }

    Optional<Cell> placeOf(Target target, Incident incident) {
        return rows.rowOf(target).map(row -> new Cell(row, incident, Cell.Result.NOT_HIT, 0));
    }

    private boolean hasSeveralSends(Target target) {
        return rows.observed(target)
                .map(producer -> producer.pending().limit(2).count() == 2)
                .orElse(true);
    }

    private boolean hasTime() {
        return hits.isEmpty()
                || Hit.stallMs(hits, ClusterAccount.keeperOf(cluster).copy()) < BUDGET_MS;
    }

    /** A client that loses its only broker forgets all topics (KIP-899), so its next send blocks. With three brokers, it would not. */
    private boolean isLikeThreeBrokers() {
        Subjects subjects = Subjects.of(cluster);
        Optional<ObservedProducer> hurried = ClusterAccount.connected(cluster).stream()
                .filter(_ -> cluster.brokers().size() == 1)
                .flatMap(id -> subjects.observedProducers(id).stream().limit(1))
                .filter(producer -> producer.maxBlockMs() < WITHOUT_METADATA_MS)
                .findFirst();
        hurried.ifPresent(producer -> findings.add(Finding.gap("It has max.block.ms=" + producer.maxBlockMs()
                        + ", so the incident [restart] needs a cluster with several brokers.")
                .about(subjects.producer(producer.id(), false))));
        return hurried.isEmpty();
    }

    private void onHit(Hit hit) {
        hits.add(hit);
        targetsOf(hit)
                .forEach(target ->
                        note(target, hit.strike().incident(), hit.miss().isEmpty()));
    }

    /** A restart also meets each connected producer that has written during the test, and each connected consumer. */
    Stream<Target> targetsOf(Hit hit) {
        if (hit.strike() != Strike.RESTART) {
            return Stream.of(hit.target());
        }
        Account account = ClusterAccount.of(cluster);
        Stream<Target> readers = account.clients().values().stream()
                .filter(client -> client.hasSent(ApiKey.FETCH, ApiKey.SHARE_FETCH))
                .map(client -> new Target.Reader(client.id(), client.groupId(), ""));
        return Stream.concat(
                Stream.of(hit.target()),
                Stream.concat(rows.targetsIn(account).stream(), readers)
                        .filter(other -> hit.connected().contains(other.clientId())));
    }

    private void note(Target target, Incident incident, boolean isHit) {
        placeOf(target, incident)
                .map(place -> place.with(isHit ? Cell.Result.SURVIVED : Cell.Result.MISSED))
                .ifPresent(cell -> {
                    ofCluster.add(cell);
                    if (!isHit) {
                        findings.add(cell);
                    }
                });
    }

    /**
     * Gives the application a moment for the writes and commits that are still to be struck, because most tests end as soon as they see its output. A
     * group that has had no restart then gets one.
     */
    void finish() {
        Wait moment = Wait.upTo(BUDGET_MS, "the work of the application").backingOff(Duration.ofMillis(5));
        moment.until(() -> !hasUnsentRecords());
        moment.until(this::groupsAtWork, List::isEmpty).forEach(group -> note(group, Incident.COMMIT, false));
        Set<String> connected = ClusterAccount.connected(cluster);
        for (Target target : rows.targetsIn(ClusterAccount.of(cluster))) {
            if (target instanceof Target.Reader reader && connected.contains(reader.clientId())) {
                incidents.offerRestart(reader);
            }
        }
    }

    private boolean hasUnsentRecords() {
        Subjects subjects = Subjects.of(cluster);
        return ClusterAccount.connected(cluster).stream()
                .flatMap(id -> subjects.observedProducers(id).stream().flatMap(ObservedProducer::pending))
                .anyMatch(send -> rows.isOfThisTest(send)
                        && !subjects.isOfTest(send.producer().id(), send.site()));
    }

    private List<Target> groupsAtWork() {
        Subjects subjects = Subjects.of(cluster);
        return rows.targetsIn(ClusterAccount.of(cluster)).stream()
                .filter(target -> target instanceof Target.Reader
                        && isUntried(target, Incident.COMMIT)
                        && subjects.observedConsumer(target.clientId())
                                .filter(consumer -> consumer.isOpen()
                                        && !consumer.isDrivenByTest()
                                        && consumer.owesCommit(
                                                lastCommitOf(target).nanos()))
                                .isPresent()
                        && hasTime())
                .toList();
    }

    /** Returns the start of the test if no commit has arrived, so that the commits of earlier tests are not awaited. */
    private When lastCommitOf(Target target) {
        return incidents.lastCommitOf(target.clientId()).orElse(rows.start);
    }

    /** Returns true if any test has had an incident on the cluster. */
    boolean hasHistory() {
        return !ofCluster.isEmpty();
    }

    @Override
    public void close() {
        incidents.close();
    }
}
