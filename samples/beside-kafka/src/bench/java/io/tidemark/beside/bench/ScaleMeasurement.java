package io.tidemark.beside.bench;

import io.tidemark.Cluster;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;

/** Measures sizes at which only Tidemark is run, in a separate JVM. Arguments: its name, and the number of rounds. */
final class ScaleMeasurement {
    private static final int CLUSTERS = 100;
    private static final int TOPICS = 16;
    private static final int PARTITIONS = 1_000;

    private ScaleMeasurement() {}

    public static void main(String[] args) throws Exception {
        idleClusters(Integer.parseInt(args[1]));
        filledPartitions();
    }

    private static void idleClusters(int rounds) throws InterruptedException {
        List<Cluster> clusters = new ArrayList<>();
        try {
            for (int started = 0; started < CLUSTERS; started++) {
                clusters.add(Cluster.builder().brokers(3).topic("orders").start());
            }
            for (int round = 0; round < rounds; round++) {
                Figure.HUNDRED_IDLE.report(NodeUsage.idleCpuMsPerSecond() / 10);
            }
        } finally {
            clusters.forEach(Cluster::close);
        }
    }

    /** Each partition gets a record, since an empty one of a large topic has no files. */
    private static void filledPartitions() throws Exception {
        try (Cluster cluster = Cluster.builder().brokers(1).start()) {
            Producer<byte[], byte[]> producer = cluster.clients().producer(byte[].class, byte[].class);
            for (int topic = 0; topic < TOPICS; topic++) {
                String name = "topic-" + topic;
                cluster.createTopic(name, settings -> settings.partitions(PARTITIONS));
                List<Future<RecordMetadata>> writes = new ArrayList<>();
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    writes.add(producer.send(new ProducerRecord<>(name, partition, null, new byte[1])));
                }
                for (Future<RecordMetadata> write : writes) {
                    write.get();
                }
            }
            Figure.SIXTEEN_THOUSAND.report(NodeUsage.openFiles());
        }
    }
}
