package io.tidemark.spring;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import org.junit.jupiter.api.Test;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;

/** A transaction that a test leaves open does not reach the next class with the same cached context. */
class LeftTransactionIT {
    @Test
    void endsWithItsTest() {
        EngineTestKit.engine("junit-jupiter")
                .enableImplicitConfigurationParameters(false)
                .selectors(selectClass(Leaves.class), selectClass(Follows.class))
                .execute()
                .testEvents()
                .assertStatistics(tests -> tests.succeeded(2).failed(0));
    }

    @SpringBootTest
    @KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills"), @Topic(name = "refunds")})
    static class Leaves {
        @Test
        void aTransactionOpen(Cluster cluster, Chaos chaos) {
            chaos.openTransaction("refunding", cluster.partition("refunds", 0), "left open");
        }
    }

    @SpringBootTest
    @DirtiesContext
    @KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills"), @Topic(name = "refunds")})
    static class Follows {
        @Test
        void andFindsItAborted(Cluster cluster) {
            assertThat(cluster.partition("refunds", 0)).hasLastStableOffset(2);
            assertThat(cluster.topic("refunds")).readCommitted().hasValues();
        }
    }
}
