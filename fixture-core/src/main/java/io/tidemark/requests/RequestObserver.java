package io.tidemark.requests;

import io.netty.buffer.Unpooled;
import io.tidemark.broker.faults.event.NodeEvent.MessageObserved;
import io.tidemark.broker.faults.event.NodeEvent.RequestFaultTriggered;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.errors.Mistake;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes requests and their answers to a listener, one at a time and in a thread of its own, until it is closed. The listener
 * may use the cluster. If it throws, the next message follows, and the test fails at its end. Thread-safe.
 *
 * <pre>{@code
 * try (RequestObserver observer = cluster.requests().on("PRODUCE").observe(System.out::println)) {
 *     producer.send(order).get();
 * }
 * }</pre>
 */
@ApiStatus.Experimental
public final class RequestObserver implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RequestObserver.class);
    private static final long CLOSE_SECONDS = 120;

    private final RequestFaultRegistry registry;
    private final long id;
    private final Consumer<ObservedMessage> listener;
    private final Consumer<Mistake> reporter;
    private final ExecutorService thread = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            task -> new Thread(task, "tidemark-observer"),
            new ThreadPoolExecutor.DiscardPolicy());

    RequestObserver(
            RequestFaultRegistry registry, long id, Consumer<ObservedMessage> listener, Consumer<Mistake> reporter) {
        this.registry = registry;
        this.id = id;
        this.listener = listener;
        this.reporter = reporter;
    }

    void onObserved(int nodeId, MessageObserved event) {
        long timeNanos = System.nanoTime();
        thread.execute(() -> {
            try {
                ApiMessage body = event.isRequest()
                        ? event.api().newRequest()
                        : event.api().newResponse();
                body.read(new MessageReader(Unpooled.wrappedBuffer(event.body())), event.version());
                pass(
                        new ObservedMessage(nodeId, event.clientId(), body, timeNanos, () -> release(nodeId, event)),
                        event);
            } catch (RuntimeException e) {
                LOG.warn("Cannot read {} of client [{}] for a listener", event.api(), event.clientId(), e);
            } finally {
                release(nodeId, event);
            }
        });
    }

    private void pass(ObservedMessage message, MessageObserved event) {
        try {
            listener.accept(message);
        } catch (Exception | AssertionError | LinkageError | StackOverflowError e) {
            LOG.warn("The listener failed at {} of client [{}]", event.api(), event.clientId(), e);
            reporter.accept(new Mistake(
                    "listener for requests",
                    "has thrown " + e + " at " + event.api() + " of client [" + event.clientId() + "]",
                    e));
        }
    }

    private void release(int nodeId, MessageObserved event) {
        if (event.heldRequestId() != RequestFaultTriggered.NOT_HELD) {
            registry.release(nodeId, id, event.heldRequestId());
        }
    }

    /** Releases all messages, and waits until the listener has seen those that arrived before. */
    @Override
    public void close() {
        try {
            registry.remove(this, id);
            thread.shutdown();
            if (!thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                throw new IllegalStateException(
                        "The listener for requests has not returned after " + CLOSE_SECONDS + " s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            thread.shutdownNow();
        }
    }
}
