package io.tidemark.internal.content.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeclaredLayoutTest {
    private static final int FREE_PORT = 7;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            port=9092                                       | 127.0.0.1:9092 127.0.0.1:9093
            port=0                                          | 127.0.0.1:7 127.0.0.1:7
            port=0,9095                                     | 127.0.0.1:7 127.0.0.1:9095
            listeners=plaintext://localhost:9092            | localhost:9092 localhost:9093
            listeners=PLAINTEXT://localhost:0               | localhost:7 localhost:7
            listeners=PLAINTEXT://:9092,CONTROLLER://k:9093 | 127.0.0.1:9092 127.0.0.1:9093
            listeners=PLAINTEXT://localhost:9092;port=9092  | localhost:9092 localhost:9093
            listeners=PLAINTEXT://localhost:9092;port=0     | localhost:9092 localhost:9093
            listeners=PLAINTEXT://localhost:0;port=9092,9099 | localhost:9092 localhost:9099
            advertised.listeners=PLAINTEXT://localhost:0    | localhost:7 localhost:7
            advertised.listeners=PLAINTEXT://localhost:9092 | localhost:9092 localhost:9093
            """)
    void givesEachBrokerItsAddress(String configs, String addresses) {
        DeclaredListener main =
                Objects.requireNonNull(layout(configs).listeners().get("PLAINTEXT"));

        assertThat(IntStream.range(0, 2)
                        .mapToObj(at -> main.advertised(at, main.port(at) == 0 ? FREE_PORT : main.port(at))))
                .containsExactly(addresses.split(" ", -1));
        assertThat(main.isForOtherHosts()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            listeners=OUT://0.0.0.0:9092;advertised.listeners=OUT://kafka:9092   | true
            listeners=OUT://0.0.0.0:9092                                         | false
            listeners=OUT://localhost:9092;advertised.listeners=OUT://proxy:9092 | false
            """)
    void opensOnlyAListenerThatIsMeantForOtherHosts(String configs, boolean isOpen) {
        assertThat(Objects.requireNonNull(layout(configs).listeners().get("OUT"))
                        .isForOtherHosts())
                .isEqualTo(isOpen);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            port=ninety                                        | has the port [ninety]
            port=65536                                         | has the port [65536]
            port=65535                                         | they end at 65535
            port=9092,9093,9094                                | for 2 brokers
            port=9092,9092                                     | has the port [9092] too
            port=9092;listeners=PLAINTEXT://:9095              | remove one of them
            listeners=PLAINTEXT://:9092,OUT://:9093            | has the port [9093] too
            listeners=localhost:9092                           | expected NAME://host:port
            listeners=A://:1,a://:5                            | two listeners [a]
            listeners=PLAINTEXT://kafka.example:9092           | has the host [kafka.example]
            advertised.listeners=PLAINTEXT://kafka.example:9092 | to which the clients of the test would connect
            listener.security.protocol.map=OUT:TLS             | has an entry [OUT:TLS]
            node.id=0;broker.id=1                              | remove one
            node.id=1000                                       | set node.id from 0 to 999
            broker.id=-2                                       | cannot have the id [-2]
            """)
    void refusesWhatTwoBrokersCannotHave(String configs, String message) {
        assertThatIllegalArgumentException().isThrownBy(() -> layout(configs)).withMessageContaining(message);
    }

    @Test
    void refusesToTakeTheSecurityFromTheListenerOfASecuredCluster() {
        Map<String, String> config = Map.of("listener.security.protocol.map", "SSL:PLAINTEXT");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> DeclaredLayout.of(config, 1, "SSL"))
                .withMessageContaining("choose it with security()");
    }

    private static DeclaredLayout layout(String configs) {
        Map<String, String> config = Arrays.stream(configs.split(";", -1))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        return DeclaredLayout.of(config, 2, "PLAINTEXT");
    }
}
