package io.tidemark.connect;

import io.tidemark.rules.GeneralRules;
import io.tidemark.rules.ModuleCode;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("lint")
class ConnectRulesTest {
    @Test
    void followsTheRulesForEveryModule() {
        GeneralRules.check(ModuleCode.ofThisModule(), Map.of());
    }
}
