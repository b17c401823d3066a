package io.tidemark.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import io.tidemark.internal.stray.OutsideOfGroups;
import io.tidemark.internal.support.UsesLaterGroup;
import io.tidemark.rules.GeneralRules;
import io.tidemark.rules.ModuleCode;
import io.tidemark.rules.OwnWording;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.internals.ProducerBatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("lint")
class FixtureCoreRulesTest {
    private static final ArchRule KNOWS_NOTHING_ABOVE_IT = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.tidemark.chaos..", "io.tidemark.junit5..", "org.junit..")
            .because("a cluster also runs without JUnit and without chaos; what they add comes in through"
                    + " io.tidemark.spi.ParameterProvider");

    private static final ArchRule KEEPS_TO_KAFKAS_PUBLIC_API = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "org.apache.kafka..internals..",
                    "org.apache.kafka.common.protocol..",
                    "org.apache.kafka.common.requests..",
                    "org.apache.kafka.common.message..")
            .because("a user brings any kafka-clients from 2.8 on, and only its public API stays; use the generated"
                    + " messages of io.tidemark.broker.protocol where the protocol is meant");

    private static final ArchRule KAFKA_CLIENTS_IS_OPTIONAL = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "io.tidemark.clients..", "io.tidemark.internal.clients..", "io.tidemark.internal.nodes.plugins")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.apache.kafka..")
            .because("a cluster starts where kafka-clients is not on the class path; hand clients out from"
                    + " io.tidemark.clients");

    /** The groups of packages below {@code io.tidemark.internal}. Each may use only those before it. */
    private static final List<String> GROUPS = Stream.of(
                    "support", "content", "clients", "nodes", "observe", "lifecycle", "explain", "audit", "modules")
            .map(group -> "io.tidemark.internal." + group + "..")
            .toList();

    private static final ArchRule GROUPS_KEEP_THEIR_ORDER = CompositeArchRule.of(IntStream.range(1, GROUPS.size())
                    .mapToObj(group -> noClasses()
                            .that()
                            .resideInAnyPackage(GROUPS.subList(0, group).toArray(String[]::new))
                            .should()
                            .dependOnClassesThat()
                            .resideInAPackage(GROUPS.get(group)))
                    .toList())
            .because("a group can be understood without those after it; move the class to a later group, or what it"
                    + " needs to an earlier one");

    private static final ArchRule INTERNAL_CLASSES_ARE_IN_GROUPS = classes()
            .that()
            .resideInAPackage("io.tidemark.internal..")
            .and()
            .doNotHaveFullyQualifiedName("io.tidemark.internal.package-info")
            .should()
            .resideInAnyPackage(GROUPS.toArray(String[]::new))
            .because("a package outside of the groups has no place in their order; see io.tidemark.internal");

    private static final ModuleCode MODULE = ModuleCode.ofThisModule();

    @Test
    void noResultDependsOnItsOwnWording() {
        OwnWording.check(
                MODULE,
                Map.ofEntries(
                        Map.entry("io.tidemark.internal.content.logged", "reads the logs of applications"),
                        Map.entry("io.tidemark.internal.content.secrets", "finds secrets in any text"),
                        Map.entry("SymptomText", "reads the messages of other assertion libraries"),
                        Map.entry("FailureTrace", "reads the JDK's stack traces"),
                        Map.entry("EvidencePage", "shortens them"),
                        Map.entry("LogLine", "reads the log of Apache Kafka"),
                        Map.entry("Milestone", "reads why Kafka's consumer has left"),
                        Map.entry("UnsecuredTokens", "reads a JAAS config"),
                        Map.entry("RecordReading", "shortens a message of Jackson"),
                        Map.entry("MapperFit", "reads the JSON of a user"),
                        Map.entry("TokenServer", "reads a header of HTTP"),
                        Map.entry("SingleNodeProgram", "awaits the last line of a file, which is no message")));
    }

    @Test
    void followsTheRulesForEveryModule() {
        GeneralRules.check(
                MODULE,
                Map.of(
                        GeneralRules.NO_STATIC_STATE,
                        Map.of(
                                "ErrorBook",
                                "only its thread connects a logged error with a cluster",
                                "RunningTests",
                                "only its thread connects a cluster that is being closed with a test",
                                "KnownSecrets",
                                "one report covers all clusters of a JVM",
                                "ClientCalls",
                                "the hooks in kafka-clients know only their client and their thread",
                                "ObservedClients",
                                "a client is observed before its cluster is known"),
                        GeneralRules.NO_REFLECTION,
                        Map.ofEntries(
                                Map.entry("LogHook", "listens to the logging library of the application"),
                                Map.entry("TypedValues", "refuses a class of the user that has no equals"),
                                Map.entry("BackendProvider", "finds the backends of modules that users add"),
                                Map.entry("ClusterClients", "finds out whether kafka-clients is on the class path"),
                                Map.entry("ClusterPage", "finds the live page, which depends on the cluster"),
                                Map.entry(
                                        "ClusterStartListener",
                                        "finds the module that gives habits to the clusters of a test run"),
                                Map.entry("KafkaPlugins", "creates the classes that configs name"),
                                Map.entry("SchemaRegistryProvider", "finds the module of the schema registry"),
                                Map.entry("KafkaRemoteStore", "kafka-clients has TopicIdPartition from 3.0 on"),
                                Map.entry("ShareConsumers", "kafka-clients has them from 4.0 on"),
                                Map.entry(
                                        "UserJackson",
                                        "uses the user's Jackson, whose two major versions have different packages"),
                                Map.entry("JacksonObject", "the same"),
                                Map.entry("Caller", "skips the proxies of the JDK in a stack trace"),
                                Map.entry("ClassShape", "finds annotations of Jackson in a class of the user"))));
    }

    @Test
    void knowsNothingAboveIt() {
        KNOWS_NOTHING_ABOVE_IT.check(MODULE.classes());
    }

    @Test
    void keepsToKafkasPublicApi() {
        KEEPS_TO_KAFKAS_PUBLIC_API.check(MODULE.classes());
    }

    @Test
    void needsKafkaClientsOnlyToHandOutClients() {
        KAFKA_CLIENTS_IS_OPTIONAL.check(MODULE.classes());
    }

    @Test
    void keepsTheOrderOfTheInternalGroups() {
        INTERNAL_CLASSES_ARE_IN_GROUPS.check(MODULE.classes());
        GROUPS_KEEP_THEIR_ORDER.check(MODULE.classes());
    }

    @Test
    void rulesForGroupsBite() {
        JavaClasses violating = new ClassFileImporter().importClasses(UsesLaterGroup.class, OutsideOfGroups.class);

        assertThatThrownBy(() -> GROUPS_KEEP_THEIR_ORDER.check(violating))
                .hasMessageContainingAll("UsesLaterGroup", "NodeRunner");
        assertThatThrownBy(() -> INTERNAL_CLASSES_ARE_IN_GROUPS.check(violating))
                .hasMessageContaining("OutsideOfGroups")
                .hasMessageNotContaining("UsesLaterGroup");
    }

    @Test
    void rulesBite() {
        JavaClasses violating = new ClassFileImporter().importClasses(FixtureCoreRulesTest.class, Violating.class);

        assertThatThrownBy(() -> KNOWS_NOTHING_ABOVE_IT.check(violating)).hasMessageContaining("ParameterProvider");
        assertThatThrownBy(() -> KEEPS_TO_KAFKAS_PUBLIC_API.check(violating)).hasMessageContaining("ProducerBatch");
        assertThatThrownBy(() -> KAFKA_CLIENTS_IS_OPTIONAL.check(violating)).hasMessageContaining("ProducerBatch");
    }

    /** Breaks the architecture rules on purpose. */
    static class Violating {
        final Class<?> batch = ProducerBatch.class;
    }
}
