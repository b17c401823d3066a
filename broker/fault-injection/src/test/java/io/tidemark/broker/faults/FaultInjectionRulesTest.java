package io.tidemark.broker.faults;

import io.tidemark.rules.GeneralRules;
import io.tidemark.rules.ModuleCode;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("lint")
class FaultInjectionRulesTest {
    @Test
    void moduleFollowsTheRulesForEveryModule() {
        GeneralRules.check(
                ModuleCode.ofThisModule(),
                Map.of(
                        GeneralRules.NO_REFLECTION,
                        Map.of("MessageFields", "reads and changes the fields of a message of any API")));
    }
}
