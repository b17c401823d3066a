package io.tidemark.chaos.internal.engine.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class ProgressTest {
    @Test
    void hintIsPrintedAtOnceAndOnlyOnce() {
        List<String> lines = new ArrayList<>();
        try (Progress progress = new Progress("ExactlyOnce", List::of, Duration.ofHours(1), lines::add)) {
            progress.hint(Progress.Guess.LOSS, () -> "3 are missing");
            progress.hint(Progress.Guess.LOSS, () -> "4 are missing");
        }

        assertThat(lines).singleElement().asString().contains("patience", "3 are missing");
    }

    @Test
    void progressSaysWhatTheVerdictWaitsFor() {
        AtomicReference<String> line = new AtomicReference<>("");
        try (Progress progress = new Progress("ExactlyOnce", () -> List.of(1), Duration.ofMillis(10), line::set)) {
            progress.doing("trial 3 of 9");
            progress.outstanding(7);

            await("a line of progress")
                    .untilAsserted(
                            () -> assertThat(line.get())
                                    .matches("ExactlyOnce after \\d+ s: .*")
                                    .endsWith(
                                            "trial 3 of 9; 7 outputs to come; the instances [1] wait for other members to rejoin"));
        }
    }

    @Test
    void progressOfAReplayHasATotalAndAnEstimateWhileNothingHappens() {
        AtomicReference<String> line = new AtomicReference<>("");
        try (Progress progress = new Progress("A.one", List::of, Duration.ofMillis(1), line::set)) {
            progress.onFault("crash after COMMIT", 27);
            progress.onFault("crash before COMMIT", 26);

            await("a line about the second fault")
                    .untilAsserted(() -> assertThat(line.get())
                            .matches("A.one after \\d+ s: fault 2 of 27, about \\d+ s left: crash before COMMIT"));
        }
    }
}
