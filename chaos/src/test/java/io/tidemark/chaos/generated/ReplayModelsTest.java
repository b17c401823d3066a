package io.tidemark.chaos.generated;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Replays generated shops in virtual time. {@code -Dio.tidemark.judge.from} and {@code -Dio.tidemark.judge.seeds} choose other seeds, as
 * {@code .ci/soak replay-models} does.
 */
class ReplayModelsTest {
    @Test
    void reportEqualsTheTruthInEachPlace() throws InterruptedException {
        Seeds.checkReplays(
                "replay-models",
                Seeds.chosenOr(LongStream.concat(
                        LongStream.range(0, 30),
                        LongStream.of(
                                222,
                                227,
                                838,
                                1_687,
                                2_866,
                                2_929,
                                4_660,
                                93_030_895,
                                93_031_376,
                                93_033_326,
                                95_051_178,
                                98_080_912,
                                98_083_332))),
                Integer.getInteger("io.tidemark.judge.threads", 1),
                seed -> List.of(ModelStage.replay(seed)));
    }
}
