package io.tidemark.spring.internal;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.tidemark.Cluster;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.lang.reflect.Method;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContextManager;

/** Calls Spring as its runners for JUnit 4 and TestNG do. */
class TestStartListenerIT {
    static class NoBeans {}

    @DirtiesContext
    @ContextConfiguration(classes = NoBeans.class)
    @KafkaCluster(topics = @Topic(name = "orders"))
    static class OfAnotherRunner {
        @Autowired
        Cluster cluster;

        void seesItsOwnRecord() throws Exception {
            cluster.clients()
                    .producer(String.class, String.class)
                    .send(new ProducerRecord<>("orders", "placed"))
                    .get();
            assertThat(cluster.topic("orders")).sinceTestBegan().hasValues("placed");
        }
    }

    @Test
    void testOfAnotherRunnerCanAskForItsOwnRecords() throws Exception {
        TestContextManager spring = new TestContextManager(OfAnotherRunner.class);
        Method method = OfAnotherRunner.class.getDeclaredMethod("seesItsOwnRecord");
        spring.beforeTestClass();
        try {
            for (int run = 0; run < 2; run++) {
                OfAnotherRunner test = new OfAnotherRunner();
                spring.prepareTestInstance(test);
                spring.beforeTestMethod(test, method);
                test.seesItsOwnRecord();
                spring.afterTestMethod(test, method, null);

                assertThatIllegalStateException().isThrownBy(assertThat(test.cluster.topic("orders"))::sinceTestBegan);
            }
        } finally {
            spring.afterTestClass();
        }
    }
}
