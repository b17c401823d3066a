package io.tidemark.beside;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.BrokerConfig;
import io.tidemark.broker.BrokerConfig.UnknownNames;
import java.util.HashMap;
import java.util.Map;
import kafka.server.KafkaConfig;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that Tidemark and Apache Kafka accept and reject the same settings. */
class SettingsBesideKafkaTest {
    @ParameterizedTest
    @CsvSource({
        "listener.security.protocol.map, 'CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,'",
        "listener.security.protocol.map, ',CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT'",
        "listener.security.protocol.map, 'CONTROLLER:PLAINTEXT,,PLAINTEXT:PLAINTEXT'",
        "max.connections.per.ip.overrides, '127.0.0.1:5,'",
        "listeners, 'PLAINTEXT://127.0.0.1:9092,'",
        "advertised.listeners, 'PLAINTEXT://127.0.0.1:9092,'",
        "controller.quorum.voters, '1001@localhost:9093,'",
        "controller.listener.names, 'CONTROLLER,'",
        "process.roles, 'broker,'",
        "log.dirs, '/tmp/one,'",
        "log.cleanup.policy, 'compact,'",
        "log.cleanup.policy, ''",
        "group.coordinator.rebalance.protocols, 'classic,'",
        "group.consumer.assignors, 'range,'",
        "group.consumer.assignors, 'uniform,uniform'",
        "group.consumer.assignors, 'uniform,sticky'",
        "replica.lag.time.max.ms, 499",
        "replica.lag.time.max.ms, 500",
        "replica.fetch.wait.max.ms, 30001",
        "replica.socket.timeout.ms, 499",
        "log.retention.ms, 0",
        "log.retention.ms, -1",
        "log.retention.hours, 0",
        "log.roll.ms, 0",
        "log.roll.jitter.ms, -1",
        "authorizer.class.name, ''",
        "remote.log.storage.system.enable, false",
    })
    void refusesWhatKafkaRefuses(String name, String value) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "node.id", "1",
                "process.roles", "broker",
                "listeners", "PLAINTEXT://127.0.0.1:9092",
                "controller.listener.names", "CONTROLLER",
                "controller.quorum.voters", "1001@localhost:9093",
                "log.dirs", "/tmp/one"));
        settings.put(name, value);

        String byKafka = refusal(() -> new KafkaConfig(settings, false));
        String byOurs = refusal(() -> BrokerConfig.of(settings, UnknownNames.REJECT));

        assertThat(byOurs.isEmpty())
                .as("accepted by Tidemark [%s], by Kafka [%s]", byOurs, byKafka)
                .isEqualTo(byKafka.isEmpty());
    }

    private static String refusal(Runnable reading) {
        try {
            reading.run();
            return "";
        } catch (RuntimeException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
