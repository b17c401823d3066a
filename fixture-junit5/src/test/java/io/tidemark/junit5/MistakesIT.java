package io.tidemark.junit5;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.Cluster;
import io.tidemark.junit4.ClusterRule;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.runner.Description;
import org.junit.runners.model.Statement;

/** Which test fails for something that was declared in vain. */
class MistakesIT {
    private static final String IN_VAIN = "has neither waited nor checked";

    private static void waitInVain(Cluster cluster) {
        assertThat(cluster).eventually();
    }

    private static InnerRun run(Class<?> testClass) {
        return InnerRun.withEvidenceIn(Path.of("off"), testClass);
    }

    @Test
    void onlyTheTestWithTheMistakeFails() {
        InnerRun run = run(OneOfThree.class);

        run.ended(1, 1, 1);
        run.failedAt("wrong", IN_VAIN);
    }

    static class OneOfThree {
        @RegisterExtension
        static final ClusterExtension KAFKA = ClusterExtension.of(cluster -> {});

        @Test
        void wrong() {
            waitInVain(KAFKA.cluster());
        }

        @Test
        void skipped() {
            waitInVain(KAFKA.cluster());
            assumeTrue(false);
        }

        @Test
        void correct() {}
    }

    @Test
    void theFailureOfTheTestComesFirst() {
        assertThat(run(Failing.class).failure())
                .hasMessageStartingWith("of the test")
                .hasStackTraceContaining(IN_VAIN);
    }

    @KafkaCluster
    static class Failing {
        @Test
        void fails(Cluster cluster) {
            waitInVain(cluster);
            throw new AssertionError("of the test");
        }
    }

    @Test
    void aMistakeBeforeAllTestsFailsTheClassThatGivesASharedClusterBack() {
        assertThat(run(InSetUp.class).failure())
                .hasStackTraceContaining("SharedClusters.giveBack")
                .hasStackTraceContaining(IN_VAIN);
    }

    @KafkaCluster(shared = true)
    static class InSetUp {
        @BeforeAll
        static void setUp(Cluster cluster) {
            waitInVain(cluster);
        }

        @Test
        void correct() {}
    }

    @Test
    void aRuleOfJUnit4FailsItsTest() {
        ClusterRule rule = ClusterRule.of(cluster -> {});
        Statement test = rule.apply(
                new Statement() {
                    @Override
                    public void evaluate() {
                        waitInVain(rule.cluster());
                    }
                },
                Description.createTestDescription(MistakesIT.class, "ofRule"));

        assertThatThrownBy(test::evaluate).isInstanceOf(AssertionError.class).hasMessageContaining(IN_VAIN);
    }
}
