package io.tidemark.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class RotationTest {
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class Matrix {
        @Test
        void a(TestReporter reporter) {
            reporter.publishEntry("a");
        }

        @ParameterizedTest
        @ValueSource(strings = {"b1", "b2", "b3", "b4"})
        void b(String name, TestReporter reporter) {
            reporter.publishEntry(name);
        }

        @Test
        void c(TestReporter reporter) {
            reporter.publishEntry("c");
        }
    }

    @Test
    void consecutiveTurnsRunTheFirstTestAlwaysAndEachOtherOnce() {
        assertThat(run(Map.of("rotation.turns", "3", "rotation.turn", "20817"))).containsExactly("a", "b3");
        assertThat(run(Map.of("rotation.turns", "3", "rotation.turn", "20818"))).containsExactly("a", "b1", "b4");
        assertThat(run(Map.of("rotation.turns", "3", "rotation.turn", "20819"))).containsExactly("a", "b2", "c");
    }

    @Test
    void allTestsRunWithoutARotation() {
        assertThat(run(Map.of())).containsExactly("a", "b1", "b2", "b3", "b4", "c");
    }

    private static List<String> run(Map<String, String> parameters) {
        List<String> names = new ArrayList<>();
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(Matrix.class))
                .enableImplicitConfigurationParameters(false)
                .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true")
                .configurationParameters(parameters)
                .build();
        LauncherFactory.create().execute(request, new TestExecutionListener() {
            @Override
            public void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
                names.addAll(entry.getKeyValuePairs().values());
            }
        });
        return names;
    }
}
