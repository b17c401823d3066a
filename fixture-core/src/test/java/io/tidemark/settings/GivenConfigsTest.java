package io.tidemark.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.entry;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GivenConfigsTest {
    private final GivenConfigs given = new GivenConfigs();

    @Test
    void ignoresDroppedNamesWithOneWarning() {
        given.put("zookeeper.connect", "zk:2181");
        given.put("inter.broker.protocol.version", "3.6");
        given.put("group.share.enable", "true");
        given.put("controller.quorum.voters", "1@elsewhere:9093");
        given.put("num.partitions", "2");

        assertThat(given.values()).containsExactly(entry("num.partitions", "2"));
        assertThat(given.newWarning())
                .hasValue("Apache Kafka 4.4 ignores [group.share.enable, inter.broker.protocol.version,"
                        + " zookeeper.connect], and so does this cluster. The fixture chooses its own values for"
                        + " [controller.quorum.voters].");
        assertThat(given.newWarning()).isEmpty();
    }

    @Test
    void hasNoWarningForConfigsThatAct() {
        given.put("listeners", "PLAINTEXT://localhost:9092");

        assertThat(given.newWarning()).isEmpty();
    }

    @Test
    void takesKafkasOwnClassesOfOlderFixtures() {
        String login = "listener.name.outside.oauthbearer.sasl.login.callback.handler.class";
        given.put("authorizer.class.name", "kafka.security.authorizer.AclAuthorizer");
        given.put(login, "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler");

        assertThat(given.values())
                .containsKey(login)
                .containsEntry("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        assertThatIllegalArgumentException().isThrownBy(() -> given.put(login, "org.example.Login"));
    }

    @Test
    void refusesATypoInASingleVariableAndWarnsOfOneInAContainer() {
        assertThatIllegalArgumentException().isThrownBy(() -> given.put("KAFKA_NUM_PARTITION", "2"));

        given.put("KAFKA_LISTENERS", "PLAINTEXT://:0");
        given.put("KAFKA_NUM_PARTITION", "2");
        given.put("TZ", "UTC");

        assertThat(given.newWarning().orElseThrow())
                .contains("[KAFKA_NUM_PARTITION (did you mean num.partitions?), TZ]");
    }

    @Test
    void refusesATypoInADroppedName() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> given.put("inter.broker.protocol.verson", "3.6"))
                .withMessageStartingWith("Config [inter.broker.protocol.verson] is not a broker config");
    }

    @Test
    void onlyWarnsOfUnknownNamesOnRequestAndStillChecksValues() {
        given.put("tidemark.unknown.configs", "warn");
        given.put("acme.audit.topic", "audit");

        assertThat(given.values()).containsExactly(entry("tidemark.plugin.acme.audit.topic", "audit"));
        assertThat(given.newWarning().orElseThrow()).startsWith("Only plugins get [acme.audit.topic]");
        assertThatIllegalArgumentException().isThrownBy(() -> given.put("num.partitions", "two"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> given.put("tidemark.unknown.configs", "off"))
                .withMessageEndingWith("set it to refuse or warn");
    }

    @ParameterizedTest
    @CsvSource({
        "KAFKA_NUM_PARTITIONS, num.partitions",
        "KAFKA_CFG_NUM_PARTITIONS, num.partitions",
        "KAFKA_LISTENER_NAME_SASL__SSL_SCRAM___SHA___256_SASL_JAAS_CONFIG,"
                + " listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config",
        "CLUSTER_ID, cluster.id"
    })
    void readsTheVariablesOfImages(String variable, String name) {
        given.put(variable, "3");
        given.put("KAFKA_HEAP_OPTS", "-Xmx1g");

        assertThat(given.values()).containsExactly(entry(name, "3"));
    }

    @Test
    void namesTheFileOfAMistake(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("server.properties"), "num.partition=2\n");
        Path loop = Files.writeString(folder.resolve("loop.properties"), "tidemark.config.file=loop.properties\n");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> given.put("tidemark.config.file", file.toString()))
                .withMessageEndingWith("did you mean [num.partitions]? (in [" + file + "])");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> given.put("tidemark.config.file", loop.toString()))
                .withMessageStartingWith("A file cannot name another one");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> given.put("tidemark.config.file", file + ".missing"))
                .withMessageContaining("server.properties.missing");
    }
}
