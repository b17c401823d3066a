package io.tidemark.junit5.internal.runners;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.tidemark.junit5.BillingSuite;
import io.tidemark.junit5.Incidents;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.settings.Incident;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs small suites with incidents, and prints what {@link IncidentRunsIT} checks. */
public final class IncidentRuns {
    private static final String LIMIT = "tidemark.chaos.limit.seconds";

    private IncidentRuns() {}

    public static void main(String[] arguments) throws IOException {
        session("carried", chaos("unreplicated,unanswered,refused"), plan(TwoTests.class));
        session("late", chaos("unreplicated,refused"), plan(TwoProducers.class, OwnProducer.class));
        session("broken", Map.of(Incident.PROPERTY, "refused", LIMIT, "1"), plan(BrokenAndSlow.class));
        session("rerun", chaos("unreplicated"), plan(Lossy.class), plan(Lossy.class));
        session("rerun-of-failure", chaos("unanswered"), plan(DemandsOneCopy.class), plan(DemandsOneCopy.class));
        session("repeated", chaos("refused"), plan(FailsAtSecondProducer.class));
        session("repeated-late", chaos("refused"), plan(FailsAtSecondProducer.class, OwnProducer.class));
        session("alone", chaos("unanswered,refused"), plan(FailsWhenRepeated.class));
        session("own", chaos("all"), plan(OwnProducer.class));
        session("unit", chaos("all"), plan(Unit.class));
        session("typo", chaos("unreplicatd"), plan(Unit.class));
        session("annotated", Map.of(), plan(Annotated.class));
        session("in-vain", Map.of(), plan(AnnotatedInVain.class));
        session("none", chaos("none"), plan(Annotated.class));
        session("spared", Map.of(), plan(Spared.class, Resting.class, OwnProducer.class));
        session("plans", chaos("refused"), plan(OneTest.class), plan(OneTest.class));

        // Each session stands for a fork of one task of Gradle.
        Path build = Path.of(arguments[0]);
        Files.createDirectories(build.resolve("test-results/test/binary"));
        System.setProperty(
                "org.gradle.internal.worker.tmpdir",
                build.resolve("tmp/test/work").toString());
        session("fork-1", chaos("refused"), plan(OneTest.class));
        session("fork-2", chaos("refused"), plan(OneTest.class));
        session("fork-3", chaos("refused"), plan(Unit.class));
        session("fork-loss", chaos("unreplicated"), plan(Lossy.class));
        session("fork-rerun", chaos("unreplicated"), plan(Lossy.class));
        Map<String, String> hurried = Map.of(Incident.PROPERTY, "unanswered,refused,restart", LIMIT, "1");
        session("hurried-1", hurried, plan(SlowWhenRepeated.class));
        session("hurried-2", hurried, plan(OneTest.class));
    }

    private static Map<String, String> chaos(String incidents) {
        return Map.of(Incident.PROPERTY, incidents);
    }

    private static LauncherDiscoveryRequestBuilder plan(Class<?>... classes) {
        return LauncherDiscoveryRequestBuilder.request()
                .selectors(Stream.of(classes).map(type -> selectClass(type)).toList())
                .configurationParameter("junit.jupiter.execution.parallel.enabled", "false");
    }

    private static void session(String name, Map<String, String> settings, LauncherDiscoveryRequestBuilder... plans) {
        System.out.println("<" + name + ">");
        TestExecutionListener results = new TestExecutionListener() {
            @Override
            public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                if (test.isTest() || result.getThrowable().isPresent()) {
                    System.out.println(test.getDisplayName() + " " + result.getStatus());
                }
            }
        };
        try (LauncherSession session = LauncherFactory.openSession()) {
            for (LauncherDiscoveryRequestBuilder plan : plans) {
                session.getLauncher()
                        .execute(plan.configurationParameters(settings).build(), results);
            }
        } catch (AssertionError | IllegalArgumentException e) {
            System.out.println("The session has failed: " + e.getMessage());
        }
        System.out.println("</" + name + ">");
    }

    static class OneTest extends BillingSuite {
        OneTest() {
            super(Map.of("client.id", "billing"));
        }

        @Test
        void bills() throws Exception {
            bill().get();
        }

        Producer<String, String> secondProducer(Map<String, Object> weak) {
            Map<String, Object> settings = new HashMap<>(weak);
            settings.put("client.id", "audit");
            List.of("key.serializer", "value.serializer")
                    .forEach(name -> settings.put(name, "org.apache.kafka.common.serialization.StringSerializer"));
            return ofApplication(settings, KafkaProducer::new);
        }
    }

    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class TwoTests extends OneTest {
        @Test
        void billsAgain() throws Exception {
            bills();
        }
    }

    /** The correct producer takes the one incident that the test can carry. */
    static class TwoProducers extends OneTest {
        @Test
        @Override
        void bills() throws Exception {
            bill().get();
            try (Producer<String, String> audit = secondProducer(Map.of("acks", "1"))) {
                audit.send(new ProducerRecord<>("bills", "audited")).get();
            }
        }
    }

    static class Lossy extends BillingSuite {
        Lossy() {
            super(Map.of("acks", "1"));
        }

        @Test
        void bills() throws Exception {
            bill().get();
        }
    }

    static class DemandsOneCopy extends BillingSuite {
        DemandsOneCopy() {
            super(Map.of("enable.idempotence", false));
        }

        @Test
        void bills() throws Exception {
            if (bill().get().offset() > 0) {
                throw new IllegalStateException("charged twice");
            }
        }
    }

    /** The correct producer takes the one incident that the test can carry. Only a repetition reaches the other one. */
    static class FailsAtSecondProducer extends OneTest {
        @Test
        @Override
        void bills() throws Exception {
            bill().get();
            try (Producer<String, String> audit = secondProducer(Map.of("retries", 0))) {
                audit.send(new ProducerRecord<>("bills", "audited")).get();
            }
        }
    }

    /** Like a test that needs an earlier one, it cannot run alone. */
    static class FailsWhenRepeated extends OneTest {
        @Test
        @Override
        void bills() throws Exception {
            bill().get();
            if (!isFirstRun()) {
                throw new IllegalStateException("no customer");
            }
        }
    }

    /** A repetition takes longer than a limit of one second. */
    static class SlowWhenRepeated extends OneTest {
        @Test
        @Override
        void bills() throws Exception {
            bill().get();
            Thread.sleep(isFirstRun() ? 0 : 1_000);
        }
    }

    static class BrokenAndSlow extends SlowWhenRepeated {
        @Test
        @Override
        void bills() throws Exception {
            super.bills();
            throw new IllegalStateException("a plain bug");
        }
    }

    @KafkaCluster(topics = @Topic(name = "notes"))
    static class OwnProducer {
        @Test
        void writes(Producer<String, String> producer) throws Exception {
            producer.send(new ProducerRecord<>("notes", "note")).get();
        }
    }

    static class Unit {
        @Test
        void adds() {}
    }

    @Incidents(Incident.REFUSED)
    @Retention(RetentionPolicy.RUNTIME)
    @interface Refusals {}

    @Refusals
    static class Annotated extends OneTest {}

    @Incidents
    static class AnnotatedInVain extends OwnProducer {}

    @Incidents({})
    static class Spared extends Annotated {}

    @Disabled("it must not ask for a hit")
    static class Resting extends Annotated {}
}
