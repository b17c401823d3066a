package io.tidemark.junit5;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.tidemark.Cluster;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/** The extension tells each cluster of a test when the test begins. */
@KafkaCluster(topics = @Topic(name = "orders"))
class SinceTestBeganIT {
    @BeforeAll
    static void writeBeforeAllTests(Producer<String, String> producer) throws Exception {
        producer.send(new ProducerRecord<>("orders", "of the class")).get();
    }

    @AfterAll
    static void noTestRunsAnyMore(Cluster cluster) {
        assertThatIllegalStateException().isThrownBy(assertThat(cluster.topic("orders"))::sinceTestBegan);
    }

    @RepeatedTest(2)
    void seesOnlyItsOwnOrder(Cluster cluster, Producer<String, String> producer) throws Exception {
        producer.send(new ProducerRecord<>("orders", "placed")).get();

        assertThat(cluster.topic("orders")).sinceTestBegan().hasValues("placed");
    }

    @Test
    void clusterOfAParameterKnowsTheTestToo(@KafkaCluster(topics = @Topic(name = "bills")) Cluster own) {
        assertThat(own.topic("bills")).sinceTestBegan().hasNoRecords();
    }

    @Nested
    class WithPreparation {
        @BeforeEach
        void prepare(Producer<String, String> producer) throws Exception {
            producer.send(new ProducerRecord<>("orders", "prepared")).get();
        }

        @Test
        void preparationBelongsToTheTest(Cluster cluster) {
            assertThat(cluster.topic("orders")).sinceTestBegan().hasValues("prepared");
        }
    }
}
