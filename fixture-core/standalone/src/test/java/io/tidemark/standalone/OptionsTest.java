package io.tidemark.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OptionsTest {
    @Test
    void takesOptionsAsPeopleTypeThem() {
        List<String> typed = List.of(
                "--stop-with-input",
                "--brokers=2\r",
                "--security",
                "scram-sha-512",
                "--config=num.partitions=3",
                "--user",
                "--ann=1");
        List<String> plain = List.of(
                "--stop-with-input", "--brokers", "2", "--security", "SCRAM_SHA_512", "--config", "num.partitions=3");

        assertThat(Options.parse(typed).cluster())
                .hasToString(Options.parse(plain).cluster().user("--ann=1").toString());
    }

    @Test
    void publishesTheFirstBrokerAtThePortWhateverItsId() {
        Options options = Options.parse(List.of("--publish", "kafka:9092", "--config", "node.id=0"));

        assertThat(options.published().get(0).of(0)).isEqualTo("kafka:9092");
    }

    @Test
    void readsTheSettingsOfTheCluster() {
        Options options = Options.parse(List.of(
                "--brokers",
                "3",
                "--controllers",
                "3",
                "--topic",
                "orders:6:2",
                "--topic",
                "bills",
                "--config",
                "min.insync.replicas=2",
                "--http-port",
                "8080"));

        assertThat(options.cluster())
                .asString()
                .contains("Cluster of 3 brokers", "3 controllers", "min.insync.replicas=2", "orders", "bills");
        assertThat(options.httpPort()).isEqualTo(8080);
        assertThat(options.httpHost()).isEqualTo("127.0.0.1");
        assertThat(options.stopsWithInput()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --brokers three         | Option --brokers has the value [three]; expected a whole number
            --brokers 0             | A cluster cannot have [0] brokers
            --brokers               | Option --brokers has no value
            --broker 3              | Unknown option [--broker]
            --http-port 70000       | expected a port from 0 to 65535
            --publish kafka         | Option --publish has the value [kafka]; expected a host and a port
            --publish kafka:x       | Option --publish has the value [kafka:x]; expected a host and a port
            --topic a:b             | Option --topic a:b has the value [b]; expected a whole number
            --topic a:1:1:1         | expected a name, a number of partitions and a number of replicas
            --schema-registry-security PLAIN | needs a registry: add --schema-registry PORT
            --schema-registry-security basic | Option --schema-registry-security has the value [basic]
            --config acks           | expected a name and a value
            --config no.such.name=1 | no.such.name
            """)
    void refusesAnInvalidOptionAndSaysWhatIsExpected(String arguments, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Options.parse(List.of(arguments.split(" "))))
                .withMessageContaining(message);
    }
}
