package io.tidemark.containers;

import io.tidemark.rules.GeneralRules;
import io.tidemark.rules.ModuleCode;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("lint")
class ContainersRulesTest {
    @Test
    void followsTheRulesForEveryModule() {
        GeneralRules.check(ModuleCode.ofThisModule(), Map.of());
    }
}
