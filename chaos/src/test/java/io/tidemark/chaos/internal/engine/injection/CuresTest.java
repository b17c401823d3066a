package io.tidemark.chaos.internal.engine.injection;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.Step.Role;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle.Membership;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that a cure advises nothing that the application does already. */
class CuresTest {
    private static final Step FETCH = new Step(0, Role.FETCH, "FETCH", "", false);
    private static final Step SEND = new Step(0, Role.PRODUCE, "send", "bills", false);
    private static final Step ATOMIC_SEND = new Step(0, Role.PRODUCE, "send", "bills", true);
    private static final Step COMMIT = new Step(0, Role.COMMIT, "commit", "", false);
    private static final Step ATOMIC_COMMIT = new Step(0, Role.COMMIT, "commit", "", true);
    private static final Step END = new Step(0, Role.END, "end", "", false);

    @Test
    void duplicateGetsTheCureForWhatIsOutsideOfTheTransaction() {
        assertThat(cure(Kills.AFTER, Damage.DUPLICATED, SEND, COMMIT)).contains("one Kafka transaction");
        assertThat(cure(Kills.AFTER, Damage.DUPLICATED, SEND, ATOMIC_COMMIT, END))
                .contains("send to bills inside");
        assertThat(cure(Kills.AFTER, Damage.DUPLICATED, ATOMIC_SEND, END, COMMIT))
                .contains("sendOffsetsToTransaction");
        assertThat(cure(Kills.AFTER, Damage.DUPLICATED, ATOMIC_SEND, ATOMIC_COMMIT, END))
                .contains("the offset after the last");
    }

    @Test
    void duplicateInARebalanceGetsItsCureFromTheOffsetsAndNotFromAPause() {
        Set<WorkCycle.Trait> paused = Set.of(WorkCycle.Trait.BUFFERS);
        Set<WorkCycle.Trait> rightOffsets = Set.of(WorkCycle.Trait.COMMITS_NEXT_OFFSET);

        for (StepFault fault : List.of(NewMembers.duringStep(), NewMembers.afterFetch())) {
            assertThat(cure(fault, Damage.DUPLICATED, paused, SEND, COMMIT)).contains("one Kafka transaction");
            assertThat(cure(fault, Damage.DUPLICATED, paused, ATOMIC_SEND, ATOMIC_COMMIT, END))
                    .contains("the offset after the last");
            assertThat(cure(fault, Damage.DUPLICATED, rightOffsets, ATOMIC_SEND, ATOMIC_COMMIT, END))
                    .contains("onPartitionsRevoked");
        }
    }

    @Test
    void wrongValueGetsTheSettingOfKafkaStreamsOnlyForAChangelogOutsideOfATransaction() {
        Step changelog = new Step(0, Role.PRODUCE, "send", "billing-counts-changelog", false);
        Step atomicChangelog = new Step(0, Role.PRODUCE, "send", "billing-counts-changelog", true);

        assertThat(cure(Kills.AFTER, Damage.WRONG_VALUE, changelog, SEND, COMMIT))
                .contains("exactly_once_v2");
        assertThat(cure(Kills.AFTER, Damage.WRONG_VALUE, atomicChangelog, ATOMIC_SEND, ATOMIC_COMMIT, END))
                .doesNotContain("exactly_once_v2");
        assertThat(cure(Kills.AFTER, Damage.WRONG_VALUE, SEND, COMMIT)).doesNotContain("exactly_once_v2");
    }

    @Test
    void noFaultAdvisesASettingThatTheApplicationHas() {
        for (StepFault fault : StepFaults.all()) {
            // The run advises on aborted input only if the application reads it.
            for (Damage damage : EnumSet.complementOf(EnumSet.of(Damage.ABORTED_VISIBLE))) {
                assertThat(cure(fault, damage, ATOMIC_SEND, ATOMIC_COMMIT, END))
                        .doesNotContain(
                                "acks=all",
                                "enable.idempotence",
                                "groupMetadata",
                                "read_committed",
                                "Spring",
                                "one Kafka transaction");
            }
        }
    }

    @Test
    void repeatedRequestGetsTheHeaderThatTheVerdictReads() {
        assertThat(List.of(Kills.AFTER, Zombie.fault()))
                .allSatisfy(fault -> assertThat(fault.cure(inSpring(Damage.DUPLICATED, Violation.Trait.OF_REQUEST)))
                        .contains("Idempotency-Key"));
        assertThat(Kills.AFTER.cure(inSpring(Damage.DUPLICATED))).doesNotContain("Idempotency-Key");
    }

    @Test
    void skippedUpdateGetsTheCureOfALoss() {
        for (Damage damage : List.of(Damage.UNEXPECTED, Damage.WRONG_VALUE)) {
            assertThat(Outages.serviceAway().cure(inSpring(damage, Violation.Trait.UNFINISHED)))
                    .contains("DefaultErrorHandler");
            assertThat(Outages.serviceAway().cure(inSpring(damage))).doesNotContain("DefaultErrorHandler");
        }
    }

    @Test
    void damageThatOneChangeMendsIsOneMistake() {
        String repeat = Kills.AFTER.mistake(inSpring(Damage.DUPLICATED));
        String skip = ServiceFaults.error().mistake(inSpring(Damage.LOST));

        assertThat(Zombie.fault().mistake(inSpring(Damage.WRONG_VALUE))).isEqualTo(repeat);
        assertThat(Outages.serviceAway().mistake(inSpring(Damage.WRONG_VALUE, Violation.Trait.UNFINISHED)))
                .isEqualTo(skip);
        assertThat(List.of(
                        repeat,
                        skip,
                        Kills.AFTER.mistake(inSpring(Damage.LOST)),
                        RequestFaults.failedSend().mistake(inSpring(Damage.LOST)),
                        Kills.AFTER.mistake(inSpring(Damage.DUPLICATED, Violation.Trait.OF_REQUEST))))
                .doesNotHaveDuplicates();
    }

    private static Symptoms inSpring(Damage damage, Violation.Trait... traits) {
        return new Symptoms(
                damage,
                "",
                new WorkCycle(
                        List.of(FETCH, COMMIT), Set.of(), Set.of(), Membership.CLASSIC, Set.of(WorkCycle.Trait.SPRING)),
                Set.of(traits));
    }

    private static String cure(StepFault fault, Damage damage, Step... steps) {
        return cure(fault, damage, Set.of(), steps);
    }

    private static String cure(StepFault fault, Damage damage, Set<WorkCycle.Trait> traits, Step... steps) {
        List<Step> all = Stream.concat(Stream.of(FETCH), Stream.of(steps)).toList();
        return fault.cure(new Symptoms(
                damage, "bills", new WorkCycle(all, Set.of(), Set.of(), Membership.CLASSIC, traits), Set.of()));
    }
}
