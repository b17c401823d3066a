package io.tidemark.chaos.exactlyonce;

import io.tidemark.chaos.exactlyonce.Application.Body;
import io.tidemark.chaos.exactlyonce.Application.Life;
import io.tidemark.chaos.exactlyonce.Application.Trap;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.awaitility.Awaitility;

/**
 * Transactional pipelines that are wrong on purpose. Each one creates the situation in which its fault has an effect.
 */
final class WrongPipelines {
    private static final long PATIENCE_SECONDS = 20;
    private static final int NO_INSTANCE = -1;

    private WrongPipelines() {}

    /**
     * Uses a new transactional id after each start and commits offsets without the group's generation, so that nothing
     * fences an instance which its group has removed. The first instance with records pauses in the middle of a
     * transaction until the other one has done its work.
     */
    @SuppressWarnings("removal")
    static Body isNeverFenced() {
        return zombie(
                started -> started.transactional("zombie-" + UUID.randomUUID()),
                (started, consumer) ->
                        new ConsumerGroupMetadata(started.instance().group()));
    }

    /** Creates the producer of an instance. */
    interface ProducerOf {
        Producer<String, String> make(Life started);
    }

    /** Returns the group metadata with which an instance commits its offsets. */
    interface MetadataOf {
        ConsumerGroupMetadata of(Life started, Consumer<String, String> consumer);
    }

    static Body zombie(ProducerOf producers, MetadataOf metadata) {
        AtomicInteger zombie = new AtomicInteger(NO_INSTANCE);
        // The offsets before which all records are processed and committed.
        Map<TopicPartition, Long> done = new ConcurrentHashMap<>();
        return started -> {
            // Longer than a transaction takes on a slow machine.
            Consumer<String, String> consumer = started.consumer(Map.of("max.poll.interval.ms", "2000"));
            Producer<String, String> producer = producers.make(started);
            while (!started.isOver()) {
                ConsumerRecords<String, String> records = started.poll(consumer);
                int instance = started.instance().number();
                if (records.isEmpty()) {
                    // The answer to a commit can be lost, so only the next position shows what is committed.
                    if (instance != zombie.get()) {
                        consumer.assignment().forEach(partition -> done.put(partition, consumer.position(partition)));
                    }
                    continue;
                }
                producer.beginTransaction();
                sendAll(started, producer, records);
                if (zombie.compareAndSet(NO_INSTANCE, instance)) {
                    ConsumerRecord<String, String> first = records.iterator().next();
                    TopicPartition partition = new TopicPartition(first.topic(), first.partition());
                    awaitTrue(() -> started.isOver() || done.getOrDefault(partition, 0L) > first.offset());
                }
                producer.sendOffsetsToTransaction(started.after(records), metadata.of(started, consumer));
                producer.commitTransaction();
                if (instance != zombie.get()) {
                    started.after(records).forEach((partition, offset) -> done.put(partition, offset.offset()));
                }
            }
        };
    }

    /** Crashes after the transaction is committed and before the offsets are. */
    static Body commitsOffsetsOutsideOfTheTransaction() {
        Trap trap = new Trap();
        return started -> {
            Consumer<String, String> consumer = started.consumer(Map.of());
            Producer<String, String> producer = started.transactional();
            while (!started.isOver()) {
                ConsumerRecords<String, String> records = started.poll(consumer);
                if (!records.isEmpty()) {
                    producer.beginTransaction();
                    sendAll(started, producer, records);
                    producer.commitTransaction();
                    trap.spring();
                    consumer.commitSync(started.after(records));
                }
            }
        };
    }

    /** Processes aborted input records, because it reads uncommitted ones. */
    static Body readsUncommitted() {
        return started -> copy(
                started,
                started.consumer(Map.of("isolation.level", "read_uncommitted")),
                started.transactional(),
                records -> {});
    }

    /** Commits its offsets in transactions, but writes its output with another producer. */
    static Body writesOutsideOfTheTransaction() {
        return started -> {
            Consumer<String, String> consumer = started.consumer(Map.of());
            Producer<String, String> producer = started.transactional();
            Producer<String, String> other = started.producer(Map.of());
            while (!started.isOver()) {
                ConsumerRecords<String, String> records = started.poll(consumer);
                if (!records.isEmpty()) {
                    producer.beginTransaction();
                    sendAll(started, other, records);
                    producer.sendOffsetsToTransaction(started.after(records), consumer.groupMetadata());
                    producer.commitTransaction();
                }
            }
        };
    }

    /** Determines from its own output what is already processed, but also counts aborted output. */
    static Body readsItsOwnOutputUncommitted() {
        Trap trap = new Trap();
        return started -> {
            Producer<String, String> producer = started.transactional();
            Set<String> done = ownOutput(started);
            Consumer<String, String> consumer = started.consumer(Map.of());
            while (!started.isOver()) {
                ConsumerRecords<String, String> records = started.poll(consumer);
                if (records.isEmpty()) {
                    continue;
                }
                producer.beginTransaction();
                for (ConsumerRecord<String, String> record : records) {
                    if (!done.contains(record.value())) {
                        producer.send(started.processed(record));
                    }
                }
                producer.flush();
                trap.spring();
                producer.sendOffsetsToTransaction(started.after(records), consumer.groupMetadata());
                producer.commitTransaction();
            }
        };
    }

    private static Set<String> ownOutput(Life started) {
        Set<String> values = new HashSet<>();
        Map<String, Object> settings =
                Map.of("bootstrap.servers", started.instance().bootstrapServers());
        try (Consumer<String, String> reader =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            List<TopicPartition> partitions = reader
                    .partitionsFor(started.instance().output())
                    .stream()
                    .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                    .toList();
            reader.assign(partitions);
            reader.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = reader.endOffsets(partitions);
            while (!partitions.stream().allMatch(partition -> reader.position(partition) >= ends.get(partition))) {
                reader.poll(Duration.ofMillis(20)).forEach(record -> values.add(record.value()));
            }
        }
        return values;
    }

    // ---- helpers

    /** An action in the middle of a transaction. */
    interface Middle {
        void with(ConsumerRecords<String, String> records);
    }

    /** The correct loop. */
    static void copy(
            Life started, Consumer<String, String> consumer, Producer<String, String> producer, Middle middle) {
        while (!started.isOver()) {
            ConsumerRecords<String, String> records = started.poll(consumer);
            if (!records.isEmpty()) {
                // With the consumer protocol, an evicted member may join again in the background, with another epoch.
                ConsumerGroupMetadata member = consumer.groupMetadata();
                producer.beginTransaction();
                sendAll(started, producer, records);
                middle.with(records);
                producer.sendOffsetsToTransaction(started.after(records), member);
                producer.commitTransaction();
            }
        }
    }

    /** Sends the results of the records and waits until they are acknowledged. */
    static void sendAll(Life started, Producer<String, String> producer, ConsumerRecords<String, String> records) {
        records.forEach(record -> producer.send(started.processed(record)));
        producer.flush();
    }

    interface Condition {
        boolean isTrue();
    }

    static void awaitTrue(Condition condition) {
        Awaitility.await("the situation in which the fault has an effect")
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .atMost(Duration.ofSeconds(PATIENCE_SECONDS))
                .until(condition::isTrue);
    }
}
