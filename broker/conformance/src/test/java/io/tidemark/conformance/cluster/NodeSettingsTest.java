package io.tidemark.conformance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.config.TieringConfigs;
import io.tidemark.conformance.SuiteCase;
import io.tidemark.settings.FixtureDefaults;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class NodeSettingsTest {
    private static final String REPLICAS = "default.replication.factor";

    @Test
    void aNodeGetsEveryDefaultOfTheFixtureAndNothingElse() {
        assertThat(NodeSettings.withDefaults(Map.of(), 2, Set.of())).isEqualTo(FixtureDefaults.forBrokers(2));
    }

    @Test
    void aNodeWithTieredStorageGetsItsDefaultsToo() {
        assertThat(NodeSettings.withDefaults(Map.of(TieringConfigs.ENABLE, "true"), 1, Set.of()))
                .containsKey(TieringConfigs.TASK_INTERVAL_MS);
    }

    @Test
    void theListCanGiveADefaultAnotherValue() {
        assertThat(NodeSettings.withDefaults(Map.of(), 3, Set.of(REPLICAS + "=2", "no.default=1")))
                .containsEntry(REPLICAS, "2")
                .doesNotContainKey("no.default");
    }

    @Test
    void theSettingsOfACaseWin() {
        assertThat(NodeSettings.withDefaults(Map.of(REPLICAS, "2"), 3, Set.of()))
                .containsEntry(REPLICAS, "2");
        assertThat(NodeSettings.withDefaults(Map.of(REPLICAS, "2"), 3, Set.of(REPLICAS)))
                .containsEntry(REPLICAS, "2");
    }

    @Test
    void theListTurnsOffOnlyDefaultsThatExistAndEachForFewCases() throws IOException {
        List<SuiteCase> cases = SuiteCase.readAll();
        Map<String, Long> counts = cases.stream()
                .flatMap(one -> one.defaultsOff().stream())
                .collect(Collectors.groupingBy(name -> name, Collectors.counting()));

        assertThat(counts).allSatisfy((name, count) -> {
            assertThat(NodeSettings.withDefaults(Map.of(), 3, Set.of(name)))
                    .as("without " + name)
                    .isNotEqualTo(FixtureDefaults.forBrokers(3));
            assertThat(count).as("cases without " + name).isLessThan(cases.size() / 20);
        });
    }
}
