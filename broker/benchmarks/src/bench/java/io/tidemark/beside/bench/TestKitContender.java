package io.tidemark.beside.bench;

import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.test.KafkaClusterTestKit;
import org.apache.kafka.common.test.TestKitNodes;

/** Apache Kafka in this JVM, started by the test kit of its own integration tests. */
final class TestKitContender implements Contender {
    /** The settings of Tidemark's fixture that make a test shorter. */
    static final Map<String, String> SHORT_WAITS = Map.of(
            "group.initial.rebalance.delay.ms", "0",
            "group.consumer.heartbeat.interval.ms", "100",
            "group.consumer.min.heartbeat.interval.ms", "100",
            "group.consumer.assignment.interval.ms", "0",
            "group.share.heartbeat.interval.ms", "100",
            "group.share.min.heartbeat.interval.ms", "100",
            "group.share.assignment.interval.ms", "0",
            "offsets.topic.num.partitions", "5",
            "share.coordinator.state.topic.num.partitions", "5");

    private final Map<String, String> settings;

    /** @param settings empty for the test kit as it comes */
    TestKitContender(Map<String, String> settings) {
        this.settings = settings;
    }

    @Override
    public Running start(int brokers) throws Exception {
        KafkaClusterTestKit.Builder builder = new KafkaClusterTestKit.Builder(new TestKitNodes.Builder()
                .setNumControllerNodes(1)
                .setNumBrokerNodes(brokers)
                .build());
        settings.forEach(builder::setConfigProp);
        KafkaClusterTestKit cluster = builder.build();
        cluster.format();
        cluster.startup();
        cluster.waitForReadyBrokers();
        return new Running() {
            @Override
            public String bootstrapServers() {
                return cluster.bootstrapServers();
            }

            @Override
            public void kill(int brokerId) {
                Objects.requireNonNull(cluster.brokers().get(brokerId)).shutdown();
            }

            @Override
            public void close() throws Exception {
                cluster.close();
            }
        };
    }
}
