package io.tidemark.internal.support.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ParametersTest {
    @Test
    void decodesNamesAndValuesAndKeepsTheLastValue() {
        assertThat(Parameters.last("a=1&k%C3%B6ln=x+%26=y&flag&a=2"))
                .isEqualTo(Map.of("a", "2", "k\u00f6ln", "x &=y", "flag", ""));
    }
}
