package io.tidemark.chaos.internal.engine.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.injection.ApplicationProfile;
import io.tidemark.chaos.internal.engine.injection.StepFaults;
import io.tidemark.chaos.internal.engine.injection.Trial;
import io.tidemark.chaos.internal.engine.report.ReportText;
import io.tidemark.chaos.internal.engine.result.Coverage;
import io.tidemark.chaos.internal.engine.result.Gap;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.Step.Role;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle.Membership;
import io.tidemark.requests.ClientFault;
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
    private static final Step FETCH = new Step(0, Role.FETCH, "FETCH", "", false);
    private static final Step SELECT = new Step(0, Role.QUERY, "select", "db", false);
    private static final Step INSERT = new Step(0, Role.SERVICE, "insert", "db", false);
    private static final Step SEND = new Step(0, Role.PRODUCE, "send", "bills", false);
    private static final Step COMMIT = new Step(0, Role.COMMIT, "commit", "", false);
    private static final Step ATOMIC_SEND = new Step(0, Role.PRODUCE, "atomic send", "bills", true);
    private static final Step END = new Step(0, Role.END, "end", "", false);

    private final Set<ClientFault> kinds = StepFaults.byDefault();
    private final Set<Step> opaque = new HashSet<>();
    private final Coverage coverage = new Coverage();
    private OptionalInt kills = OptionalInt.empty();
    private String firstTrial = "";
    private String onlyTrial = "";

    @Test
    void hasAZombieBeforeEachRequestThatItCannotRead() {
        Step find = new Step(0, Role.SERVICE, "find", "db", false);
        opaque.addAll(List.of(find, INSERT));

        assertThat(trials(FETCH, find, INSERT, COMMIT))
                .extracting(Trial::name)
                .contains("a zombie before find", "a zombie before insert");
    }

    @Test
    void leaderCrashAtATopicWithOneReplicaIsReportedAsNotTried() {
        Step toChangelog = new Step(0, Role.PRODUCE, "send to changelog", "changelog", false);

        assertThat(trials(FETCH, SEND, toChangelog, COMMIT))
                .extracting(Trial::name)
                .contains("a leader crash after send");
        assertThat(report().gaps(Gap.Kind.NOT_TRIED))
                .filteredOn(gap -> gap.why().contains("replicas"))
                .extracting(Gap::what)
                .containsExactly("a leader crash after send to changelog");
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
                .startsWith("a kill after insert")
                .contains(
                        "an error of select",
                        "an error of insert",
                        "a broken connection at select",
                        "a lost answer to insert",
                        "an outage at insert",
                        "repeated errors of select",
                        "one slow insert",
                        "an orderly stop during insert")
                .doesNotContain("a kill after select", "a lost answer to select", "an outage at select");
    }

    @Test
    void abortsATransactionBeforeItKills() {
        assertThat(trials(FETCH, ATOMIC_SEND, END))
                .extracting(Trial::name)
                .startsWith("an aborted transaction at atomic send")
                .doesNotContain("a failed atomic send");
    }

    @Test
    void encryptedStepGetsOnlyTheFaultsOfConnections() {
        opaque.add(INSERT);

        assertThat(trials(FETCH, INSERT, COMMIT))
                .extracting(Trial::name)
                .contains("a broken connection at insert", "an outage at insert")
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
    void unknownTrialShowsNothing() {
        onlyTrial = "a kill after sned";

        assertThat(trials(FETCH, SEND)).isEmpty();
        assertThat(ReportText.unknown(report()))
                .singleElement()
                .asString()
                .contains("[a kill after sned]", "a kill after send");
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
                new FaultSelection(kinds, kills, firstTrial.isEmpty() ? onlyTrial : firstTrial, onlyTrial));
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
