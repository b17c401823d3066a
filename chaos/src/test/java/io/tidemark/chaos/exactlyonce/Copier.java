package io.tidemark.chaos.exactlyonce;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An application that copies a topic exactly once: it writes records and commits its offsets in one transaction. After
 * any error it restarts with the same transactional id and new clients, as a process does.
 */
final class Copier implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Copier.class);

    private final Job job;
    private final String transactionalId;
    private final Thread thread;
    private final AtomicInteger startedInstances = new AtomicInteger();
    private final AtomicInteger commits = new AtomicInteger();
    private volatile boolean isStopped;
    private volatile boolean isAssigned;
    private volatile Death wanted = Death.NONE;

    /** The way in which the application is to end. */
    enum Death {
        NONE,
        /** Crashes in the middle of a transaction. */
        HARD,
        /** Aborts a transaction in its middle and leaves the group. */
        CLEAN
    }

    /**
     * @param bootstrapServers the cluster
     * @param from the topic to read
     * @param to the topic to write
     * @param recordsPerTransaction the greatest number of records in a transaction
     */
    record Job(String bootstrapServers, String from, String to, int recordsPerTransaction) {}

    Copier(Job job, int number) {
        this.job = job;
        this.transactionalId = "copier-" + number;
        this.thread = new Thread(this::run, transactionalId);
        thread.start();
    }

    /** Requests an end, which happens in the middle of the next transaction. */
    void die(Death death) {
        wanted = death;
    }

    /** Returns true while a requested end has not happened yet. */
    boolean isToDie() {
        return wanted != Death.NONE;
    }

    /** Returns true if the consumer has partitions assigned. */
    boolean isAssigned() {
        return isAssigned;
    }

    int startedInstances() {
        return startedInstances.get();
    }

    /** Returns the number of transactions whose commit succeeded. */
    int commits() {
        return commits.get();
    }

    private void run() {
        while (!isStopped) {
            startedInstances.incrementAndGet();
            KafkaProducer<String, String> producer = newProducer();
            KafkaConsumer<String, String> consumer = newConsumer();
            boolean isHard = false;
            try {
                producer.initTransactions();
                consumer.subscribe(List.of(job.from()));
                isHard = copy(producer, consumer) == Death.HARD;
            } catch (InterruptException e) {
                Thread.currentThread().interrupt();
            } catch (KafkaException e) {
                LOG.debug("{} restarts after {}", transactionalId, e.toString());
            }
            end(producer, consumer, isHard);
        }
    }

    private Death copy(KafkaProducer<String, String> producer, KafkaConsumer<String, String> consumer) {
        while (!isStopped) {
            ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(100));
            isAssigned = !consumer.assignment().isEmpty();
            if (records.isEmpty()) {
                continue;
            }
            producer.beginTransaction();
            Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
            for (ConsumerRecord<String, String> record : records) {
                producer.send(new ProducerRecord<>(job.to(), record.key(), record.value()));
                offsets.put(
                        new TopicPartition(record.topic(), record.partition()),
                        new OffsetAndMetadata(record.offset() + 1));
            }
            producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
            Death death = wanted;
            if (death != Death.NONE) {
                producer.flush();
                wanted = Death.NONE;
                if (death == Death.CLEAN) {
                    producer.abortTransaction();
                }
                return death;
            }
            producer.commitTransaction();
            commits.incrementAndGet();
        }
        return Death.CLEAN;
    }

    private void end(KafkaProducer<String, String> producer, KafkaConsumer<String, String> consumer, boolean isHard) {
        isAssigned = false;
        producer.close(Duration.ZERO);
        CloseOptions options = CloseOptions.timeout(isHard ? Duration.ZERO : Duration.ofSeconds(1));
        consumer.close(
                isHard
                        ? options.withGroupMembershipOperation(CloseOptions.GroupMembershipOperation.REMAIN_IN_GROUP)
                        : options);
    }

    private KafkaProducer<String, String> newProducer() {
        Map<String, Object> config = new HashMap<>();
        config.put("bootstrap.servers", job.bootstrapServers());
        config.put("transactional.id", transactionalId);
        config.put("transaction.timeout.ms", "40000");
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    private KafkaConsumer<String, String> newConsumer() {
        Map<String, Object> config = new HashMap<>();
        config.put("bootstrap.servers", job.bootstrapServers());
        config.put("group.id", "copiers");
        config.put("isolation.level", "read_committed");
        config.put("enable.auto.commit", "false");
        config.put("auto.offset.reset", "earliest");
        config.put("session.timeout.ms", "3000");
        config.put("heartbeat.interval.ms", "500");
        config.put("max.poll.records", Integer.toString(job.recordsPerTransaction()));
        return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    }

    @Override
    public void close() throws InterruptedException {
        isStopped = true;
        thread.join();
    }
}
