package io.tidemark.chaos;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import io.tidemark.Cluster;
import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.rules.GeneralRules;
import io.tidemark.rules.ModuleCode;
import io.tidemark.rules.OwnWording;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the architecture rules of this module, and that each rule detects a violation. */
@Tag("lint")
class ChaosRulesTest {
    private static final ArchRule KEEPS_TO_ITS_SIDE = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.tidemark.junit5..", "org.junit..")
            .because("chaos must also work with other test frameworks; inject it through"
                    + " io.tidemark.spi.ParameterProvider instead");

    private static final ArchRule ONE_CLASS_READS_THE_CLOCK = noClasses()
            .that()
            .doNotBelongToAnyOf(SystemTime.class)
            .should()
            .accessTargetWhere(describe("the target reads the system's clock", ChaosRulesTest::readsTheClock))
            .because("the clock has one adapter; call SystemTime instead");

    private static final ArchRule MODELS_GIVE_THE_TIME = noClasses()
            .that()
            .resideInAnyPackage(
                    "io.tidemark.chaos.internal.engine",
                    "..engine.http",
                    "..engine.waiting",
                    "..replay.loop",
                    "..numbered.trials",
                    "..numbered.recording",
                    "..numbered.twins",
                    "..replay.comparison",
                    "..engine.effects")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(SystemTime.class, Cluster.class, Wait.class, Thread.class)
            .because("generated models run these packages in virtual time; take a Time instead");

    private static final String RECORDED =
            "records the calls of any version of kafka-clients, whose interfaces have different methods";

    private static final String SQL = "reads the SQL of applications";

    private static final ModuleCode MODULE = ModuleCode.ofThisModule();

    @Test
    void followsTheRulesForEveryModule() {
        GeneralRules.check(
                MODULE,
                Map.of(
                        GeneralRules.NO_STATIC_STATE,
                        Map.of(
                                "ConcurrentRuns",
                                "runs on different clusters share the sockets of the JVM",
                                "ThreadFamily",
                                "a thread of the JVM belongs to at most one family, whichever run has created it"),
                        GeneralRules.NO_REFLECTION,
                        Map.of(
                                "H2Server",
                                "starts the server of the application's own H2, which is optional",
                                "MappedPorts",
                                "asks the user's Testcontainers, which is no dependency",
                                "ObjectJson",
                                "reads the fields of any object that a function of the test returns",
                                "ProtobufObjects",
                                "reads messages of the user's Protobuf, which is no dependency",
                                "SchemaObjects",
                                "copies objects of the user's Avro and Protobuf, which are no dependencies",
                                "TestReplays",
                                "finds the module that knows the framework of a test",
                                "RecordingProxy",
                                RECORDED,
                                "RecordedConsumer",
                                RECORDED,
                                "RecordedProducer",
                                RECORDED)));
    }

    @Test
    void noResultDependsOnItsOwnWording() {
        OwnWording.check(
                MODULE,
                Map.ofEntries(
                        Map.entry("ScheduleText", "reads the schedule of a user"),
                        Map.entry("Placeholders", "reads the example of a user"),
                        Map.entry("ExampleText", "reads the example of a user"),
                        Map.entry("Bypasses", "reads the line of a test, which is equal in each release"),
                        Map.entry(
                                "FaultSelection",
                                "reads the name of a trial from a test, which is equal in each release"),
                        Map.entry(
                                "HistoryVerdict",
                                "finds the constant that marks an empty history; its components are stable API"),
                        Map.entry("Action", SQL),
                        Map.entry("IdTables", SQL),
                        Map.entry("SentMessages", SQL),
                        Map.entry("SqlDatabase", SQL),
                        Map.entry("SqlLinks", SQL),
                        Map.entry("SqlReplays", SQL),
                        Map.entry("HttpProtocol", "reads the requests of applications"),
                        Map.entry("TrialLogs", "reads the logs of applications"),
                        Map.entry("RecordedTest", "shortens the stack traces of the JDK"),
                        Map.entry("InstanceThreads", "reads the names of Kafka's threads"),
                        Map.entry("RedisDumps", "reads an answer of Redis"),
                        Map.entry("RedisReader", "reads an answer of Redis")));
    }

    @Test
    void keepsToItsSide() {
        KEEPS_TO_ITS_SIDE.check(MODULE.classes());
    }

    @Test
    void oneClassReadsTheClock() {
        ONE_CLASS_READS_THE_CLOCK.check(MODULE.classes());
        MODELS_GIVE_THE_TIME.check(MODULE.classes());
    }

    private static boolean readsTheClock(JavaAccess<?> access) {
        String name = access.getTarget().getName();
        return access.getTargetOwner().isEquivalentTo(System.class)
                ? name.equals("nanoTime") || name.equals("currentTimeMillis")
                : access.getTargetOwner().getPackageName().equals("java.time")
                        && (name.equals("now")
                                || (access.getTargetOwner().isAssignableTo(InstantSource.class)
                                        && name.startsWith("system")));
    }

    @Test
    void rulesBite() {
        JavaClasses violating = new ClassFileImporter().importClasses(ChaosRulesTest.class, Violating.class);

        assertThatThrownBy(() -> KEEPS_TO_ITS_SIDE.check(violating)).hasMessageContaining("instead");
        assertThatThrownBy(() -> ONE_CLASS_READS_THE_CLOCK.check(violating))
                .hasMessageContainingAll("nanoTime", "Instant.now");
    }

    /** Violates the rule on purpose. */
    static class Violating {
        final LongSupplier nanos = System::nanoTime;
        final Instant start = Instant.now();
    }
}
