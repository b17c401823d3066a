package io.tidemark.clients;

import io.tidemark.broker.time.Threads;
import io.tidemark.internal.support.failures.Mistake;
import io.tidemark.internal.support.waiting.Wait;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * A producer that notes the topic of each record, because the fixture does not see the requests to a running cluster. It also fails the
 * test for a failed assertion in a callback, which would only end Kafka's network thread. An application may throw other
 * exceptions there on purpose, so these are left to Kafka.
 */
class WatchedProducer<K, V> extends KafkaProducer<K, V> {
    private final LocalClients local;
    private final String clientId;
    private final @Nullable Consumer<Mistake> reporter;
    /** An object for each send whose callback has not returned. */
    private final Set<Object> openCallbacks = ConcurrentHashMap.newKeySet();

    WatchedProducer(
            Map<String, Object> settings,
            @Nullable Serializer<K> key,
            @Nullable Serializer<V> value,
            LocalClients local) {
        super(settings, key, value);
        this.local = local;
        this.clientId = String.valueOf(settings.get("client.id"));
        this.reporter = local.reporters == null ? null : local.reporters.get();
    }

    @Override
    public Future<RecordMetadata> send(ProducerRecord<K, V> record, @Nullable Callback callback) {
        local.noteUse(record.topic());
        if (callback == null) {
            return super.send(record, null);
        }
        Object send = new Object();
        openCallbacks.add(send);
        try {
            return super.send(record, (metadata, error) -> {
                try {
                    callback.onCompletion(metadata, error);
                } catch (AssertionError e) {
                    if (reporter == null) {
                        throw e;
                    }
                    reporter.accept(new Mistake("callback of producer " + clientId, "has thrown " + e, e));
                } finally {
                    openCallbacks.remove(send);
                }
            });
        } catch (RuntimeException e) {
            openCallbacks.remove(send);
            throw e;
        }
    }

    /**
     * Closes the producer, and waits for twice the timeout at most. After the timeout, Kafka's {@code close} waits for the network
     * thread without a limit, and that thread waits for {@code request.timeout.ms} if it needs a connection to get a producer id or
     * to reach a coordinator. Open callbacks are always awaited, because they can fail the test.
     *
     * @param unfinished gets the thread that closes the producer, if that takes longer
     */
    void closeWithin(Duration timeout, Consumer<Thread> unfinished) throws ExecutionException, InterruptedException {
        if (!openCallbacks.isEmpty()) {
            close(timeout);
            return;
        }
        FutureTask<?> closed = new FutureTask<>(() -> close(timeout), null);
        Thread closing = new Thread(closed, "tidemark-close-" + clientId);
        closing.setDaemon(true);
        closing.start();
        try {
            Wait wait = Wait.upTo(timeout.multipliedBy(2), "the end of producer " + clientId);
            if (wait.untilDone(closed, () -> false)) {
                Threads.joinUninterruptibly(closing);
                closed.get();
            }
        } finally {
            if (closing.isAlive()) {
                unfinished.accept(closing);
            }
        }
    }
}
