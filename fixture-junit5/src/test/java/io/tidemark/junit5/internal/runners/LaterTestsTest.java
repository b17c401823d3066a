package io.tidemark.junit5.internal.runners;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.tidemark.junit5.KafkaCluster;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class LaterTestsTest {
    @KafkaCluster
    abstract static class WithCluster {}

    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class Orders extends WithCluster {
        @Test
        void first() {}

        @Test
        @Disabled("it must not count")
        void resting() {}

        @Test
        void second() {}

        @Nested
        class Refunds {
            @Test
            void nested() {}
        }
    }

    static class Prices {
        @Test
        void plain() {}
    }

    @Test
    void onlyTestsThatMayHaveAClusterCount() {
        TestPlan plan = LauncherFactory.create()
                .discover(LauncherDiscoveryRequestBuilder.request()
                        .selectors(selectClass(Orders.class), selectClass(Prices.class))
                        .build());

        Map<String, Integer> byMethod = LaterTests.in(plan).entrySet().stream()
                .collect(Collectors.toMap(
                        test -> test.getKey().replaceAll(".*method:(\\w+).*", "$1"), Map.Entry::getValue));

        assertThat(byMethod).isEqualTo(Map.of("first", 2, "resting", 2, "second", 1, "nested", 0, "plain", 0));
    }
}
