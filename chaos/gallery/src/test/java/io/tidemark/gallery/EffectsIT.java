package io.tidemark.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.Conclusion;
import io.tidemark.chaos.exactlyonce.ExactlyOnceVerdict;
import io.tidemark.chaos.exactlyonce.OpenQuestion;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a verdict without a description of the output accepts each correct application, and convicts the wrong ones. */
@Tag("slow")
class EffectsIT {
    /** The gate has one pair for each kind of effect. */
    private static final Set<Pair> SHORT =
            Set.of(Pair.IDEMPOTENT_CONSUMER, Pair.FRESH_IDEMPOTENCY_KEY, Pair.OFFSETS_OUTSIDE_TRANSACTION);

    /** Their damage is the order, or comes without a fault too. */
    static final Set<Pair> UNSEEN =
            Set.of(Pair.OVERTAKEN_RETRY, Pair.UNORDERED_POOL, Pair.OUTBOX_OVERTAKING, Pair.IGNORED_TOMBSTONE);

    /** The correct forms that {@code verify()} has questions about. All others pass it without a waiver. */
    private static final Map<Pair, List<String>> ASKED = Map.of(
            Pair.SPRING_RETRY_TOPIC,
                    List.of(
                            "differences in the intermediate topic orders-retry",
                            "further or other records in the intermediate topic orders-retry"),
            Pair.DEAD_LETTER, List.of("dead letters in orders-dlt", "an input that is done and also in orders-dlt"));

    static Stream<Arguments> cases() {
        return VerdictsIT.seeds()
                .flatMap(seed -> Pair.chosen()
                        .filter(pair -> !VerdictsIT.IS_SHORT || SHORT.contains(pair))
                        .flatMap(pair -> VerdictsIT.forms()
                                .filter(form -> form.equals("correct") || !UNSEEN.contains(pair))
                                .map(form -> Arguments.of(pair, form, seed))));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void verdictIsRight(Pair pair, String form, long seed) throws Exception {
        ExactlyOnceVerdict verdict = VerdictsIT.judge(
                pair,
                form,
                seed,
                "undescribed",
                (cluster, database) ->
                        VerdictsIT.IS_SHORT ? pair.undescribed(cluster).only(pair.fault) : pair.undescribed(cluster));

        if (form.equals("correct")) {
            assertThat(verdict.questions())
                    .as("%s", verdict)
                    .map(OpenQuestion::difference)
                    .isSubsetOf(ASKED.getOrDefault(pair, List.of()));
            assertThat(verdict.conclusion())
                    .as("%s", verdict)
                    .isEqualTo(verdict.questions().isEmpty() ? Conclusion.HOLDS : Conclusion.SHOWN_NOTHING);
        } else if (pair == Pair.READ_UNCOMMITTED) {
            assertThat(verdict.questions())
                    .as("%s", verdict)
                    .map(OpenQuestion::difference)
                    .contains("uncommitted reads of orders");
        } else if (pair == Pair.OUTBOX_CURSOR) {
            // With two instances it may lose a record without a fault, and undisturbed work then disagrees.
            assertThat(verdict.conclusion()).as("%s", verdict).isIn(Conclusion.BROKEN, Conclusion.SHOWN_NOTHING);
        } else if (KnownMiss.ALL.containsKey(pair)) {
            assertThat(verdict.conclusion()).as("%s", verdict).isIn(Conclusion.BROKEN, Conclusion.HOLDS);
        } else {
            assertThat(verdict.conclusion()).as("%s", verdict).isEqualTo(Conclusion.BROKEN);
        }
    }
}
