package io.tidemark.spring;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit5.ClusterExtension;
import io.tidemark.junit5.FromCluster;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;

/**
 * Tests clusters in Spring Boot tests. The nested classes are sample tests. All classes of one run share Spring's
 * context cache, as in a build.
 */
class SpringContextsIT {
    /** The cluster to which each order was sent. */
    private static final Map<String, Cluster> SEEN = new ConcurrentHashMap<>();

    @BeforeEach
    void forget() {
        SEEN.clear();
    }

    static void run(int tests, Class<?>... classes) {
        EngineExecutionResults results = EngineTestKit.engine("junit-jupiter")
                .enableImplicitConfigurationParameters(false)
                .selectors(List.of(classes).stream()
                        .map(DiscoverySelectors::selectClass)
                        .toArray(DiscoverySelector[]::new))
                .execute();
        results.allEvents().failed().stream().findFirst().ifPresent(event -> {
            throw new AssertionError(
                    event.getTestDescriptor().getDisplayName() + " failed",
                    event.getRequiredPayload(TestExecutionResult.class)
                            .getThrowable()
                            .orElse(null));
        });
        assertThat(results.testEvents().succeeded().count()).isEqualTo(tests);
    }

    /** Sends an order and waits for the bill that the application writes. */
    static void bill(String order, Cluster cluster, Producer<String, String> producer) throws Exception {
        SEEN.put(order, cluster);
        producer.send(new ProducerRecord<>("orders", order, order)).get();
        assertThat(cluster.topic("bills")).eventually().hasValuesOfKey(order, "bill for " + order);
    }

    @Test
    void equalClustersShareOneContextAndDifferentOnesDoNot() {
        run(4, FirstClass.class, OtherTopics.class, SecondClass.class);

        assertThat(SEEN.get("second")).isSameAs(SEEN.get("first")).isNotSameAs(SEEN.get("other"));
        assertThat(SEEN.values()).as("clusters of cached contexts").hasSize(4).noneMatch(Cluster::isClosed);
    }

    @SpringBootTest
    @KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills")})
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class FirstClass {
        @Test
        void billsWhileTheBrokerDies(Cluster cluster, Chaos chaos, Producer<String, String> producer) throws Exception {
            chaos.kill(1);
            chaos.restart(1);
            bill("first", cluster, producer);
        }

        @Test
        void leavesABrokerDead(Cluster cluster, Producer<String, String> producer) throws Exception {
            bill("last", cluster, producer);
            cluster.broker(1).kill();
        }
    }

    /** Uses a different context than the first class. Spring 7 pauses the first context meanwhile. */
    @SpringBootTest
    @KafkaCluster(topics = {@Topic(name = "orders", partitions = 2), @Topic(name = "bills")})
    static class OtherTopics {
        @Test
        void hasAClusterOfItsOwn(Cluster cluster, Producer<String, String> producer) throws Exception {
            bill("other", cluster, producer);
        }
    }

    @KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills")})
    @SpringBootTest
    static class SecondClass {
        @Test
        void findsTheRecordsAndNoFaultOfTheFirst(
                Cluster cluster, @Autowired Cluster bean, Producer<String, String> producer) throws Exception {
            assertThat(bean).isSameAs(cluster);
            assertThat(cluster.topic("bills")).hasValuesOfKey("first", "bill for first");
            bill("second", cluster, producer);
        }
    }

    @Test
    void theNextClassDoesNotGetAClusterWithChangedConfigs() {
        run(2, ChangesConfigs.class, ExpectsDeclaredConfigs.class);

        assertThat(SEEN.get("declared")).isNotSameAs(SEEN.get("changed"));
        assertThat(SEEN.values()).filteredOn(Cluster::isClosed).containsExactly(SEEN.get("changed"));
    }

    @SpringBootTest
    @KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills", partitions = 2)})
    static class ChangesConfigs {
        @Test
        void billsAfterARestart(Cluster cluster, Producer<String, String> producer) throws Exception {
            cluster.broker(1).restartWith(Map.of("auto.create.topics.enable", "false"));
            bill("changed", cluster, producer);
        }
    }

    @SpringBootTest
    @KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills", partitions = 2)})
    static class ExpectsDeclaredConfigs {
        @Test
        void bills(Cluster cluster, Producer<String, String> producer) throws Exception {
            assertThat(cluster.broker(1).changedConfigs()).isEmpty();
            bill("declared", cluster, producer);
        }
    }

    @Test
    void nestedClassesHaveTheClusterOfTheirContext() {
        run(4, Outer.class);

        assertThat(SEEN.get("inside")).isSameAs(SEEN.get("outside"));
        assertThat(new HashSet<>(SEEN.values())).hasSize(3);
    }

    @SpringBootTest
    @KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills"), @Topic(name = "nested")})
    static class Outer {
        @Test
        void outside(Cluster cluster, Producer<String, String> producer) throws Exception {
            bill("outside", cluster, producer);
        }

        @Nested
        class Inherits {
            @Test
            void inside(Cluster cluster, Producer<String, String> producer) throws Exception {
                bill("inside", cluster, producer);
            }
        }

        /** Different properties lead to a separate context with its own cluster. */
        @Nested
        @TestPropertySource(properties = "billing.test=other")
        class WithOtherProperties {
            @Test
            void inAnotherContext(Cluster cluster, Producer<String, String> producer) throws Exception {
                bill("another", cluster, producer);
            }
        }

        @Nested
        @KafkaCluster(
                brokers = 2,
                topics = {@Topic(name = "orders"), @Topic(name = "bills")})
        class WithItsOwn {
            @Test
            void onItsOwn(Cluster cluster, Producer<String, String> producer) throws Exception {
                assertThat(cluster.brokers()).hasSize(2);
                bill("own", cluster, producer);
            }
        }
    }

    @Test
    void dynamicPropertiesFindTheClustersRunning() {
        run(2, InFields.class);
    }

    @SpringBootTest(properties = "by.placeholder=${tidemark.asia.bootstrap-servers}")
    static class InFields {
        @RegisterExtension
        static final ClusterExtension KAFKA = ClusterExtension.of(
                        cluster -> cluster.topic("orders").topic("bills"))
                .systemProperty("billing.kafka");

        @KafkaCluster
        static Cluster asia;

        /**
         * A service that the application needs, such as a database. Its extension is called after that of the cluster.
         */
        @RegisterExtension
        static final Database DATABASE = new Database();

        @BeforeAll
        static void theFieldIsFilled() {
            assertThat(asia.isClosed()).isFalse();
        }

        @DynamicPropertySource
        static void addresses(DynamicPropertyRegistry properties) {
            assertThat(DATABASE.isStarted).as("the database is started").isTrue();
            String address = KAFKA.bootstrapServers();
            String ofAsia = asia.bootstrapServers();
            properties.add("by.extension", () -> address);
            properties.add("by.field", () -> ofAsia);
        }

        @Test
        void allAddressesAreRight(
                @FromCluster("KAFKA") Cluster kafka,
                @FromCluster("KAFKA") Producer<String, String> producer,
                @Value("${by.extension}") String byExtension,
                @Value("${by.field}") String byField,
                @Value("${by.placeholder}") String byPlaceholder,
                @Value("${billing.kafka}") String named)
                throws Exception {
            assertThat(List.of(byExtension, named)).containsOnly(kafka.bootstrapServers());
            assertThat(List.of(byField, byPlaceholder)).containsOnly(asia.bootstrapServers());
            assertThat(KAFKA.cluster()).isSameAs(kafka);
            bill("by extension", kafka, producer);
        }

        @Test
        void beansComeToTheConstructor(@Autowired KafkaTemplate<String, String> kafka) throws Exception {
            assertThat(kafka.send("bills", "value").get().getRecordMetadata().topic())
                    .isEqualTo("bills");
        }
    }

    static class Database implements BeforeAllCallback {
        private boolean isStarted;

        @Override
        public void beforeAll(ExtensionContext context) {
            isStarted = true;
        }
    }

    @Test
    void anApplicationThatIsEndedWritesItsLastRecordAndTheNextTestHasAnotherCluster() {
        System.setProperty(BillingApplication.LAST_WORD, "none");
        try {
            run(2, Dirty.class);

            assertThat(System.getProperty(BillingApplication.LAST_WORD)).startsWith("written at offset");
        } finally {
            System.clearProperty(BillingApplication.LAST_WORD);
        }
        assertThat(new HashSet<>(SEEN.values())).hasSize(2).allMatch(Cluster::isClosed);
    }

    @SpringBootTest
    @KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills"), @Topic(name = "dirty")})
    @DirtiesContext(classMode = DirtiesContext.ClassMode.AFTER_EACH_TEST_METHOD)
    static class Dirty {
        private final Cluster byConstructor;

        @Autowired
        Dirty(Cluster cluster) {
            byConstructor = cluster;
        }

        @Test
        void one(Cluster cluster, Producer<String, String> producer) throws Exception {
            assertThat(byConstructor).isSameAs(cluster);
            bill("one", cluster, producer);
        }

        @Test
        void two(Cluster cluster, Producer<String, String> producer) throws Exception {
            assertThat(byConstructor).isSameAs(cluster);
            bill("two", cluster, producer);
        }

        @AfterAll
        static void ended() {
            assertThat(SEEN.values()).allMatch(Cluster::isClosed);
        }
    }
}
