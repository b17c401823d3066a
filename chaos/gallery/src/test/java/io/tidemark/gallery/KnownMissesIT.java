package io.tidemark.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.exactlyonce.ExactlyOnceVerdict;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a verdict finds each {@link KnownMiss} in a layout that cannot hide it. */
@Tag("slow")
class KnownMissesIT {
    static Stream<Arguments> cases() {
        return VerdictsIT.seeds()
                .flatMap(seed -> KnownMiss.ALL.keySet().stream()
                        .sorted()
                        .flatMap(pair -> Stream.of(true, false)
                                .filter(isDescribed ->
                                        isDescribed || !(VerdictsIT.IS_SHORT || EffectsIT.UNSEEN.contains(pair)))
                                .map(isDescribed -> Arguments.of(pair, isDescribed, seed))));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void mistakeIsFound(Pair pair, boolean isDescribed, long seed) throws Exception {
        KnownMiss miss = KnownMiss.ALL.get(pair);

        ExactlyOnceVerdict verdict = VerdictsIT.judge(
                pair,
                "wrong",
                seed,
                isDescribed ? "unhidden" : "unhidden-undescribed",
                miss.layout(),
                (cluster, database) -> (isDescribed ? pair.test(cluster, database) : pair.undescribed(cluster))
                        .onlyTrial(miss.trial()));

        assertThat(verdict.kinds()).as("%s", verdict).contains(pair.damage);
    }
}
