package io.tidemark.chaos.internal.engine.waiting;

import static io.tidemark.chaos.internal.engine.waiting.Fact.DISTURBED;
import static io.tidemark.chaos.internal.engine.waiting.Fact.FINISHED;
import static io.tidemark.chaos.internal.engine.waiting.Fact.UNRESPONSIVE;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

class RecoveryTest {
    private static final OutputStatus STUCK = new OutputStatus(14, 0, false);
    private static final Duration LOOK = Duration.ofMillis(10);

    private final EarlierStalls earlierStalls = new EarlierStalls();
    private Timeouts timeouts = new Timeouts(Duration.ofSeconds(60), Duration.ZERO, false);

    @Test
    void liveInstanceGetsMoreInputAndAllThePatienceBeforeARestart() {
        assertThat(decisions("an error", Set.of(DISTURBED)))
                .containsExactly("6 s SEND_MORE", "60 s RESTART_IN_DOUBT", "120 s GIVE_UP");
    }

    @Test
    void undisturbedInstanceIsNotRestarted() {
        assertThat(decisions("an error", Set.of())).containsExactly("60 s GIVE_UP");
    }

    @Test
    void instanceThatDoesNotAnswerIsNotConvicted() {
        assertThat(decisions("a kill", Set.of(UNRESPONSIVE))).containsExactly("60 s GIVE_UP_UNPROVEN");
    }

    @Test
    void finishedJobRunsOnceMore() {
        assertThat(decisions("a kill", Set.of(FINISHED))).containsExactly("60 s RESTART_FINISHED", "120 s GIVE_UP");
    }

    @Test
    void instanceThatMayHaveEndedIsRestartedInDoubtOnlyAfterAnotherPatience() {
        assertThat(decisions("an error", Set.of(DISTURBED, FINISHED)))
                .containsExactly("6 s SEND_MORE", "60 s RESTART_FINISHED", "120 s RESTART_IN_DOUBT", "180 s GIVE_UP");
    }

    @Test
    void openQuestionShortensTheWaitOnlyForItsOwnFault() {
        decisions("an error", Set.of(DISTURBED));

        assertThat(decisions("an error", Set.of(DISTURBED))).startsWith("6 s SEND_MORE", "6 s RESTART_IN_DOUBT");
        assertThat(decisions("an outage", Set.of(DISTURBED))).contains("60 s RESTART_IN_DOUBT");
    }

    @Test
    void workThatCompletesNoOutputRenewsThePatience() {
        LongFunction<OutputStatus> working = second -> new OutputStatus(7, Math.min(100, second) / 50, false);

        assertThat(decisions("a kill", working, Set.of())).containsExactly("160 s GIVE_UP");
    }

    @Test
    void timeInWhichTheJvmStoodStillDoesNotCount() {
        Recovery recovery = new Recovery(timeouts, "a kill", earlierStalls, 0);
        recovery.onLook(STUCK, 0);

        assertThat(recovery.onLook(STUCK, Duration.ofHours(1).toNanos())).isEqualTo(RecoveryDecision.WAIT);
    }

    private List<String> decisions(String fault, Set<Fact> seen) {
        return decisions(fault, second -> STUCK, seen);
    }

    /** Returns what the machine does until it gives up, with the times in whole seconds. */
    private List<String> decisions(String fault, LongFunction<OutputStatus> atSecond, Set<Fact> seen) {
        Recovery recovery = new Recovery(timeouts, fault, earlierStalls, 0);
        List<String> decisions = new ArrayList<>();
        for (Duration now = Duration.ZERO; now.toMinutes() < 10; now = now.plus(LOOK)) {
            if (recovery.onLook(atSecond.apply(now.toSeconds()), now.toNanos()) == RecoveryDecision.DIAGNOSE) {
                RecoveryDecision decision = recovery.onDiagnosis(seen);
                if (decision != RecoveryDecision.WAIT) {
                    decisions.add(now.toSeconds() + " s " + decision);
                }
                if (decision == RecoveryDecision.GIVE_UP || decision == RecoveryDecision.GIVE_UP_UNPROVEN) {
                    break;
                }
            }
        }
        return decisions;
    }
}
