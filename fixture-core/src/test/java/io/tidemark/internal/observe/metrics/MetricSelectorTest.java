package io.tidemark.internal.observe.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.state.MetricSample;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MetricSelectorTest {
    private static final String LAG = "kafka_consumergroup_lag";

    private final MetricSample lag =
            new MetricSample(LAG, new TreeMap<>(Map.of("consumergroup", "billing", "topic", "orders.eu")), 3);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{}",
                "{consumergroup=\"billing\"}",
                "{consumergroup=\"billing\", topic=~\"orders.*\"}",
                "{topic!=\"orders\",}",
                "{topic!~\"payments|refunds\"}",
                "{instance=\"\"}"
            })
    void selects(String conditions) {
        assertThat(MetricSelector.parse(LAG + conditions).matches(lag)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{consumergroup=\"bill\"}",
                "{topic=\"orders-eu\"}",
                "{topic=~\"orders\"}",
                "{consumergroup=\"billing\",topic!~\"orders.*\"}",
                "{instance=\"broker-1\"}"
            })
    void leavesOut(String conditions) {
        assertThat(MetricSelector.parse(LAG + conditions).matches(lag)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{topic=orders}", "{topic=\"orders\"", "{topic=\"a\" topic=\"b\"}", " > 5", "{,}"})
    void refusesWhatItCannotRead(String rest) {
        assertThatThrownBy(() -> MetricSelector.parse(LAG + rest))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("Cannot read the selector");
    }

    @Test
    void refusesAnUnknownNameAndSuggestsTheRightOne() {
        assertThatThrownBy(() -> MetricSelector.parse("kafka_consumer_group_lag"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("Did you mean [kafka_consumergroup_lag]?");
    }
}
