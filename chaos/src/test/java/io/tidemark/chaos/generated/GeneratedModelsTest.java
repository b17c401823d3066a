package io.tidemark.chaos.generated;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Checks the properties of the judge on models. {@code -Dtidemark.judge.from} and {@code -Dtidemark.judge.seeds} choose other seeds,
 * as {@code .ci/soak judge-models} does.
 */
class GeneratedModelsTest {
    @Test
    void propertiesHoldForModels() throws InterruptedException {
        Seeds.check(
                "judge-models",
                Seeds.chosenOr(LongStream.concat(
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
                                102_020_516))),
                Integer.getInteger("tidemark.judge.threads", 1),
                (design, tally) -> new JudgeProperties(design, ModelRun::verify, tally).check(true));
    }

    @Test
    void slowTotalIsNotJudgedWhileItPassesThroughItsRightValue() {
        Design design = Generator.design(898_208_109);
        Judgement judgement = ModelRun.verify(design, design.variant(), Set.of());
        assertThat(design.variant().around().workMs()).isEqualTo(800);
        assertThat(judgement.isHarmed()).isTrue();
        assertThat(judgement.passes()).as(judgement.report()).isFalse();
    }
}
