package io.tidemark.beside.bench;

import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Measures the time from the death of a leader to the next acknowledged write, in a separate JVM. Arguments: the name of
 * the cluster and the number of warm rounds.
 */
final class FailoverMeasurement {
    private static final String TOPIC = "failover";

    /** The test kit cannot kill a broker, but it can stop one that does not hand its partitions over. */
    private static final Map<String, String> SETTINGS = Map.of(
            "controlled.shutdown.enable", "false",
            "broker.heartbeat.interval.ms", "200",
            "broker.session.timeout.ms", "1000",
            "replica.fetch.backoff.ms", "20");

    private FailoverMeasurement() {}

    public static void main(String[] args) throws Exception {
        Contender contender = args[0].equals("tidemark") ? new TidemarkContender() : new TestKitContender(SETTINGS);
        for (int round = 0; round <= Integer.parseInt(args[1]); round++) {
            Turns.next();
            try (Contender.Running cluster = contender.start(3);
                    KafkaProducer<byte[], byte[]> producer = cluster.producer("all", 0)) {
                cluster.createTopic(TOPIC, 1, 3);
                producer.send(new ProducerRecord<>(TOPIC, new byte[1])).get();
                long start = System.nanoTime();
                cluster.kill(producer.partitionsFor(TOPIC).get(0).leader().id());
                producer.send(new ProducerRecord<>(TOPIC, new byte[1])).get();
                if (round > 0) {
                    Figure.FAILOVER.reportMillisSince(start);
                }
            }
        }
        // Exit even if a cluster has left a thread behind.
        System.exit(0);
    }
}
