package io.tidemark.broker.types;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostPortTest {
    @ParameterizedTest
    @CsvSource({
        "kafka:9092, kafka, 9092, kafka:9092",
        ":0, '', 0, :0",
        "[::1]:65535, ::1, 65535, [::1]:65535",
        "::1:9092, ::1, 9092, [::1]:9092"
    })
    void hasBracketsOnlyInTheTextOfAnIpv6Address(String text, String host, int port, String printed) {
        HostPort address = HostPort.parse(text);

        assertThat(address.host()).isEqualTo(host);
        assertThat(address.port()).isEqualTo(port);
        assertThat(address).hasToString(printed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kafka", "9092", "kafka:", "kafka:-1", "kafka:65536", "[::1]"})
    void refusesATextWithoutAPort(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> HostPort.parse(text))
                .withMessageStartingWith("[" + text + "] is no address");
    }
}
