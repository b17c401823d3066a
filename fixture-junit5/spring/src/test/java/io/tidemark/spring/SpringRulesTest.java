package io.tidemark.spring;

import io.tidemark.rules.GeneralRules;
import io.tidemark.rules.ModuleCode;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("lint")
class SpringRulesTest {
    @Test
    void usesOnlyOfferedPackages() {
        GeneralRules.OFFERED_PACKAGES.check(ModuleCode.ofThisModule(), Map.of());
    }
}
