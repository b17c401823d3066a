package io.tidemark.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SuitesTest {
    private final SuiteCase passing = SuiteCase.parse("tools.ATest#passes[1]\tpassed");
    private final SuiteCase exception = SuiteCase.parse("tools.ATest#fails\texception\t\tcompares a message");
    private final List<SuiteCase> cases = List.of(passing, exception);

    @Test
    void aCaseThatDidNotRunFailsTheRun() {
        assertThat(Suites.notAsListed(cases, Map.of())).isEqualTo(cases);
    }

    @Test
    void theLastOutcomeOfEachCaseMustBeTheListedOne(@TempDir Path path) throws IOException {
        RunFolder folder = new RunFolder(path);
        folder.add(new Outcome(passing.name(), 1, "timed\nout"));
        folder.add(new Outcome(exception.name(), 1, ""));
        assertThat(Suites.notAsListed(cases, folder.outcomes())).isEqualTo(cases);

        folder.add(new Outcome(passing.name(), 1, ""));
        folder.add(new Outcome(exception.name(), 1, "another message"));
        assertThat(Suites.notAsListed(cases, folder.outcomes())).isEmpty();
    }

    @Test
    void onlyACaseThatIsListedAsFlakyIsTriedAgain(@TempDir Path path) throws Exception {
        SuiteCase flaky = SuiteCase.parse("tools.ATest#races\tflaky\t\tfails on Apache Kafka in 2 of 10 runs");
        RunFolder folder = new RunFolder(path);
        List<List<SuiteCase>> tries = new ArrayList<>();

        List<SuiteCase> retries = Suites.run(List.of(passing, flaky), folder, due -> {
            tries.add(due);
            for (SuiteCase one : due) {
                folder.add(new Outcome(one.name(), 1, tries.size() == 1 ? "timed out" : ""));
            }
        });

        assertThat(tries).containsExactly(List.of(passing, flaky), List.of(flaky));
        assertThat(retries).containsExactly(flaky);
        assertThat(Suites.notAsListed(List.of(passing, flaky), folder.outcomes()))
                .containsExactly(passing);
    }

    @Test
    void aPatternThatMatchesNoCaseIsAnError() {
        assertThatThrownBy(() -> Suites.select(cases, "BTest")).hasMessageContaining("[BTest]");
    }

    @Test
    void aDefaultThatIsTurnedOffNeedsAReason() {
        assertThatThrownBy(() -> SuiteCase.parse("tools.ATest#passes\tpassed\tbroker.session.timeout.ms"))
                .hasMessageContaining("reason");
    }
}
