package io.tidemark.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.BrokerConfig.UnknownNames;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The broker configs {@code tidemark.*}, with the ends of their ranges.
 * {@code ConfigEffectTest} checks that the broker reads each config that it knows.
 */
class TidemarkConfigsTest {
    @ParameterizedTest
    @CsvSource({
        "tidemark.controller.quorum.early.election.enable, false, true",
        "tidemark.crash.notice.enable, false, true",
        "tidemark.fetch.early.response.enable, false, true",
        "tidemark.group.disconnect.timeout.ms, 0, 2147483647",
        "tidemark.kafka.release, 3.3, 4.4",
        "tidemark.kafka3.topic.configs.enable, false, true",
        "tidemark.log.eager.files.max.partitions, 0, 2147483647",
        "tidemark.log.segment.bytes, 14, 2147483647",
        "tidemark.plugin.any.name, 1, text",
        "tidemark.share.auto.offset.reset, earliest, latest"
    })
    void configIsKnownAndTakesItsValues(String name, String first, String last) {
        assertThat(with(name, first).unknownNames()).isEmpty();
        assertThat(with(name, last).unknownNames()).isEmpty();
    }

    private static BrokerConfig with(String name, String value) {
        return BrokerConfig.of(
                Map.ofEntries(
                        Map.entry("node.id", "1"),
                        Map.entry("process.roles", "broker"),
                        Map.entry("listeners", "PLAINTEXT://localhost:9092"),
                        Map.entry("controller.listener.names", "CONTROLLER"),
                        Map.entry("controller.quorum.voters", "2@localhost:9093"),
                        Map.entry("log.dirs", Path.of("data").toAbsolutePath().toString()),
                        Map.entry(name, value)),
                UnknownNames.TOLERATE);
    }
}
