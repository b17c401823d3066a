package io.tidemark.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.env.Environment;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** Without tidemark-fixture-spring, the application of a Spring test has the test's cluster, or the test is refused. */
class SpringWithoutModuleIT {
    private static final String ADDRESS = "spring.without.module.address";
    private static final String MODULE = "io.tidemark:tidemark-fixture-spring";

    /** Keeps the first of two parallel classes running until the second has run or was refused. */
    private static volatile CountDownLatch both = new CountDownLatch(0);

    @BeforeEach
    void expectTwoClasses() {
        both = new CountDownLatch(2);
    }

    /** Connects when it starts, as an application with a listener does. */
    static class Application {
        final String clusterId;

        Application(Environment environment) throws Exception {
            String address = environment.getProperty(ADDRESS);
            if (address == null) {
                clusterId = "none";
                return;
            }
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", address))) {
                clusterId = admin.describeCluster().clusterId().get();
            }
        }
    }

    @SpringJUnitConfig(Application.class)
    abstract static class WithApplication {
        @Autowired
        Application application;

        void hasCluster(Cluster cluster) {
            assertThat(application.clusterId).isEqualTo(cluster.clusterId());
        }
    }

    @Test
    void nestedClassesWithClustersOfTheirOwnRestartTheApplication() {
        InnerRun.of(OnlyNested.class, OuterAndNested.class).passed(6);
    }

    static class OnlyNested extends WithApplication {
        @Nested
        @KafkaCluster(systemProperty = ADDRESS)
        class One {
            @Test
            void runs(Cluster cluster) {
                hasCluster(cluster);
            }
        }

        @Nested
        class Two extends One {}
    }

    @KafkaCluster(systemProperty = ADDRESS)
    static class OuterAndNested extends WithApplication {
        @Test
        void runs(Cluster cluster) {
            hasCluster(cluster);
        }

        @Nested
        @KafkaCluster(systemProperty = ADDRESS)
        class Own {
            @Test
            void runs(Cluster cluster) {
                hasCluster(cluster);
            }
        }

        @Nested
        class Inherits {
            @Test
            void runs(Cluster cluster) {
                hasCluster(cluster);
            }
        }

        @Nested
        class InheritsToo extends Inherits {}
    }

    @Test
    void anotherContextOfANestedClassEndsWithTheClusterOfTheOuterClass() {
        InnerRun.of(NestedWithProperties.class).passed(1);
        InnerRun.of(NestedWithProperties.class).passed(1);
    }

    @KafkaCluster(systemProperty = ADDRESS)
    static class NestedWithProperties extends WithApplication {
        @Nested
        @TestPropertySource(properties = "other=context")
        class Other {
            @Test
            void runs(Cluster cluster, @Autowired Application own) {
                assertThat(own.clusterId).isEqualTo(cluster.clusterId());
            }
        }
    }

    @Test
    void theClassAfterOneWithASharedClusterGetsItsOwnApplication() {
        InnerRun.of(Shared.class, SharedOfOtherSize.class, SharedAgain.class).passed(3);
    }

    @KafkaCluster(systemProperty = ADDRESS, shared = true)
    static class Shared extends WithApplication {
        @Test
        void runs(Cluster cluster) {
            hasCluster(cluster);
        }
    }

    @KafkaCluster(systemProperty = ADDRESS, shared = true, brokers = 2)
    static class SharedOfOtherSize extends Shared {}

    static class SharedAgain extends Shared {}

    @Test
    void aContextFromAClassWithoutAClusterIsNotUsed() {
        InnerRun.of(WithoutCluster.class).passed(1);
        InnerRun.of(Shared.class).passed(1);
    }

    static class WithoutCluster extends WithApplication {
        @Test
        void runs() {
            assertThat(application.clusterId).isEqualTo("none");
        }
    }

    @Test
    void anApplicationThatStartsWithTheClusterOfOneTestEndsWithIt() {
        InnerRun.of(ClusterOfEachTest.class).passed(2);
    }

    @KafkaCluster(systemProperty = ADDRESS)
    @SpringJUnitConfig(Application.class)
    static class ClusterOfEachTest {
        @RepeatedTest(2)
        @KafkaCluster(systemProperty = ADDRESS)
        void runs(Cluster cluster, @Autowired Application application) {
            assertThat(application.clusterId).isEqualTo(cluster.clusterId());
        }
    }

    @Test
    void aNestedClassIsRefusedIfTheApplicationCannotBeRestarted() {
        assertThat(InnerRun.of(OneInstance.class).failure()).hasMessageContainingAll("PER_CLASS", MODULE);
        assertThat(InnerRun.inParallel(OnlyNested.class).failure()).hasMessageContaining(MODULE);
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class OneInstance extends OnlyNested {}

    @ParameterizedTest
    @ValueSource(classes = {ByExtension.class, ByProperty.class})
    void ofTwoParallelClassesWithOneWayToTheApplicationOneIsRefused(Class<?> first) {
        EngineExecutionResults results =
                inParallel(first, first == ByExtension.class ? ByExtensionToo.class : ByPropertyToo.class);

        assertThat(results.testEvents().succeeded().count()).isEqualTo(1);
        assertThat(failuresOf(results)).singleElement().asString().contains(MODULE);
    }

    @Test
    void parallelClassesWithFieldsOfTheirOwnHaveApplicationsOfTheirOwn() {
        EngineExecutionResults results = inParallel(ByExtension.class, ByField.class);

        assertThat(failuresOf(results)).isEmpty();
        assertThat(results.testEvents().succeeded().count()).isEqualTo(2);
    }

    private static EngineExecutionResults inParallel(Class<?>... classes) {
        return EngineTestKit.engine("junit-jupiter")
                .enableImplicitConfigurationParameters(false)
                .selectors(
                        Stream.of(classes).map(DiscoverySelectors::selectClass).toArray(DiscoverySelector[]::new))
                .configurationParameters(Map.of(
                        "junit.jupiter.execution.parallel.enabled", "true",
                        "junit.jupiter.execution.parallel.mode.classes.default", "concurrent",
                        "junit.jupiter.execution.parallel.config.strategy", "fixed",
                        "junit.jupiter.execution.parallel.config.fixed.parallelism", "3"))
                .execute();
    }

    private static List<Throwable> failuresOf(EngineExecutionResults results) {
        return results.allEvents().failed().stream()
                .flatMap(event -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().stream())
                .toList();
    }

    /** JUnit calls this also for a class that was refused. */
    static class Arrives implements AfterAllCallback {
        @Override
        public void afterAll(ExtensionContext context) {
            both.countDown();
        }
    }

    @ExtendWith(Arrives.class)
    abstract static class InParallel extends WithApplication {
        @Test
        void runs(Cluster cluster) throws Exception {
            both.countDown();
            assertThat(both.await(1, TimeUnit.MINUTES)).isTrue();
            hasCluster(cluster);
        }
    }

    static class ByExtension extends InParallel {
        @RegisterExtension
        static final ClusterExtension KAFKA = ClusterExtension.of(cluster -> {});

        @DynamicPropertySource
        static void address(DynamicPropertyRegistry properties) {
            properties.add(ADDRESS, KAFKA::bootstrapServers);
        }
    }

    static class ByExtensionToo extends ByExtension {}

    static class ByField extends InParallel {
        @KafkaCluster
        static Cluster own;

        @DynamicPropertySource
        static void address(DynamicPropertyRegistry properties) {
            properties.add(ADDRESS, () -> own.bootstrapServers());
        }
    }

    @KafkaCluster(systemProperty = ADDRESS)
    static class ByProperty extends InParallel {}

    @KafkaCluster(systemProperty = ADDRESS)
    static class ByPropertyToo extends InParallel {}
}
