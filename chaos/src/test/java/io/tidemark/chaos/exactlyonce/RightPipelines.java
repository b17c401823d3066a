package io.tidemark.chaos.exactlyonce;

import io.tidemark.chaos.exactlyonce.Application.Body;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;

/** Correct pipelines that achieve exactly-once processing in different ways. */
final class RightPipelines {
    private RightPipelines() {}

    /** Reads, writes and commits its offsets in one transaction. */
    static Body plainTransactionalLoop() {
        return started -> {
            Producer<String, String> producer = started.transactional();
            WrongPipelines.copy(started, started.consumer(Map.of()), producer, records -> {});
        };
    }

    /** The same loop, but one instance pauses until its group has removed it, and is then fenced by the others. */
    static Body fencedZombie() {
        return WrongPipelines.zombie(
                started -> started.transactional(), (started, consumer) -> consumer.groupMetadata());
    }

    /** A database that keeps rows in the order of their insertion and can detect duplicates. */
    static final class Sink {
        private final List<String> rows = new ArrayList<>();
        private final Set<String> ids = new HashSet<>();
        private final Map<TopicPartition, Long> next = new HashMap<>();

        synchronized Collection<String> rows() {
            return List.copyOf(rows);
        }

        /** Writes a row, unless one with this id exists. */
        synchronized void upsert(String id, String row) {
            if (ids.add(id)) {
                rows.add(row);
            }
        }

        /** Writes a row and its offset atomically. Has no effect if another instance has already done so. */
        synchronized void write(ConsumerRecord<String, String> record) {
            TopicPartition partition = new TopicPartition(record.topic(), record.partition());
            if (record.offset() >= next(partition)) {
                rows.add(record.value());
                next.put(partition, record.offset() + 1);
            }
        }

        synchronized long next(TopicPartition partition) {
            return next.getOrDefault(partition, 0L);
        }
    }

    /** Processes records at least once and commits afterwards; the sink ignores duplicates. */
    static Body atLeastOnceInto(Sink sink) {
        return started -> {
            Consumer<String, String> consumer = started.consumer(Map.of());
            while (!started.isOver()) {
                ConsumerRecords<String, String> records = started.poll(consumer);
                for (ConsumerRecord<String, String> record : records) {
                    sink.upsert(record.topic() + record.partition() + '@' + record.offset(), record.value());
                }
                if (!records.isEmpty()) {
                    consumer.commitSync(started.after(records));
                }
            }
        };
    }

    /** Stores its offsets in the sink together with the results, and continues from there. */
    static Body offsetsWithResultsIn(Sink sink) {
        return started -> {
            Consumer<String, String> consumer = started.consumer(Map.of());
            consumer.subscribe(List.of(started.instance().input()), new ConsumerRebalanceListener() {
                @Override
                public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                    partitions.forEach(partition -> consumer.seek(partition, sink.next(partition)));
                }

                @Override
                public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}
            });
            while (!started.isOver()) {
                started.poll(consumer).forEach(sink::write);
            }
        };
    }

    /** Processes and commits one record at a time with an idempotent producer, which is correct if nothing crashes. */
    static Body carefulLoopThatNobodyKills() {
        return started -> {
            // Long timeouts, because the producer must not give up even on a slow machine.
            Consumer<String, String> consumer =
                    started.consumer(Map.of("session.timeout.ms", "60000", "default.api.timeout.ms", "60000"));
            Producer<String, String> producer =
                    started.producer(Map.of("enable.idempotence", "true", "max.block.ms", "60000"));
            while (!started.isOver()) {
                ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(50));
                for (ConsumerRecord<String, String> record : records) {
                    producer.send(started.processed(record)).get();
                }
                if (!records.isEmpty()) {
                    consumer.commitSync(started.after(records));
                }
            }
        };
    }
}
