package io.tidemark.internal.observe.quiet;

import io.tidemark.Cluster;
import io.tidemark.broker.time.Threads;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * An application that copies each record to another topic after some work, and commits its offsets only then. Its group
 * and its clients have the name of the topic that it reads.
 */
final class Relay implements AutoCloseable {
    /** How the application commits what it has read. */
    enum Commit {
        /** With commitSync, after all sent records are acknowledged. */
        SYNC,
        /** The consumer commits by itself, with the poll after the records. */
        AUTOMATIC,
        /** In the transaction of the records that it has sent. */
        TRANSACTION
    }

    private final String from;
    private final String to;
    private final Commit commit;
    private final Runnable work;
    private final Consumer<String, String> consumer;
    private final Producer<String, String> producer;
    private final AtomicInteger finished = new AtomicInteger();
    private final Thread thread;
    private volatile boolean isClosed;
    private volatile @Nullable Exception failure;

    /** @param work runs before each record is copied */
    Relay(Cluster cluster, String from, String to, Commit commit, String protocol, Runnable work) {
        this.from = from;
        this.to = to;
        this.commit = commit;
        this.work = work;
        this.consumer = cluster.clients()
                .consumer(
                        String.class,
                        String.class,
                        Map.of(
                                "client.id",
                                from + "-reader",
                                "group.id",
                                from + "-readers",
                                "group.protocol",
                                protocol,
                                "isolation.level",
                                "read_committed",
                                "enable.auto.commit",
                                Boolean.toString(commit == Commit.AUTOMATIC),
                                "auto.commit.interval.ms",
                                "5"));
        this.producer = cluster.clients()
                .producer(
                        String.class,
                        String.class,
                        commit == Commit.TRANSACTION
                                ? Map.of("client.id", from + "-writer", "transactional.id", from + "-writer")
                                : Map.of("client.id", from + "-writer"));
        this.thread = new Thread(this::run, "relay of " + from);
        thread.start();
    }

    private void run() {
        try {
            if (commit == Commit.TRANSACTION) {
                producer.initTransactions();
            }
            consumer.subscribe(List.of(from));
            while (!isClosed) {
                ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(20));
                if (!records.isEmpty()) {
                    relay(records);
                }
            }
        } catch (Exception e) {
            failure = e;
        } finally {
            consumer.close();
            producer.close(Duration.ZERO);
        }
    }

    private void relay(ConsumerRecords<String, String> records) throws Exception {
        if (commit == Commit.TRANSACTION) {
            producer.beginTransaction();
        }
        Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
        for (ConsumerRecord<String, String> record : records) {
            work.run();
            Future<?> sent = producer.send(new ProducerRecord<>(to, record.value()));
            if (commit != Commit.TRANSACTION) {
                sent.get();
            }
            next.put(new TopicPartition(from, record.partition()), new OffsetAndMetadata(record.offset() + 1));
        }
        finished.addAndGet(records.count());
        if (commit == Commit.TRANSACTION) {
            producer.sendOffsetsToTransaction(next, consumer.groupMetadata());
            producer.commitTransaction();
        } else if (commit == Commit.SYNC) {
            consumer.commitSync();
        }
    }

    String groupId() {
        return from + "-readers";
    }

    /** Returns the number of records that the application has copied. It commits them afterwards. */
    int finished() {
        if (failure != null) {
            throw new AssertionError("The relay of " + from + " has failed", failure);
        }
        return finished.get();
    }

    @Override
    public void close() {
        isClosed = true;
        Threads.joinUninterruptibly(thread);
    }
}
