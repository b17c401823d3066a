package io.tidemark.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.BrokerConfig.ListenerConfig;
import io.tidemark.broker.BrokerConfig.UnknownNames;
import io.tidemark.broker.BrokerConfig.Voter;
import io.tidemark.broker.config.InvalidConfigException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrokerConfigTest {
    private final Map<String, String> properties = new HashMap<>(Map.of(
            "node.id", "1",
            "process.roles", "broker",
            "listeners", "PLAINTEXT://127.0.0.1:9092",
            "controller.listener.names", "CONTROLLER",
            "controller.quorum.voters", "1001@localhost:9093",
            "log.dirs", "/tmp/one,/tmp/two"));

    @Test
    void readsABroker() {
        BrokerConfig config = read();

        assertThat(config.nodeId()).isEqualTo(1);
        assertThat(config.isBroker()).isTrue();
        assertThat(config.isController()).isFalse();
        assertThat(config.listeners())
                .containsExactly(new ListenerConfig("PLAINTEXT", "127.0.0.1", 9092, "127.0.0.1", 9092));
        assertThat(config.interBrokerListenerName()).isEqualTo("PLAINTEXT");
        assertThat(config.voters()).containsExactly(new Voter(1001, "localhost", 9093));
        assertThat(config.logDirs()).containsExactly(Path.of("/tmp/one"), Path.of("/tmp/two"));
        assertThat(config.metadataLogDir()).isEqualTo(Path.of("/tmp/one"));
        assertThat(config.clusterId()).isNull();
    }

    @Test
    void readsTheServerPropertiesThatApacheKafkaComesWith() {
        properties.putAll(Map.of(
                "process.roles", "broker,controller",
                "listeners", "PLAINTEXT://:9092,CONTROLLER://:9093",
                "inter.broker.listener.name", "PLAINTEXT",
                "advertised.listeners", "PLAINTEXT://broker.example:9092,CONTROLLER://broker.example:9093",
                "listener.security.protocol.map",
                        "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT",
                "controller.quorum.bootstrap.servers", "localhost:9093",
                "num.network.threads", "3",
                "num.io.threads", "8",
                "socket.send.buffer.bytes", "102400"));
        properties.remove("controller.quorum.voters");

        BrokerConfig config = read();

        assertThat(config.isController()).isTrue();
        assertThat(config.listeners())
                .containsExactly(
                        new ListenerConfig("PLAINTEXT", "", 9092, "broker.example", 9092),
                        new ListenerConfig("CONTROLLER", "", 9093, "broker.example", 9093));
        assertThat(config.voters()).containsExactly(new Voter(-1, "localhost", 9093));
        assertThat(config.unknownNames()).isEmpty();
    }

    @Test
    void advertisesLocalhostWhereAListenerBindsEveryInterface() {
        properties.put("listeners", "PLAINTEXT://0.0.0.0:9092,V6://[::]:9095");
        properties.put("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,V6:PLAINTEXT");

        assertThat(read().listeners())
                .containsExactly(
                        new ListenerConfig("PLAINTEXT", "0.0.0.0", 9092, "localhost", 9092),
                        new ListenerConfig("V6", "::", 9095, "localhost", 9095));
    }

    @Test
    void takesControllerListenersForPlaintextWhereNothingElseIsSaid() {
        properties.putAll(Map.of("process.roles", "controller", "listeners", "CONTROLLER://localhost:9093"));
        properties.put("controller.quorum.voters", "1@localhost:9093");

        assertThat(read().isController()).isTrue();
    }

    @Test
    void keepsUnknownNamesForAWarningOrRejectsThem() {
        properties.put("nmu.partitions", "3");

        assertThat(read().unknownNames()).containsExactly("nmu.partitions");
        assertThatThrownBy(() -> BrokerConfig.of(properties, UnknownNames.REJECT))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining("[nmu.partitions]");
    }

    @ParameterizedTest
    @CsvSource({
        "GSSAPI, 'Nodes cannot log in to each other on listener [SASL_SSL:SASL_SSL] by [GSSAPI]'",
        "PLAIN, 'Config listener.name.sasl_ssl.plain.sasl.jaas.config has no option [password]'",
        "SCRAM-SHA-512, 'Config listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config has no option [username]'"
    })
    void refusesBrokersThatCannotLogInToEachOther(String mechanism, String reason) {
        properties.put("listeners", "SASL_SSL://localhost:9092");
        properties.put("inter.broker.listener.name", "SASL_SSL");
        properties.put("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-512");
        properties.put("sasl.mechanism.inter.broker.protocol", mechanism);
        properties.put(
                "listener.name.sasl_ssl.plain.sasl.jaas.config",
                "PlainLoginModule required username=node user_node=secret;");

        assertRefused(reason);
    }

    @Test
    void refusesAMechanismBetweenBrokersThatTheListenerDoesNotEnable() {
        properties.put("listeners", "SASL_SSL://localhost:9092");
        properties.put("inter.broker.listener.name", "SASL_SSL");
        properties.put("sasl.enabled.mechanisms", "SCRAM-SHA-512");
        properties.put("sasl.mechanism.inter.broker.protocol", "PLAIN");
        properties.put(
                "listener.name.sasl_ssl.plain.sasl.jaas.config",
                "PlainLoginModule required username=node password=secret user_node=secret;");

        assertRefused(
                "Nodes log in to each other on listener [SASL_SSL:SASL_SSL] by [PLAIN], which it does not enable");
    }

    @Test
    void refusesAnUnknownProtocol() {
        properties.put("listener.security.protocol.map", "PLAINTEXT:TLS,CONTROLLER:PLAINTEXT");

        assertRefused("Listener [PLAINTEXT] has an unknown security protocol [TLS]");
    }

    @ParameterizedTest
    @CsvSource({
        "GSSAPI, 'enables SASL mechanism [GSSAPI], which is not supported'",
        "PLAIN, 'enables PLAIN but has no users; set listener.name.sasl_ssl.plain.sasl.jaas.config='",
        "'', 'enables no SASL mechanism; set sasl.enabled.mechanisms'"
    })
    void refusesAListenerWhoseClientsCouldNotLogIn(String mechanisms, String reason) {
        properties.put("listeners", "PLAINTEXT://localhost:9092,SASL_SSL://localhost:9093");
        properties.put("listener.name.sasl_ssl.sasl.enabled.mechanisms", mechanisms);

        assertRefused("Listener [SASL_SSL:SASL_SSL] " + reason);
    }

    @Test
    void doesNotShowTheLoginsOfAMalformedConfig() {
        properties.put("listeners", "PLAINTEXT://localhost:9092,SASL_SSL://localhost:9093");
        properties.put("sasl.enabled.mechanisms", "PLAIN");
        properties.put(
                "listener.name.sasl_ssl.plain.sasl.jaas.config", "PlainLoginModule required user_alice=\"hunter2\"");

        assertThatThrownBy(this::read)
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining("must end with a semicolon")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void refusesControllersThatANodeCannotLogInTo() {
        properties.put("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:SASL_SSL");

        assertRefused("Nodes cannot log in to each other on listener [CONTROLLER:SASL_SSL] by [GSSAPI]");
    }

    @ParameterizedTest
    @CsvSource({
        "client.quota.callback.class, com.example.Quotas, Admin.alterClientQuotas",
        "remote.log.metadata.manager.class.name, com.example.Metadata, remove it",
        "config.providers, file, write the values themselves",
    })
    void refusesWhatItCannotDoAndSaysWhatToDoInstead(String name, String value, String remedy) {
        properties.put(name, value);

        assertRefused("Config " + name + " is [" + value + "], which is not supported: ");
        assertRefused(remedy);
    }

    @ParameterizedTest
    @CsvSource({
        "create.topic.policy.class.name, ''",
        "config.providers, ''",
    })
    void acceptsTheDefaultOfWhatItCannotDo(String name, String defaultValue) {
        properties.put(name, defaultValue);

        assertThat(read().values().isGiven(name)).isTrue();
    }

    @Test
    void ignoresAnEmptyEntryAtTheEndOfTheProtocols() {
        properties.put("listener.security.protocol.map", "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,");

        assertThat(read().listeners()).hasSize(1);
    }

    @Test
    void wantsToKnowTheControllers() {
        properties.remove("controller.quorum.voters");

        assertRefused("controller.quorum.voters=id@host:port");
    }

    @Test
    void wantsAControllerAmongItsVoters() {
        properties.putAll(Map.of("process.roles", "controller", "listeners", "CONTROLLER://localhost:9093"));

        assertRefused("add 1@host:port to it");
    }

    @Test
    void wantsABrokerApartFromTheVoters() {
        properties.put("controller.quorum.voters", "1@localhost:9093");

        assertRefused("give the broker another node.id");
    }

    @Test
    void wantsARole() {
        properties.remove("process.roles");

        assertRefused("process.roles is missing; expected broker, controller, or broker,controller");
    }

    @Test
    void wantsANodeId() {
        properties.remove("node.id");

        assertRefused("node.id is missing; expected a whole number from 0");
    }

    @Test
    void bracketsAListenerThatIsNone() {
        properties.put("listeners", "localhost:9092");

        assertRefused("listener [localhost:9092]; expected NAME://host:port");
    }

    @Test
    void bracketsAnAddressThatIsNone() {
        properties.put("listeners", "PLAINTEXT://localhost:66000");

        assertRefused("[localhost:66000]; expected host:port with a port from 0 to 65535");
    }

    @Test
    void bracketsAVoterThatIsNone() {
        properties.put("controller.quorum.voters", "localhost:9093");

        assertRefused("voter [localhost:9093]; expected id@host:port");
    }

    @Test
    void refusesToAdvertiseAListenerThatIsNotThere() {
        properties.put("advertised.listeners", "OTHER://localhost:9092");

        assertRefused("listener [OTHER]; expected one of [PLAINTEXT]");
    }

    @Test
    void refusesAControllersListenerOnABroker() {
        properties.put("listeners", "PLAINTEXT://:9092,CONTROLLER://:9093");

        assertRefused("no controller role");
    }

    private BrokerConfig read() {
        return BrokerConfig.of(properties, UnknownNames.TOLERATE);
    }

    private void assertRefused(String message) {
        assertThatThrownBy(this::read)
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining(message);
    }
}
