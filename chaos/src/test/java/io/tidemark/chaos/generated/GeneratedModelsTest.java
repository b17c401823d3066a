package io.tidemark.chaos.generated;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Policy;
import io.tidemark.chaos.internal.engine.waiting.Timeouts;
import io.tidemark.chaos.internal.numbered.recording.Confirmation;
import io.tidemark.chaos.internal.numbered.recording.Recorder;
import io.tidemark.chaos.internal.numbered.twins.Allowances;
import io.tidemark.chaos.internal.numbered.twins.Deviation;
import io.tidemark.chaos.internal.numbered.twins.Rounds;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Checks the properties of the judge on models. {@code -Dio.tidemark.judge.from} and {@code -Dio.tidemark.judge.seeds} choose other seeds,
 * as {@code .ci/soak judge-models} does.
 */
class GeneratedModelsTest {
    @Test
    void propertiesHoldForModels() throws InterruptedException {
        Seeds.checkModels(
                Call.VERIFY,
                LongStream.concat(
                        LongStream.range(0, 20),
                        LongStream.of(
                                1_066,
                                1_144,
                                1_242,
                                1_265,
                                1_268,
                                1_964,
                                700_374,
                                700_774,
                                700_984,
                                102_020_167,
                                102_020_516,
                                270_203_893)));
    }

    @Test
    void propertiesHoldForDescribedOutputs() throws InterruptedException {
        Seeds.checkModels(Call.DESCRIBED, LongStream.range(0, 40));
    }

    @Test
    void slowTotalIsNotJudgedWhileItPassesThroughItsRightValue() {
        Design design = Generator.design(898_208_109);
        ModelSubject subject = new ModelSubject(design.variant(), design.seed());
        Recorder recorder = new Recorder(
                subject,
                new Allowances(Set.of(), Set.of(), false, false),
                Policy.ALLOWS_NOTHING,
                Timeouts.DEFAULT_PATIENCE);
        recorder.warmUp(() -> {});
        recorder.learn();
        IntStream.range(1, Rounds.SIZE).forEach(input -> subject.send(1));
        subject.sendAndHoldCommit().orElseThrow().lose();
        assertThat(subject.kills()).as("kills").isOne();
        assertThat(recorder.assess(subject.look()).doubted())
                .as("before the second delivery")
                .isEmpty();

        new Confirmation(recorder, Runnable::run).endTrial(true, () -> {});

        assertThat(recorder.assess(subject.look()).doubted())
                .extracting(Deviation::damage)
                .contains(Damage.WRONG_VALUE);
    }
}
