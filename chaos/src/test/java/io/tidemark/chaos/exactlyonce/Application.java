package io.tidemark.chaos.exactlyonce;

import io.tidemark.internal.clients.injection.ConsumerProtocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An application that is restarted with new clients after each error, as a supervisor restarts a process.
 */
final class Application implements Pipeline {
    private static final Logger LOG = LoggerFactory.getLogger(Application.class);

    /** The code of the application, which runs until {@link Life#isOver()} or an error. */
    @FunctionalInterface
    interface Body {
        void live(Life started) throws Exception;
    }

    /** A place in the code at which the application crashes, but only the first time. */
    static final class Trap {
        private final AtomicBoolean isSprung = new AtomicBoolean();

        void spring() {
            if (isSprung.compareAndSet(false, true)) {
                throw new Death();
            }
        }

        boolean isSprung() {
            return isSprung.get();
        }

        /** Returns true only for the first call, after which the caller does something wrong. */
        boolean isFirst() {
            return isSprung.compareAndSet(false, true);
        }
    }

    /** Simulates a crash of the application. */
    static final class Death extends RuntimeException {
        private static final long serialVersionUID = 1;

        Death() {
            super("died on purpose", null, false, false);
        }
    }

    /** The timeout of blocking client calls, short enough that the application can stop while a broker is paused. */
    private static final String BLOCKED_MS = "5000";

    private final Instance instance;
    private final Body body;
    private final AtomicReference<Thread> thread = new AtomicReference<>();
    private volatile boolean isOver;

    Application(Instance instance, Body body) {
        this.instance = instance;
        this.body = body;
    }

    @Override
    public void start() {
        isOver = false;
        Thread startedInstances = new Thread(this::run, "application-" + instance.number());
        thread.set(startedInstances);
        startedInstances.start();
    }

    @Override
    public void stop() {
        end(false);
    }

    @Override
    public void kill() {
        end(true);
    }

    /** Returns a pipeline that always shuts down cleanly: it finishes its batch even after a kill. */
    Pipeline politely() {
        return Pipeline.of(() -> {
            start();
            return this::stop;
        });
    }

    private void end(boolean isHard) {
        isOver = true;
        Thread startedInstances = thread.getAndSet(null);
        if (startedInstances == null) {
            return;
        }
        if (isHard) {
            startedInstances.interrupt();
        }
        try {
            startedInstances.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        while (!isOver) {
            Life started = new Life();
            try {
                body.live(started);
            } catch (InterruptedException | InterruptException e) {
                LOG.debug("Killed: {}", e.toString());
            } catch (Exception e) {
                LOG.debug("{} restarts after {}", instance, e.toString());
            }
            started.end();
        }
    }

    /** One run of the application between two restarts, with its clients. */
    final class Life {
        private final List<Producer<String, String>> producers = new ArrayList<>();
        private final List<Consumer<String, String>> consumers = new ArrayList<>();
        private String groupProtocol = "classic";

        boolean isOver() {
            return isOver;
        }

        Instance instance() {
            return instance;
        }

        /** Makes all consumers use the consumer protocol (KIP-848). */
        Life onConsumerProtocol() {
            groupProtocol = ConsumerProtocol.VALUE;
            return this;
        }

        /** Creates a subscribed consumer. The given settings override the defaults. */
        Consumer<String, String> consumer(Map<String, ?> settings) {
            Map<String, Object> config = new HashMap<>(instance.clientConfig());
            config.put("group.id", instance.group());
            config.put("isolation.level", "read_committed");
            config.put("enable.auto.commit", "false");
            config.put("auto.offset.reset", "earliest");
            config.put("max.poll.records", "10");
            config.put("session.timeout.ms", "3000");
            config.put("default.api.timeout.ms", BLOCKED_MS);
            config.put("heartbeat.interval.ms", "200");
            config.put(ConsumerProtocol.SETTING, groupProtocol);
            config.putAll(settings);
            ConsumerProtocol.removeRefused(config);
            Consumer<String, String> consumer =
                    new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
            consumers.add(consumer);
            consumer.subscribe(List.of(instance.input()));
            return consumer;
        }

        Producer<String, String> producer(Map<String, ?> settings) {
            Map<String, Object> config = new HashMap<>(instance.clientConfig());
            config.put("linger.ms", "0");
            config.put("retry.backoff.ms", "20");
            config.put("max.block.ms", BLOCKED_MS);
            config.put("request.timeout.ms", BLOCKED_MS);
            config.putAll(settings);
            Producer<String, String> producer =
                    new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
            producers.add(producer);
            return producer;
        }

        /** Creates a transactional producer that is ready for its first transaction. */
        Producer<String, String> transactional(String transactionalId) {
            Producer<String, String> producer = producer(Map.of("transactional.id", transactionalId));
            producer.initTransactions();
            return producer;
        }

        /** Creates a transactional producer with a transactional id that is unique to this instance. */
        Producer<String, String> transactional() {
            return transactional(instance.group() + "-" + instance.number());
        }

        ConsumerRecords<String, String> poll(Consumer<String, String> consumer) {
            return consumer.poll(Duration.ofMillis(50));
        }

        /** Returns the output record for an input record. */
        ProducerRecord<String, String> processed(ConsumerRecord<String, String> record) {
            return new ProducerRecord<>(instance.output(), record.key(), record.value());
        }

        /** Returns the offsets after the given records, to be committed. */
        Map<TopicPartition, OffsetAndMetadata> after(Iterable<ConsumerRecord<String, String>> records) {
            Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
            for (ConsumerRecord<String, String> record : records) {
                offsets.put(
                        new TopicPartition(record.topic(), record.partition()),
                        new OffsetAndMetadata(record.offset() + 1));
            }
            return offsets;
        }

        private void end() {
            producers.forEach(producer -> end(() -> producer.close(Duration.ZERO)));
            consumers.forEach(consumer -> end(() -> consumer.close(Duration.ofMillis(300))));
        }

        /**
         * Closes a client, even if the thread is interrupted: an open consumer would remain a member of its group.
         */
        private void end(Runnable closing) {
            Thread.interrupted();
            try {
                closing.run();
            } catch (KafkaException e) {
                LOG.debug("Closing a client of {} failed: {}", instance, e.toString());
            }
        }
    }
}
