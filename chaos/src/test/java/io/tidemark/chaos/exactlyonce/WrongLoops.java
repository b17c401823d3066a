package io.tidemark.chaos.exactlyonce;

import io.tidemark.chaos.exactlyonce.Application.Body;
import io.tidemark.chaos.exactlyonce.Application.Trap;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;

/**
 * Pipelines without transactions that are wrong on purpose. Each one creates the situation in which its fault has an
 * effect.
 */
final class WrongLoops {
    private WrongLoops() {}

    /** Crashes after the offsets are committed and before the records are written. */
    static Body commitsBeforeProcessing() {
        Trap trap = new Trap();
        return started -> {
            Consumer<String, String> consumer = started.consumer(Map.of());
            Producer<String, String> producer = started.producer(Map.of());
            while (!started.isOver()) {
                ConsumerRecords<String, String> records = started.poll(consumer);
                if (!records.isEmpty()) {
                    consumer.commitSync(started.after(records));
                    trap.spring();
                    WrongPipelines.sendAll(started, producer, records);
                }
            }
        };
    }

    /** The same loop without a crash. A clean shutdown lets it finish its batch, so only a kill reveals the fault. */
    static Body commitsBeforeProcessingAndLives() {
        return started -> {
            Consumer<String, String> consumer = started.consumer(Map.of());
            Producer<String, String> producer = started.producer(Map.of());
            while (!started.isOver()) {
                ConsumerRecords<String, String> records = started.poll(consumer);
                if (!records.isEmpty()) {
                    consumer.commitSync(started.after(records));
                    for (ConsumerRecord<String, String> record : records) {
                        producer.send(started.processed(record)).get();
                    }
                }
            }
        };
    }

    /** Commits the offsets of an earlier batch again, as a delayed retry does, and crashes. */
    static Body commitsAnOldOffsetAgain() {
        Trap trap = new Trap();
        Map<TopicPartition, OffsetAndMetadata> committed = new ConcurrentHashMap<>();
        return started -> {
            Consumer<String, String> consumer = started.consumer(Map.of());
            Producer<String, String> producer = started.producer(Map.of());
            while (!started.isOver()) {
                ConsumerRecords<String, String> records = started.poll(consumer);
                if (!records.isEmpty()) {
                    WrongPipelines.sendAll(started, producer, records);
                    producer.flush();
                    Map<TopicPartition, OffsetAndMetadata> next = started.after(records);
                    Map<TopicPartition, OffsetAndMetadata> old = new HashMap<>(committed);
                    old.keySet().retainAll(next.keySet());
                    consumer.commitSync(next);
                    committed.putAll(next);
                    if (!old.isEmpty()) {
                        consumer.commitSync(old);
                        trap.spring();
                        consumer.commitSync(next);
                    }
                }
            }
        };
    }

    /** Sends without idempotence while the leader is paused, until the client has retried. */
    static Body retriesWithoutIdempotence(Runnable leaderStandsStill, Runnable leaderGoesOn) {
        Trap trap = new Trap();
        return started -> {
            Consumer<String, String> consumer = started.consumer(Map.of("session.timeout.ms", "10000"));
            // One request at a time: with several, retries could also reorder records.
            Producer<String, String> producer = started.producer(Map.of(
                    "enable.idempotence",
                    "false",
                    "max.in.flight.requests.per.connection",
                    "1",
                    "request.timeout.ms",
                    "500",
                    "delivery.timeout.ms",
                    "60000"));
            while (!started.isOver()) {
                ConsumerRecords<String, String> records = started.poll(consumer);
                if (records.isEmpty()) {
                    continue;
                }
                // Not with the first batch: the connection to the leader must exist before the leader is paused.
                boolean isMoment = metric(producer, "record-send-total") > 0 && trap.isFirst();
                if (isMoment) {
                    leaderStandsStill.run();
                }
                records.forEach(record -> producer.send(started.processed(record)));
                if (isMoment) {
                    WrongPipelines.awaitTrue(() -> metric(producer, "record-retry-total") > 0);
                    leaderGoesOn.run();
                }
                producer.flush();
                consumer.commitSync(started.after(records));
            }
        };
    }

    /** Sends a failed record again after later ones. The leader is killed while one record is under way. */
    static Body retriesOutOfOrder(Runnable leaderStandsStill, Runnable leaderDies) {
        Trap trap = new Trap();
        return started -> {
            Consumer<String, String> consumer = started.consumer(Map.of("session.timeout.ms", "10000"));
            Producer<String, String> producer = started.producer(
                    Map.of("enable.idempotence", "false", "retries", "0", "request.timeout.ms", "500"));
            while (!started.isOver()) {
                ConsumerRecords<String, String> records = started.poll(consumer);
                Deque<ConsumerRecord<String, String>> left = new ArrayDeque<>();
                records.forEach(left::addLast);
                boolean isMoment = left.size() > 2 && metric(producer, "record-send-total") > 0 && trap.isFirst();
                if (isMoment) {
                    leaderStandsStill.run();
                }
                while (!left.isEmpty()) {
                    ConsumerRecord<String, String> next = left.removeFirst();
                    try {
                        producer.send(started.processed(next)).get();
                    } catch (ExecutionException e) {
                        left.addLast(next);
                        if (isMoment) {
                            leaderDies.run();
                            isMoment = false;
                        }
                    }
                }
                consumer.commitSync(started.after(records));
            }
        };
    }

    private static double metric(Producer<String, String> producer, String name) {
        return producer.metrics().entrySet().stream()
                .filter(metric -> metric.getKey().name().equals(name)
                        && metric.getKey().group().equals("producer-metrics"))
                .mapToDouble(metric -> (Double) metric.getValue().metricValue())
                .sum();
    }
}
