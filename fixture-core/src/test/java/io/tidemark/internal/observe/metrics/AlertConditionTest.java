package io.tidemark.internal.observe.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.state.MetricSample;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AlertConditionTest {
    private static final String LAG = "kafka_consumergroup_lag";

    /** Two groups: billing with the lags 1 and 2, and shipping with 10. */
    private final List<MetricSample> lags =
            List.of(lag("billing", "0", 1), lag("billing", "1", 2), lag("shipping", "0", 10));

    private static MetricSample lag(String group, String partition, double value) {
        return new MetricSample(LAG, new TreeMap<>(Map.of("consumergroup", group, "partition", partition)), value);
    }

    private long firing(String expression) {
        AlertCondition alert = AlertCondition.parse(expression);
        return alert.values(lags).stream().filter(alert::holdsFor).count();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kafka_consumergroup_lag > 1 | 2",
                "kafka_consumergroup_lag >= 1 | 3",
                "kafka_consumergroup_lag{topic=\"a > b}\"} != 2 | 2",
                " sum( kafka_consumergroup_lag ) == 13 | 1",
                "sum by (consumergroup) (kafka_consumergroup_lag) > 2 | 2",
                "sum(kafka_consumergroup_lag) by (consumergroup) <= 3 | 1",
                "max by (consumergroup, partition)(kafka_consumergroup_lag) > 0 | 3",
                "min(kafka_consumergroup_lag) < 1.5 | 1",
                "avg(kafka_consumergroup_lag) > 1e3 | 0",
                "count(kafka_consumergroup_lag) == 3 | 1"
            })
    void firesForTheRightNumberOfValues(String expression, long expected) {
        assertThat(firing(expression)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kafka_consumergroup_lag",
                "rate(kafka_consumergroup_lag[5m]) > 0",
                "kafka_consumergroup_lag > 0 and up == 1",
                "absent(up)",
                "sum(kafka_consumergroup_lag > 0",
                "kafka_consumergroup_lag > 1.2.3"
            })
    void refusesOtherExpressions(String expression) {
        assertThatThrownBy(() -> AlertCondition.parse(expression))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("Cannot evaluate the expression");
    }
}
