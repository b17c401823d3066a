package io.tidemark.chaos.internal.suite.incidents;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.ClusterInternals;
import io.tidemark.chaos.internal.strikes.AimedIncident;
import io.tidemark.chaos.internal.strikes.Hit;
import io.tidemark.chaos.internal.strikes.Strike;
import io.tidemark.chaos.internal.suite.repeat.FailureMark;
import io.tidemark.chaos.internal.suite.report.Cell;
import io.tidemark.chaos.internal.suite.report.Observation;
import io.tidemark.chaos.internal.suite.report.Section;
import io.tidemark.chaos.internal.suite.report.TestFindings;
import io.tidemark.internal.audit.Audit;
import io.tidemark.internal.audit.AuditFinding;
import io.tidemark.internal.audit.Target;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.Write;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.settings.Incident;
import io.tidemark.state.TimelineEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One cluster during one run of a test: it may carry an incident, and is audited afterwards. */
final class IncidentTrial implements AutoCloseable {
    /** A second more than the default of {@code auto.commit.interval.ms}. */
    private static final Duration FOR_COMMIT = Duration.ofSeconds(6);

    private final Cluster cluster;
    private final Set<Incident> incidents;
    private final ClientRows rows;
    private final Optional<IncidentOffer> ordered;
    private final Predicate<IncidentOffer> isWanted;
    private final Audit audit;
    private final AimedIncident incident;

    /** Says that a cluster has had an incident, of which a later test may find a repeated record or a moved leader. */
    private static final class History {
        volatile boolean hasHadIncident;
    }

    /**
     * @param ordered the offer for which the test is repeated
     * @param isWanted tells whether to strike a place
     */
    IncidentTrial(
            Cluster cluster,
            Set<Incident> incidents,
            Optional<IncidentOffer> ordered,
            Predicate<IncidentOffer> isWanted) {
        this.cluster = cluster;
        this.incidents = incidents;
        this.rows = new ClientRows(cluster);
        this.ordered = ordered;
        this.audit = Audit.on(cluster);
        this.isWanted = isWanted;
        this.incident = AimedIncident.on(cluster, this::aimsAt);
    }

    private boolean aimsAt(Strike strike, Target target) {
        boolean isWriter = target instanceof Target.Writer;
        // A pipeline with transactions has a row of each kind, and so meets both crashes.
        return strike != (isWriter ? Strike.BEFORE_COMMIT : Strike.AFTER_COMMIT)
                && incidents.contains(strike.incident())
                && placeOf(target, strike.incident())
                        .filter(place -> isWanted.test(
                                new IncidentOffer(place, rows.kindOf(target).orElse(""), isWriter, false)))
                        .isPresent();
    }

    /**
     * Waits for a commit that is still to be struck, because most tests end when they see the output, a moment before the commit.
     * Returns the place for which it has waited in vain.
     */
    private Optional<Cell> awaitCommit() {
        return Wait.upTo(FOR_COMMIT, "a commit")
                .every(Duration.ofMillis(20))
                .until(
                        () -> {
                            Account account = ClusterAccount.of(cluster);
                            Set<String> connected = ClusterAccount.connected(cluster);
                            return EndedGroups.lastDeliveries(account, audit.start()).values().stream()
                                    .filter(last -> !hasBegun() && connected.contains(last.clientId()))
                                    .filter(EndedGroups.hasUncommittedInput(account))
                                    .map(last -> new Target.Reader(last.clientId(), last.groupId(), ""))
                                    .filter(reader -> aimsAt(Strike.BEFORE_COMMIT, reader))
                                    .flatMap(reader -> placeOf(reader, Incident.COMMIT).stream())
                                    .findFirst();
                        },
                        Optional::isEmpty);
    }

    private Optional<Cell> placeOf(Target target, Incident kind) {
        return ordered.filter(
                        offer -> offer.isOnlyOfKind() && rows.kindOf(target).equals(Optional.of(offer.kind())))
                .map(offer -> offer.place().row())
                .or(() -> rows.rowOf(target))
                .map(row -> new Cell(row, kind, Cell.Result.NOT_HIT, 0));
    }

    boolean hasBegun() {
        return incident.hasBegun();
    }

    /** Returns true if a test has ended after an incident on the cluster. */
    boolean hasHadIncident() {
        return history().hasHadIncident;
    }

    private History history() {
        return ClusterInternals.attached(cluster, History.class, History::new);
    }

    /** Returns the incidents that the requests of the test could have triggered, those of producers first. */
    List<IncidentOffer> offers() {
        Account account = ClusterAccount.of(cluster);
        List<Target> targets = targetsIn(account);
        List<IncidentOffer> offers = new ArrayList<>();
        for (Target target : targets) {
            String kind = rows.kindOf(target).orElse("");
            boolean isAlone = targets.stream()
                    .allMatch(other -> !rows.kindOf(other).equals(rows.kindOf(target))
                            || rows.rowOf(other).equals(rows.rowOf(target)));
            incidents.stream()
                    .filter(each ->
                            target.canMeet(each) && (each != Incident.REORDERED || hasSeveralRecords(target, account)))
                    .flatMap(each -> placeOf(target, each).stream())
                    .forEachOrdered(place ->
                            offers.add(new IncidentOffer(place, kind, target instanceof Target.Writer, isAlone)));
        }
        return offers;
    }

    private boolean hasSeveralRecords(Target target, Account account) {
        return writesIn(account)
                .filter(write ->
                        write.isAcknowledged() && Target.Writer.of(write).equals(target))
                .collect(Collectors.groupingBy(
                        Write::partition,
                        Collectors.summingInt(write -> write.batch().recordCount())))
                .values()
                .stream()
                .anyMatch(records -> records > 1);
    }

    private Stream<Write> writesIn(Account account) {
        return account.writes().stream().filter(write -> audit.start().isBefore(write.when()));
    }

    private List<Target> targetsIn(Account account) {
        return Stream.<Target>concat(
                        writesIn(account).map(Target.Writer::of),
                        account.deliveries().stream()
                                .filter(delivery -> audit.start().isBefore(delivery.when()))
                                .map(delivery -> new Target.Reader(delivery.clientId(), delivery.groupId(), "")))
                .distinct()
                .filter(target -> rows.rowOf(target).isPresent())
                .toList();
    }

    /**
     * Waits for the end of the incident, and audits.
     *
     * @param hasFailed true if the test method has failed
     * @param isControl true to look for silent consumers although there was no incident
     * @param evidence returns the URI of the evidence for a subject
     * @param command returns the options with which a user repeats an incident
     */
    Attempt end(
            boolean hasFailed, boolean isControl, UnaryOperator<String> evidence, Function<Incident, String> command) {
        Optional<Cell> uncommitted = !hasFailed && !cluster.isClosed() ? awaitCommit() : Optional.empty();
        incident.close();
        history().hasHadIncident |= hasBegun();
        Attempt attempt = Attempt.none();
        Account before = ClusterAccount.of(cluster);
        for (Target target : targetsIn(before)) {
            Stream.of(Incident.values())
                    .filter(kind -> incidents.contains(kind) || !target.canMeet(kind))
                    .forEach(kind -> placeOf(target, kind)
                            .ifPresent(place -> attempt.found()
                                    .add(target.canMeet(kind) ? place : place.with(Cell.Result.IMPOSSIBLE))));
        }
        try {
            Optional<Hit> hit = incident.result().join();
            if (hit.isPresent()) {
                return judge(hit.get(), attempt, evidence, command);
            }
            if (isControl) {
                Stream.concat(audit.result().findings().stream(), EndedGroups.of(cluster, audit.start(), group -> true))
                        .filter(finding -> finding.type() == AuditFinding.Type.STUCK)
                        .flatMap(finding -> placeOf(finding.target(), Incident.RESTART).stream())
                        .forEach(attempt.silence()::add);
            }
            return new Attempt(uncommitted, attempt.found(), attempt.silence(), "");
        } catch (RuntimeException e) {
            String reason = "The incident or its audit has ended early: " + FailureMark.beginningOf(e);
            Observation.of(Section.GAP, reason).publish(attempt.found());
            return new Attempt(Optional.empty(), attempt.found(), attempt.silence(), hasBegun() ? reason : "");
        }
    }

    private Attempt unchecked(Hit hit, Attempt attempt, Optional<Cell> struck, String reason) {
        Observation.of(Section.GAP, reason).publish(attempt.found());
        return new Attempt(
                struck, attempt.found(), attempt.silence(), IncidentFacts.of(hit, audit.start()) + " " + reason);
    }

    private Attempt judge(
            Hit hit, Attempt attempt, UnaryOperator<String> evidence, Function<Incident, String> command) {
        Incident kind = hit.strike().incident();
        Optional<Cell> struck = placeOf(hit.target(), kind);
        if (cluster.isClosed()) {
            return unchecked(hit, attempt, struck, "The test has closed its cluster before the audit.");
        }
        if (hasOwnFaults()) {
            return unchecked(
                    hit,
                    attempt,
                    struck,
                    "The test injects faults of its own, so the harm of an incident cannot be told from theirs.");
        }
        Audit.Result result = audit.result(hit.begin(), hit.end());
        result.gaps().forEach(gap -> Observation.of(Section.GAP, gap).publish(attempt.found()));
        boolean isChecked = hit.miss().isEmpty() && result.gaps().isEmpty();
        if (isChecked) {
            Stream.concat(
                            Stream.of(hit.target()),
                            targetsIn(result.account()).stream().filter(other -> hasMet(other, hit)))
                    .flatMap(target -> placeOf(target, kind).stream())
                    .forEach(place -> attempt.found().add(place.with(Cell.Result.SURVIVED)));
        }
        List<AuditFinding> findings = Stream.concat(
                        result.findings().stream(), EndedGroups.withWorkLeft(cluster, audit.start()))
                .toList();
        for (AuditFinding finding : findings) {
            TestFindings into = finding.type() == AuditFinding.Type.STUCK ? attempt.silence() : attempt.found();
            placeOf(finding.target(), kind).ifPresent(place -> {
                String subject = rows.subjectOf(finding.target());
                into.add(new Cell(
                        place.row(), kind, Cell.Result.valueOf(finding.type().name()), finding.count()));
                Observation.of(sectionOf(finding.type()), hit.description() + ". " + finding.description())
                        .about(subject)
                        .withCure(finding.cure())
                        .withCommand(command.apply(kind))
                        .withEvidence(evidence.apply(subject))
                        .publish(into);
            });
        }
        if (attempt.found().cells().stream().anyMatch(Cell::isHit)) {
            attempt.found().addStall(hit.stallMs(result.account()));
        }
        return new Attempt(
                struck,
                attempt.found(),
                attempt.silence(),
                IncidentFacts.of(hit, audit.start()) + " " + IncidentFacts.ofAudit(hit, result, findings, rows));
    }

    private boolean hasOwnFaults() {
        return cluster.timeline().stream()
                .filter(event -> event.kind() == TimelineEvent.Kind.FAULT
                        && event.timestampMs() > audit.start().timeMs())
                .anyMatch(event -> !incident.wasAnyUnderWayAt(event.timestampMs()));
    }

    /** A restart meets each connected client, and the commit of a transaction all topics of its producer. */
    private static boolean hasMet(Target other, Hit hit) {
        return hit.strike() == Strike.RESTART
                ? hit.connected().contains(other.clientId())
                : hit.strike() == Strike.AFTER_COMMIT
                        && other.clientId().equals(hit.target().clientId());
    }

    private static Section sectionOf(AuditFinding.Type type) {
        if (type.isHarm()) {
            return Section.HARM;
        }
        return type == AuditFinding.Type.REPEATED ? Section.REPEAT : Section.RISK;
    }

    @Override
    public void close() {
        try (audit) {
            incident.close();
        }
    }
}
