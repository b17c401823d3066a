package io.tidemark.broker.architecture;

import io.tidemark.rules.GeneralRules;
import io.tidemark.rules.ModuleCode;
import io.tidemark.rules.Reachability;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("lint")
class CodeRulesTest {
    @Test
    void brokerFollowsTheRulesForEveryModule() {
        GeneralRules.check(
                ModuleCode.ofThisModule(),
                Map.of(
                        GeneralRules.NO_REFLECTION,
                        Map.of("NodePlugins", "finds the module that links to the interfaces of Kafka")));
    }

    /** The broker's jar contains the classes of this module and of {@code common}. */
    @Test
    void brokerRunsAllCodeInItsJars() {
        Reachability.from("io.tidemark.broker.Main")
                .check(
                        ModuleCode.of(Path.of("src/main/java"), Path.of("common/src/main/java")),
                        Map.of("SigningKey", "the fixture signs tokens with jose4j, which only this jar contains"));
    }
}
