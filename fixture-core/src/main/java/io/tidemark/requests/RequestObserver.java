package io.tidemark.requests;

import io.netty.buffer.Unpooled;
import io.tidemark.broker.faults.event.NodeEvent.MessageObserved;
import io.tidemark.broker.faults.event.NodeEvent.RequestFaultTriggered;
import io.tidemark.broker.faults.request.ObserveAction;
import io.tidemark.broker.faults.request.RequestFaultSpec;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.support.failures.Mistake;
import io.tidemark.internal.support.waiting.Wait;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes requests and their answers to a listener, one at a time and in a thread of its own, until it is closed. The listener
 * may use the cluster. If it throws, the next message follows, and the test fails at its end. The end of a test waits for the
 * listener. The test also fails if the rule names a topic that never exists, and no request has matched. Thread-safe.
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
    private final Consumer<ObservedMessage> listener;
    private final Consumer<Mistake> reporter;
    private final RequestFaultSpec spec;
    private volatile boolean hasSeenAMessage;
    private volatile @Nullable Thread listening;
    private final ExecutorService thread = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            task -> new Thread(task, "tidemark-observer"),
            new ThreadPoolExecutor.DiscardPolicy());

    RequestObserver(
            RequestFaultRegistry registry,
            RequestFaultSpec spec,
            Consumer<ObservedMessage> listener,
            Consumer<Mistake> reporter) {
        this.registry = registry;
        this.spec = spec;
        this.listener = listener;
        this.reporter = reporter;
    }

    void onObserved(int nodeId, MessageObserved event) {
        long timeNanos = System.nanoTime();
        hasSeenAMessage = true;
        thread.execute(() -> {
            listening = Thread.currentThread();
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
            registry.release(nodeId, spec.id(), event.heldRequestId());
        }
    }

    RequestFaultSpec spec() {
        return spec;
    }

    boolean hasSeenAMessage() {
        return hasSeenAMessage;
    }

    boolean isClosed() {
        return thread.isShutdown();
    }

    /**
     * Waits until the listener has seen the messages so far. One that intercepts has seen all that have had an effect, and may
     * hold the next one for ever.
     */
    void drain() {
        if (isClosed()
                || Thread.currentThread().equals(listening)
                || (spec.action() instanceof ObserveAction action && action.holds())) {
            return;
        }
        registry.awaitEvents();
        Future<?> reached = thread.submit(() -> {});
        if (!Wait.upTo(Duration.ofSeconds(CLOSE_SECONDS), "the listener for requests")
                .until(() -> reached.isDone() || thread.isTerminated())) {
            reporter.accept(new Mistake("listener for requests", "has not returned after " + CLOSE_SECONDS + " s"));
        }
    }

    /** Releases all messages, and waits until the listener has seen those that arrived before. */
    @Override
    public void close() {
        try {
            registry.remove(this, spec.id());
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
