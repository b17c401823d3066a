package io.tidemark.broker;

import io.tidemark.rules.GeneralRules;
import io.tidemark.rules.ModuleCode;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("lint")
class CommonModuleRulesTest {
    @Test
    void moduleFollowsTheRulesForEveryModule() {
        GeneralRules.check(ModuleCode.ofThisModule(), Map.of());
    }
}
