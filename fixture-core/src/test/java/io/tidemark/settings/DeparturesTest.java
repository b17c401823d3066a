package io.tidemark.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated // sets a system property
class DeparturesTest {
    private static final String SETTING = "tidemark.departures";

    @Test
    void offLeavesOnlyTheDefaultsThatAClusterNeeds() {
        Map<String, String> config = ClusterSpec.of(
                        Cluster.builder().config(SETTING, " Off").config("broker.session.timeout.ms", "5000"))
                .config();

        assertThat(config)
                .isEqualTo(Map.ofEntries(
                        Map.entry("broker.session.timeout.ms", "5000"),
                        Map.entry("default.replication.factor", "1"),
                        Map.entry("metadata.max.retention.ms", "-1"),
                        Map.entry("offsets.topic.replication.factor", "1"),
                        Map.entry("share.coordinator.state.topic.min.isr", "1"),
                        Map.entry("share.coordinator.state.topic.replication.factor", "1"),
                        Map.entry("tidemark.crash.notice.enable", "false"),
                        Map.entry("tidemark.fetch.early.response.enable", "false"),
                        Map.entry("tidemark.isr.early.join.enable", "false"),
                        Map.entry("transaction.state.log.min.isr", "1"),
                        Map.entry("transaction.state.log.replication.factor", "1")));
    }

    @Test
    void theSystemPropertyAppliesUnlessAClusterHasTheSetting() {
        System.setProperty(SETTING, "off");
        try {
            assertThat(ClusterSpec.of(Cluster.builder()).config())
                    .doesNotContainKey("group.initial.rebalance.delay.ms");
            assertThat(ClusterSpec.of(Cluster.builder().config(SETTING, "on")).config())
                    .containsEntry("group.initial.rebalance.delay.ms", "0");
        } finally {
            System.clearProperty(SETTING);
        }
    }

    @Test
    void anotherValueIsRefused() {
        assertThatThrownBy(() -> Cluster.builder().config(SETTING, "kafka"))
                .hasMessage("tidemark.departures cannot be [kafka]: set it to on or off");
    }

    @Test
    void thePageOfDeparturesNamesEachSwitch() throws IOException {
        String page = Files.readString(Path.of("..", "samples", "docs", "departures.md"));

        assertThat(Stream.of("on", "off")
                        .flatMap(value ->
                                ClusterSpec.of(Cluster.builder().config(SETTING, value)).config().keySet().stream())
                        .filter(name -> name.startsWith("tidemark.")))
                .isNotEmpty()
                .allMatch(page::contains);
    }
}
