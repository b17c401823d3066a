package io.tidemark.broker.architecture;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.rules.Ban;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("lint")
class CommonRulesTest {
    static Stream<Ban> bans() {
        return CommonRules.BANS.stream();
    }

    @ParameterizedTest
    @MethodSource("bans")
    void brokerUsesNoKafkaJarAndNoTestLibrary(Ban ban) {
        CommonRules.rule(ban).check(CheckedClasses.broker().classes());
    }

    static Stream<Arguments> violations() {
        return Stream.of(
                Arguments.of(CommonRules.KAFKA, "record.BorrowsFromKafka"),
                Arguments.of(CommonRules.TEST_LIBRARIES, "record.KnowsOfTests"));
    }

    @ParameterizedTest
    @MethodSource("violations")
    void reportsForbiddenDependencyAndNamesTheReplacement(Ban ban, String violation) {
        assertThatThrownBy(() ->
                        CommonRules.rule(ban).check(CheckedClasses.violating().classes()))
                .hasMessageContaining(violation)
                .hasMessageContaining(ban.instead());
    }
}
