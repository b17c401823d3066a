package io.tidemark.chaos.internal.engine.instances;

import io.tidemark.internal.support.waiting.Wait;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Stops or kills an instance in a thread of its own, so that an application which hangs does not block the test. */
final class InstanceShutdown {
    private static final Set<String> CLIENTS = Set.of(
            "org.apache.kafka.clients.consumer.KafkaConsumer", "org.apache.kafka.clients.producer.KafkaProducer");

    private final String name;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Thread thread;

    /**
     * @param how {@code stop} or {@code kill}
     * @param call the method of the application, which is called at once
     */
    InstanceShutdown(String how, int instance, Runnable call) {
        name = how + "() of instance " + instance;
        thread = new Thread(
                () -> {
                    try {
                        call.run();
                        ended.complete(null);
                    } catch (RuntimeException | Error e) {
                        ended.completeExceptionally(e);
                    }
                },
                how + " of instance " + instance);
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * Waits until the application has ended.
     *
     * @return false if it has not within this time
     * @throws IllegalStateException if the call has failed
     */
    boolean isOverWithin(Duration patience) {
        try {
            Wait.get(ended, patience.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException(name + " failed", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for " + name, e);
        }
    }

    /** Waits until the call has returned or failed, however long that takes. */
    void await() {
        ended.handle((done, failure) -> failure).join();
    }

    static boolean isInClient(StackTraceElement[] stack) {
        return Arrays.stream(stack).anyMatch(frame -> CLIENTS.contains(frame.getClassName()));
    }

    /** Returns the error for a call that has not returned in time, with the places where the application waits. */
    IllegalStateException timeout(Duration patience) {
        IllegalStateException failure = new IllegalStateException(
                name + " has not returned within " + patience.toMillis() + " ms. The stack trace shows what the"
                        + " application waits for, and the suppressed exceptions show the calls of Kafka clients that"
                        + " have not returned; patience(duration) sets a longer timeout");
        failure.setStackTrace(thread.getStackTrace());
        Thread.getAllStackTraces().forEach((other, stack) -> {
            if (isInClient(stack)) {
                Throwable call = new IllegalStateException("Thread " + other.getName() + " waits here");
                call.setStackTrace(stack);
                failure.addSuppressed(call);
            }
        });
        return failure;
    }
}
