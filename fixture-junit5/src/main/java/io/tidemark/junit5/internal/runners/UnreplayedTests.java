package io.tidemark.junit5.internal.runners;

import io.tidemark.broker.text.BooleanSetting;
import io.tidemark.chaos.internal.frameworks.TestReplays;
import io.tidemark.internal.support.names.ProcessConsole;
import io.tidemark.internal.support.names.ReplayNotice;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** Says at the end of a run with {@code tidemark.replay} which engines have run tests that got no replay. Thread-safe. */
final class UnreplayedTests implements TestExecutionListener {
    private static final Map<String, String> NAMES =
            Map.of("junit-vintage", "JUnit 4", "spock", "Spock", "cucumber", "Cucumber", "testng", "TestNG");

    private final Set<String> engines = new TreeSet<>();
    private boolean isOn;

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        begin(plan.getConfigurationParameters());
    }

    synchronized void begin(ConfigurationParameters parameters) {
        Optional<String> value = parameters.get(ReplayNotice.PROPERTY);
        isOn = BooleanSetting.isTrue(value.orElse(null));
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        if (isOn && test.isTest() && !PlatformRun.isOfJupiter(test)) {
            // The engine of a suite stands before that of its test.
            UniqueId.parse(test.getUniqueId()).getSegments().stream()
                    .filter(segment -> segment.getType().equals("engine"))
                    .map(UniqueId.Segment::getValue)
                    .reduce((outer, inner) -> inner)
                    .ifPresent(engine -> engines.add(NAMES.getOrDefault(engine, engine)));
        }
    }

    synchronized void end() {
        if (!engines.isEmpty()) {
            String sentence = ReplayNotice.NOTHING + " of the tests of " + String.join(" and ", engines) + ": "
                    + ReplayNotice.WHY;
            engines.clear();
            ProcessConsole.println(sentence);
            new TestReplays().remark(sentence);
        }
    }
}
