package io.tidemark.chaos.generated;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.generated.Application.Extra;
import io.tidemark.chaos.generated.Application.Flaw;
import io.tidemark.chaos.generated.Application.Guard;
import io.tidemark.chaos.generated.Application.Handling;
import io.tidemark.chaos.generated.Application.IdKind;
import io.tidemark.chaos.generated.Application.Store;
import io.tidemark.chaos.generated.Application.Work;
import io.tidemark.chaos.judge.effects.Allowances;
import io.tidemark.chaos.judge.record.Recorder;
import io.tidemark.chaos.judge.record.Subject;
import io.tidemark.chaos.judge.report.Policy;
import java.time.Duration;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The first round of a verdict, on models. */
class FirstRoundTest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private static ModelSubject inserting(int oldRows, long workMs) {
        Surroundings around =
                new Surroundings(IdKind.UUID, Naming.neutral(new SplittableRandom(1)), oldRows, workMs, true, 200);
        return new ModelSubject(
                new Application(Store.SQL, Work.INSERT, Guard.NONE, Handling.RETRY, 0, Extra.NONE, Flaw.NONE, around),
                1);
    }

    private static boolean hasEffects(Subject subject) {
        return new Recorder(subject, new Allowances(Set.of(), Set.of(), false), Policy.LENIENT, PATIENCE)
                .warmUp(() -> {});
    }

    @Test
    void slowStartDoesNotUseUpThePatienceForTheFirstEffect() {
        ModelSubject subject = inserting(0, 5_000);
        subject.stall(PATIENCE.minusSeconds(2));
        assertThat(hasEffects(subject)).isTrue();
    }

    @Test
    void writesBeforeTheFirstReadingOfALargeTableAreEffects() {
        assertThat(hasEffects(inserting(100_000, 0))).isTrue();
    }
}
