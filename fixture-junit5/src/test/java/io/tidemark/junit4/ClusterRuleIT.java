package io.tidemark.junit4;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.assertions.TidemarkAssertions;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit5.Replay;
import io.tidemark.state.NodeState;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.After;
import org.junit.Assume;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.experimental.ParallelComputer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.runner.JUnitCore;
import org.junit.runner.Result;
import org.junit.runner.RunWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.env.Environment;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.junit4.SpringRunner;

/** Runs the nested classes with JUnit 4. */
public class ClusterRuleIT {
    private static final String ADDRESS = "cluster.rule.address";
    private static final List<Object> SEEN = new CopyOnWriteArrayList<>();

    @BeforeEach
    void forget() {
        SEEN.clear();
    }

    private static void passes(int tests, Result result) {
        if (!result.wasSuccessful()) {
            throw new AssertionError(
                    "The inner test failed", result.getFailures().get(0).getException());
        }
        assertThat(result.getRunCount()).isEqualTo(tests);
    }

    private static List<Cluster> clusters() {
        return SEEN.stream().map(Cluster.class::cast).distinct().toList();
    }

    @Test
    void aRuleGivesEachTestItsOwnCluster() {
        passes(2, JUnitCore.runClasses(OfEachTest.class));

        assertThat(clusters()).hasSize(2).allMatch(Cluster::isClosed);
        assertThat(System.getProperty(ADDRESS)).isNull();
    }

    @Test
    void aTestThatAsksForAReplayFails() {
        assertThat(JUnitCore.runClasses(Replayed.class).getFailures())
                .singleElement()
                .asString()
                .contains("@Replay works only in a test of JUnit Jupiter");
    }

    public static class Replayed {
        @ClassRule
        public static final ClusterRule KAFKA = ClusterRule.of(cluster -> cluster.topic("orders"));

        @org.junit.Test
        @Replay
        public void passes() {}
    }

    public static class OfEachTest {
        @Rule
        public final ClusterRule kafka =
                ClusterRule.of(cluster -> cluster.topic("orders")).systemProperty(ADDRESS);

        @org.junit.Test
        public void hasTheAddress() {
            SEEN.add(kafka.cluster());
            assertThat(System.getProperty(ADDRESS)).isEqualTo(kafka.bootstrapServers());
        }

        @org.junit.Test(timeout = 60_000)
        public void getsClientsInAnotherThread() throws Exception {
            SEEN.add(kafka.cluster());
            assertThat(kafka.get(Admin.class).listTopics().names().get()).containsExactly("orders");
            assertThatThrownBy(() -> kafka.get(String.class)).hasMessageContaining("No module provides");
        }
    }

    @Test
    void eachTestCanAskForItsOwnRecords() {
        passes(2, JUnitCore.runClasses(WithOwnRecords.class));
    }

    public static class WithOwnRecords {
        @ClassRule
        @Rule
        public static final ClusterRule KAFKA = ClusterRule.of(cluster -> cluster.topic("orders"));

        @org.junit.Test
        public void seesItsOwnRecord() throws Exception {
            Cluster cluster = KAFKA.cluster();
            cluster.clients()
                    .producer(String.class, String.class)
                    .send(new ProducerRecord<>("orders", "placed"))
                    .get();
            TidemarkAssertions.assertThat(cluster.topic("orders"))
                    .sinceTestBegan()
                    .hasValues("placed");
        }

        @org.junit.Test(timeout = 60_000)
        public void seesItInAnotherThread() throws Exception {
            seesItsOwnRecord();
        }
    }

    @Test
    void withBothAnnotationsTheClusterStaysAndFaultsEndWithTheirTest() {
        passes(2, JUnitCore.runClasses(OfTheClass.class));

        assertThat(clusters()).singleElement().matches(Cluster::isClosed);
    }

    public static class OfTheClass {
        @ClassRule
        @Rule
        public static final ClusterRule KAFKA = ClusterRule.of(cluster -> {});

        @BeforeClass
        public static void runsAlready() {
            SEEN.add(KAFKA.cluster());
        }

        @org.junit.Test
        public void kills() {
            SEEN.add(KAFKA.cluster());
            assertThat(KAFKA.cluster().broker(1).state()).isEqualTo(NodeState.RUNNING);
            KAFKA.get(Chaos.class).kill(1);
        }

        @org.junit.Test
        public void killsToo() {
            kills();
        }
    }

    @Test
    void parallelTestsOfAClassHaveAChaosEach() {
        passes(2, JUnitCore.runClasses(ParallelComputer.methods(), InParallel.class));

        assertThat(Set.copyOf(SEEN)).hasSize(2);
    }

    public static class InParallel {
        @ClassRule
        @Rule
        public static final ClusterRule KAFKA = ClusterRule.of(cluster -> {});

        private static final CyclicBarrier BOTH = new CyclicBarrier(2);

        @org.junit.Test(timeout = 120_000)
        public void one() throws Exception {
            BOTH.await(1, TimeUnit.MINUTES);
            SEEN.add(KAFKA.get(Chaos.class));
            SEEN.add(KAFKA.get(Chaos.class));
            BOTH.await(1, TimeUnit.MINUTES);
        }

        @org.junit.Test(timeout = 120_000)
        public void two() throws Exception {
            one();
        }
    }

    @Test
    void aFailedTestLeavesEvidence() {
        Throwable failure =
                JUnitCore.runClasses(Fails.class).getFailures().get(0).getException();

        assertThat(failure).hasMessage("on purpose");
        Path page = Path.of("target", "tidemark", "io.tidemark.junit4.ClusterRuleIT.Fails.fails", "cluster.html");
        assertThat(failure.getSuppressed())
                .singleElement()
                .asString()
                .contains(page.toUri().toString());
        assertThat(page).content().contains("Fails.fails", "orders-0");
    }

    public static class Fails {
        @Rule
        public final ClusterRule kafka = ClusterRule.of(cluster -> cluster.topic("orders"));

        @org.junit.Test
        public void fails() {
            throw new AssertionError("on purpose");
        }

        @After
        public void failsAgain() {
            throw new IllegalStateException("makes it a multiple failure");
        }
    }

    @Test
    void aFaultThatWasNeverTriggeredFailsItsTestUnlessThatIsSkipped() {
        Result result = JUnitCore.runClasses(InVain.class);

        assertThat(result.getAssumptionFailureCount()).isEqualTo(1);
        assertThat(result.getFailures()).singleElement().satisfies(failure -> {
            assertThat(failure.getMessage()).contains("never triggered");
            assertThat(failure.getTrace()).contains("The cluster when the test failed");
        });
    }

    public static class InVain {
        @Rule
        public final ClusterRule kafka = ClusterRule.of(cluster -> {});

        @org.junit.Test
        public void sendsNothing() {
            kafka.get(Chaos.class).requests().on(ApiKey.PRODUCE).answer(ErrorCode.NOT_ENOUGH_REPLICAS);
        }

        @org.junit.Test
        public void isSkipped() {
            sendsNothing();
            Assume.assumeTrue(false);
        }
    }

    @Test
    void aRuleThatJUnitDoesNotRunSaysSo() {
        assertThatIllegalStateException()
                .isThrownBy(ClusterRule.of(cluster -> {})::cluster)
                .withMessageContaining("@ClassRule");
    }

    @Test
    void theContextOfASpringClassEndsWithItsCluster() {
        passes(2, JUnitCore.runClasses(UnderSpring.class, UnderSpringToo.class));

        assertThat(Set.copyOf(SEEN)).hasSize(2);
    }

    static class Application {
        final String address;

        Application(Environment environment) {
            address = environment.getRequiredProperty(ADDRESS);
        }
    }

    @RunWith(SpringRunner.class)
    @ContextConfiguration(classes = Application.class)
    public static class UnderSpring {
        @ClassRule
        public static final ClusterRule KAFKA = ClusterRule.of(cluster -> {}).systemProperty(ADDRESS);

        @Autowired
        Application application;

        @org.junit.Test
        public void hasTheAddress() {
            SEEN.add(application);
            assertThat(application.address).isEqualTo(KAFKA.bootstrapServers());
        }
    }

    public static class UnderSpringToo extends UnderSpring {}
}
