package io.tidemark.chaos.model;

import io.tidemark.Cluster;
import io.tidemark.chaos.model.ModelRecords.Written;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** The topics of the applications, with the records that their writers were told are there. */
final class Topics {
    static final String INPUT = "requests";
    static final String INTERMEDIATE = "checked";
    static final String OUTPUT = "bills";
    static final String UNRELATED = "audit";
    static final List<String> ALL = List.of(INPUT, INTERMEDIATE, OUTPUT, UNRELATED);
    static final int MAX_BATCH_BYTES = 700;

    final Cluster cluster;
    private final Producer<String, String> producer;
    private final int inputPartitions;
    private final int replicas;
    private final Map<String, ModelRecords> logs = new HashMap<>();
    /** Also those that are no longer in a log. */
    private final Set<Entry> everWritten = new HashSet<>();

    /** A record, which no other record of a run equals. */
    record Entry(String topic, int partition, long offset, String value) {
        static Entry of(String topic, Written written) {
            return new Entry(topic, written.partition(), written.offset(), written.value());
        }
    }

    Topics(Cluster cluster, int inputPartitions, int replicas) {
        this.cluster = cluster;
        this.inputPartitions = inputPartitions;
        this.replicas = replicas;
        ALL.forEach(this::create);
        // Sequence numbers would not survive the loss of a log.
        Map<String, String> config = new HashMap<>(Instance.QUICK_RETRIES);
        config.putAll(Map.of("enable.idempotence", "false", "linger.ms", "0"));
        producer = cluster.clients().producer(String.class, String.class, config);
    }

    void create(String name) {
        cluster.createTopic(
                name,
                topic -> topic.partitions(partitions(name))
                        .replicationFactor(replicas)
                        .config("max.message.bytes", Integer.toString(MAX_BATCH_BYTES)));
        logs.put(name, new ModelRecords());
    }

    int partitions(String topic) {
        return topic.equals(INPUT) ? inputPartitions : 1;
    }

    ModelRecords log(String topic) {
        return logs.get(topic);
    }

    void add(String topic, Written written) {
        log(topic).acknowledged.add(written);
        everWritten.add(Entry.of(topic, written));
    }

    Set<Entry> everWritten() {
        return Set.copyOf(everWritten);
    }

    /** Returns true if the cluster has seen when the first input was written. It keeps no account of the fixture's own writes. */
    boolean showsFirstInput() {
        return log(INPUT).transactions.isEmpty();
    }

    void write(String topic, int partition, String value) {
        String key = Wire.keyOf(value);
        long offset = Wire.result(producer.send(new ProducerRecord<>(topic, partition, key, value)))
                .offset();
        add(topic, new Written(partition, offset, key, value, null));
    }
}
