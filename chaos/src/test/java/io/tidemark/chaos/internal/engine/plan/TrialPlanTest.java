package io.tidemark.chaos.internal.engine.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.injection.ApplicationProfile;
import io.tidemark.chaos.internal.engine.injection.StepFaults;
import io.tidemark.chaos.internal.engine.injection.Trial;
import io.tidemark.chaos.internal.engine.report.ReportText;
import io.tidemark.chaos.internal.engine.result.Coverage;
import io.tidemark.chaos.internal.engine.result.Extent;
import io.tidemark.chaos.internal.engine.result.Gap;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.Steps;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle.Membership;
import io.tidemark.requests.ClientFault;
import io.tidemark.requests.FaultKind;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrialPlanTest {
    private static final Step FETCH = Steps.FETCH;
    private static final Step SELECT = Steps.query("db", "select");
    private static final Step INSERT = Steps.write("db", "insert");
    private static final Step SEND = Step.send(0, "bills", false);
    private static final Step COMMIT = Steps.OFFSET_COMMIT;
    private static final Step ATOMIC_SEND = Step.send(0, "mails", true);
    private static final Step END = Steps.END_TXN;

    private final Set<ClientFault> kinds = StepFaults.byDefault();
    private final Set<Step> opaque = new HashSet<>();
    private final Coverage coverage = new Coverage();
    private OptionalInt kills = OptionalInt.empty();
    private String firstTrial = "";
    private String onlyTrial = "";

    @Test
    void hasAZombieBeforeEachRequestThatItCannotRead() {
        Step find = Steps.write("db", "find");
        opaque.addAll(List.of(find, INSERT));

        assertThat(trials(FETCH, find, INSERT, COMMIT))
                .extracting(Trial::name)
                .contains("a zombie before request to db (find)", "a zombie before request to db (insert)");
    }

    @Test
    void leaderCrashAtATopicWithOneReplicaIsReportedAsNotTried() {
        Step toChangelog = Step.send(0, "changelog", false);

        assertThat(trials(FETCH, SEND, toChangelog, COMMIT))
                .extracting(Trial::name)
                .contains("a leader crash after PRODUCE to bills");
        assertThat(report().gaps(Gap.Kind.NOT_TRIED))
                .filteredOn(gap -> gap.why().contains("replicas"))
                .extracting(Gap::what)
                .containsExactly("a leader crash after PRODUCE to changelog");
    }

    @Test
    void eachKindHasATrialWithANameOfItsOwn() {
        kinds.addAll(List.of(ClientFault.values()));

        List<Trial> trials = trials(FETCH, SELECT, INSERT, SEND, ATOMIC_SEND, COMMIT, END);

        assertThat(trials).extracting(trial -> trial.fault().kind()).contains(ClientFault.values());
        assertThat(trials).extracting(Trial::name).doesNotHaveDuplicates();
    }

    @Test
    void failsEachStepOfAServiceAndKillsFirst() {
        assertThat(trials(FETCH, SELECT, INSERT, COMMIT))
                .extracting(Trial::name)
                .startsWith("a kill after request to db (insert)")
                .contains(
                        "an error of request to db (select)",
                        "an error of request to db (insert)",
                        "a broken connection at request to db (select)",
                        "a lost answer to request to db (insert)",
                        "an outage at request to db (insert)",
                        "repeated errors of request to db (select)",
                        "one slow request to db (insert)",
                        "an orderly stop during request to db (insert)")
                .doesNotContain(
                        "a kill after request to db (select)",
                        "a lost answer to request to db (select)",
                        "an outage at request to db (select)");
    }

    @Test
    void errorsThatTheTestHasLeftOutAreNoPartOfOtherFaults() {
        List<String> withErrors = List.of("a join during a failing PRODUCE to bills");
        assertThat(trials(FETCH, SEND, COMMIT)).extracting(Trial::name).containsAll(withErrors);

        kinds.remove(ClientFault.FAILED_SEND);

        assertThat(trials(FETCH, SEND, COMMIT)).extracting(Trial::name).doesNotContainAnyElementsOf(withErrors);
    }

    @Test
    void abortsATransactionBeforeItKills() {
        assertThat(trials(FETCH, ATOMIC_SEND, END))
                .extracting(Trial::name)
                .startsWith("an aborted transaction at PRODUCE to mails")
                .doesNotContain("a failed PRODUCE to mails");
    }

    @Test
    void encryptedStepGetsOnlyTheFaultsOfConnections() {
        opaque.add(INSERT);

        assertThat(trials(FETCH, INSERT, COMMIT))
                .extracting(Trial::name)
                .contains("a broken connection at request to db (insert)", "an outage at request to db (insert)")
                .noneMatch(name -> name.contains("error"));
        assertThat(ReportText.summary(report()))
                .contains("SERVICE_ERROR: needs", "errors of db: the proxy cannot answer with an error");
    }

    @Test
    void reportsExactlyTheKindsThatHadNoTrial() {
        kinds.remove(ClientFault.FAILED_SEND);

        List<ClientFault> tried = trials(FETCH, SEND, COMMIT).stream()
                .map(trial -> trial.fault().kind())
                .toList();

        assertThat(ClientFault.values())
                .allMatch(kind ->
                        tried.contains(kind) != ReportText.summary(report()).contains(kind.name()));
        assertThat(ReportText.summary(report()))
                .contains("FAILED_SEND: left out by the test", "TOMBSTONES: only on request");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 9})
    void killsAsOftenAsTheTestSays(int count) {
        kills = OptionalInt.of(count);

        assertThat(trials(FETCH, SEND, COMMIT)).filteredOn(Trial::isKill).hasSize(count);
    }

    @Test
    void repeatsEachTrialByItsName() {
        for (Trial trial : trials(FETCH, SELECT, INSERT, SEND, ATOMIC_SEND, COMMIT, END)) {
            onlyTrial = trial.name();

            assertThat(trials(FETCH, SELECT, INSERT, SEND, ATOMIC_SEND, COMMIT, END))
                    .extracting(Trial::name)
                    .containsExactly(onlyTrial);
        }
    }

    @Test
    void repeatsTheTrialsBetweenTwoInTheirOrder() {
        List<String> all =
                trials(FETCH, INSERT, COMMIT).stream().map(Trial::name).toList();
        firstTrial = all.get(1);
        onlyTrial = all.get(6);

        assertThat(trials(FETCH, INSERT, COMMIT)).extracting(Trial::name).isEqualTo(all.subList(1, 7));
    }

    @Test
    void aKindIsFinishedOnlyIfEachOfItsChosenFaultsHasHadItsTurn() {
        kinds.removeAll(List.of(ClientFault.ORDERLY_STOP, ClientFault.NEW_MEMBER, ClientFault.REBALANCE));
        TrialPlan plan = plan(FETCH, SEND, COMMIT);
        Stream.concat(
                        plan.remaining().stream().filter(trial -> trial.kind() == FaultKind.CRASH),
                        plan.remaining().stream()
                                .filter(trial -> trial.kind() == FaultKind.ERROR)
                                .limit(1))
                .forEach(trial -> {
                    plan.settle(trial);
                    coverage.add(trial.result(true, TrialResult.Outcome.SURVIVED, ""));
                });

        plan.reportRest(coverage, true);

        assertThat(Stream.of(FaultKind.values()).map(report().scope()::extentOf))
                .containsExactly(Extent.FINISHED, Extent.BEGUN, Extent.NOT_BEGUN, Extent.NOT_CHOSEN);
    }

    @Test
    void unknownTrialShowsNothing() {
        onlyTrial = "a kill after sned";

        assertThat(trials(FETCH, SEND)).isEmpty();
        assertThat(ReportText.unknown(report()))
                .singleElement()
                .asString()
                .contains("[a kill after sned]", "a kill after PRODUCE to bills");
    }

    @Test
    void suspectsAMissingTransactionOnlyIfTheApplicationWritesToATopic() {
        assertThat(plan(FETCH, INSERT, COMMIT).suspicions()).isEmpty();
        assertThat(plan(FETCH, INSERT, ATOMIC_SEND, END).suspicions())
                .containsExactly("insert is outside of any Kafka transaction");
    }

    private TrialPlan plan(Step... steps) {
        WorkCycle cycle = new WorkCycle(
                List.of(steps), opaque, Set.of(), Membership.CLASSIC, Set.of(WorkCycle.Trait.COMMITS_PROMPTLY));
        return new TrialPlan(
                () -> List.of(new ApplicationProfile(cycle, List.of(0, 1), false, Set.of("bills"))),
                new FaultSelection(kinds, kills, firstTrial.isEmpty() ? onlyTrial : firstTrial, onlyTrial),
                StepFaults.ofVerdict(false, kinds));
    }

    private List<Trial> trials(Step... steps) {
        TrialPlan plan = plan(steps);
        List<Trial> trials = Stream.generate(() -> plan.next(false))
                .takeWhile(Optional::isPresent)
                .map(Optional::get)
                .toList();
        plan.reportRest(coverage, false);
        return trials;
    }

    private Report report() {
        return coverage.report("", 0, 0, List.of());
    }
}
