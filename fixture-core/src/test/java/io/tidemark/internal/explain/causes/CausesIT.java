package io.tidemark.internal.explain.causes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tidemark.evidence.Evidence;
import io.tidemark.internal.explain.causes.Steps.WrongCount;
import java.util.Arrays;
import java.util.ResourceBundle;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs each common mistake, and the correct program that is closest to it. */
@Tag("slow")
@Timeout(120)
class CausesIT {
    private static final ResourceBundle EXPECTED =
            ResourceBundle.getBundle("io.tidemark.internal.explain.causes.findings");

    static Stream<Mistake> mistakes() {
        return Stream.<Mistake[]>of(
                        ProducerMistake.values(),
                        ConsumerMistake.values(),
                        GroupMistake.values(),
                        TransactionMistake.values(),
                        NameMistake.values(),
                        RightsMistake.values(),
                        ClusterMistake.values(),
                        RarerWriteMistake.values(),
                        RarerReadMistake.values())
                .flatMap(Arrays::stream);
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void theFirstFindingNamesTheMistake(Mistake mistake) {
        try (Scene scene = new Scene()) {
            WrongCount failure = failureOf(mistake, scene);
            AssertionError typed = failure.withNumericValues(scene.cluster());

            assertIsFirst(mistake, findingsOf(scene, failure));
            scene.closeApplication();
            assertIsFirst(mistake, findingsOf(scene, typed));
        }
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("mistakes")
    void anExpectedErrorDoesNotHideTheMistake(Mistake mistake) {
        try (Scene scene = new Scene().afterAnExpectedError()) {
            assertIsFirst(mistake, findingsOf(scene, failureOf(mistake, scene)));
        }
    }

    private static WrongCount failureOf(Mistake mistake, Scene scene) {
        return assertThrows(WrongCount.class, () -> mistake.run(scene, true));
    }

    private static void assertIsFirst(Mistake mistake, String findings) {
        assertThat(findings.lines().findFirst().orElse(""))
                .as("%s:%n%s", mistake, findings)
                .contains(EXPECTED.getString(mistake.toString()));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void theCorrectProgramHasNoSuchFinding(Mistake mistake) throws Exception {
        try (Scene scene = new Scene()) {
            mistake.run(scene, false);

            assertThat(findingsOf(scene, new AssertionError("too few or too many records")))
                    .doesNotContain(EXPECTED.getString(mistake.toString()), "The evidence lacks");
        }
    }

    @Test
    void aClientThatHasOnlyAskedForMetadataIsNotToldToFlush() {
        try (Scene scene = new Scene()) {
            scene.producer("shop", "enable.idempotence=false").partitionsFor("orders");

            assertThat(findingsOf(scene, new WrongCount(1, 0).withNumericValues(scene.cluster())))
                    .contains("[shop] has looked up orders")
                    .doesNotContain("flush()");
        }
    }

    private static String findingsOf(Scene scene, Throwable failure) {
        return Evidence.of(scene.cluster(), "test", failure, scene.testTime()).findings();
    }
}
