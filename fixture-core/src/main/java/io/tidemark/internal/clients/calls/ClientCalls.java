package io.tidemark.internal.clients.calls;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/** What the changed methods of Kafka's clients call, by name. No method changes what a client does. */
public final class ClientCalls {
    /** By a consumer, or by the metrics of a producer, which a spy of it shares. */
    private static final Map<Object, ObservedClient> CLIENTS = Collections.synchronizedMap(new WeakHashMap<>());

    /** The consumer that a thread polls outside of test code. */
    private static final ThreadLocal<@Nullable ObservedConsumer> POLLED = new ThreadLocal<>();

    private ClientCalls() {}

    private record Outcome(Send send, @Nullable Callback own) implements Callback {
        @Override
        public void onCompletion(RecordMetadata metadata, @Nullable Exception failure) {
            if (failure == null) {
                send.onAcknowledged();
            } else {
                send.onFailed(
                        failure.getClass().getSimpleName(),
                        failure instanceof RetriableException || !(failure instanceof ApiException));
            }
            if (own != null) {
                own.onCompletion(metadata, failure);
            }
        }
    }

    /** Returns the callback that the producer uses in place of the given one. */
    public static @Nullable Callback onSend(
            @Nullable Object metrics,
            AbstractConfig config,
            @Nullable ProducerRecord<?, ?> record,
            @Nullable Callback own) {
        if (metrics == null || record == null) {
            return own;
        }
        ObservedProducer producer = (ObservedProducer)
                CLIENTS.computeIfAbsent(metrics, _ -> ObservedClients.add(new ObservedProducer(config.values())));
        Caller caller = Caller.of(Producer.class);
        ObservedConsumer polled = POLLED.get();
        boolean isInLoop =
                polled != null && polled.isOpen() && !(polled.isDrivenByTest() && caller.role() == Role.TEST);
        return new Outcome(
                new Send(
                        producer,
                        producer.siteOf(isInLoop ? caller.ofApplication() : caller, record.topic()),
                        polled != null && isInLoop ? polled.input() : null,
                        record.key(),
                        record.value()),
                own);
    }

    public static void onSerialized(byte @Nullable [] keyOrValue, @Nullable Callback callback) {
        if (callback instanceof Outcome outcome) {
            outcome.send.onSerialized(keyOrValue);
        }
    }

    /** A send that throws does not come here, and never calls its callback. */
    public static void onSent(@Nullable Callback callback) {
        if (callback instanceof Outcome outcome) {
            outcome.send.onAccepted();
        }
    }

    /** An abort makes up for no input: that has to come again. */
    public static void onAborted(@Nullable Object metrics) {
        Optional.ofNullable(POLLED.get()).ifPresent(polled -> polled.onTransactionEnded(false));
        if (CLIENTS.get(metrics) instanceof ObservedProducer producer) {
            ObservedClients.settle(
                    send -> send.producer() == producer && send.input().isEmpty());
        }
    }

    public static void onCreated(Object consumer, AbstractConfig config) {
        boolean isShared = !(consumer instanceof Consumer);
        CLIENTS.computeIfAbsent(consumer, _ -> ObservedClients.add(new ObservedConsumer(config.values(), isShared)));
    }

    public static void onPoll(Object client) {
        if (CLIENTS.get(client) instanceof ObservedConsumer consumer) {
            consumer.onPoll(() -> Caller.of(Consumer.class).role());
            POLLED.set(consumer.pollRole() == Role.TEST ? null : consumer);
        }
    }

    public static void onPolled(@Nullable ConsumerRecords<?, ?> records, Object client) {
        if (records != null && CLIENTS.get(client) instanceof ObservedConsumer consumer) {
            Map<Object, ObservedConsumer.Range> ranges = new HashMap<>();
            for (TopicPartition partition : records.partitions()) {
                List<? extends ConsumerRecord<?, ?>> some = records.records(partition);
                if (!some.isEmpty()) {
                    ranges.put(
                            partition,
                            new ObservedConsumer.Range(
                                    some.getFirst().offset(), some.getLast().offset()));
                }
            }
            consumer.onPolled(ranges);
        }
    }

    /** @param offsets null for the positions of the consumer */
    public static void onCommit(Object client, @Nullable Map<TopicPartition, OffsetAndMetadata> offsets) {
        if (CLIENTS.get(client) instanceof ObservedConsumer consumer) {
            consumer.onCommitCall(offsets == null ? null : numbersOf(offsets));
        }
    }

    /** The offsets are those of the consumer that this thread polls. */
    public static void onOffsetsInTransaction(@Nullable Map<TopicPartition, OffsetAndMetadata> offsets) {
        ObservedConsumer polled = POLLED.get();
        if (polled != null && offsets != null) {
            polled.onOffsetsInTransaction(numbersOf(offsets));
        }
    }

    public static void onCommitted() {
        Optional.ofNullable(POLLED.get()).ifPresent(polled -> polled.onTransactionEnded(true));
    }

    private static Map<Object, Long> numbersOf(Map<TopicPartition, OffsetAndMetadata> offsets) {
        Map<Object, Long> numbers = new HashMap<>();
        offsets.forEach((partition, next) -> numbers.put(partition, next.offset()));
        return numbers;
    }

    public static void onSeek(Object client, TopicPartition partition, long offset) {
        if (CLIENTS.get(client) instanceof ObservedConsumer consumer) {
            consumer.onSeek(partition, offset);
        }
    }

    public static void onSeek(Object client, TopicPartition partition, OffsetAndMetadata offset) {
        onSeek(client, partition, offset.offset());
    }

    public static void onClose(Object client) {
        if (CLIENTS.get(client) instanceof ObservedConsumer consumer) {
            consumer.onClose();
        }
    }
}
