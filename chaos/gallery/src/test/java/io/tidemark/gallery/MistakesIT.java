package io.tidemark.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.exactlyonce.Finding.Kind;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Shows without {@code ExactlyOnce} that each wrong application is wrong, and that an ordinary test would not notice. */
class MistakesIT {
    @ParameterizedTest
    @EnumSource
    void wrongApplicationLosesOrRepeatsAnOrderInItsAccident(Pair pair) throws Exception {
        try (Accident accident = new Accident(pair, true)) {
            pair.accident.play(accident);
            accident.stop();

            assertThat(accident.processed())
                    .isSubsetOf(accident.orders())
                    .hasSize(accident.orders().size() + (pair.damage == Kind.DUPLICATED ? 1 : -1));
        }
    }

    @ParameterizedTest
    @EnumSource
    void correctApplicationSurvivesTheSameAccident(Pair pair) throws Exception {
        assertEachOrderOnce(pair, false, pair.accident);
    }

    @ParameterizedTest
    @EnumSource
    void wrongApplicationWorksWithoutAnAccident(Pair pair) throws Exception {
        assertEachOrderOnce(pair, true, Accident::none);
    }

    private static void assertEachOrderOnce(Pair pair, boolean hasMistake, Accident.Script script) throws Exception {
        try (Accident accident = new Accident(pair, hasMistake)) {
            script.play(accident);
            accident.stop();

            assertThat(accident.processed()).containsExactlyInAnyOrderElementsOf(accident.orders());
        }
    }
}
