package io.tidemark.chaos.generated;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the properties themselves: without any one of its rules, the judge must violate one. */
@Tag("slow")
class JudgeMutationTest {
    private static final int MOST_SEEDS = 1_000;

    @ParameterizedTest
    @EnumSource
    void propertyFailsWithoutTheRule(Mutant mutant, @TempDir Path folder) throws Exception {
        try (MutantLoader loader = new MutantLoader(mutant.source, mutant.snippet, mutant.replacement, folder)) {
            LongFunction<?> check = loader.check(mutant.call);
            Predicate<Long> detects = seed -> check.apply(seed).toString().startsWith(mutant.property.name())
                    && new MutantLoader.Check(mutant.call.name()).apply(seed).isEmpty();
            assertThat(detects.test(mutant.seed))
                    .withFailMessage(() -> "Expected seed " + mutant.seed + " to violate " + mutant.property + " with "
                            + mutant + ", and nothing without it."
                            + " If the generator has changed, pin this seed instead: "
                            + LongStream.range(0, MOST_SEEDS)
                                    .boxed()
                                    .filter(detects)
                                    .findFirst()
                                    .map(String::valueOf)
                                    .orElse("there is none below " + MOST_SEEDS))
                    .isTrue();
        }
    }
}
