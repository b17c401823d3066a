package io.tidemark.samples.spring;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit4.ClusterRule;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;

/** A test of JUnit 4 without Spring. */
public class BillsOutliveTheirLeaderOnJUnit4IT {
    // docs: junit4 rule
    @ClassRule
    @Rule
    public static final ClusterRule KAFKA =
            ClusterRule.of(cluster -> cluster.brokers(3).topic("bills"));

    @Test
    public void billIsKeptWhenItsLeaderDies() throws Exception {
        Cluster cluster = KAFKA.cluster();
        Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
        producer.send(new ProducerRecord<>("bills", "order-1", "30")).get();

        KAFKA.get(Chaos.class).kill(cluster.partition("bills", 0).leader());

        assertThat(cluster.topic("bills")).eventually().hasValues("30");
    }
    // docs: end
}
