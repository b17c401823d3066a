package io.tidemark.broker.tiering;

import io.tidemark.broker.disk.RemoteAccess;
import io.tidemark.broker.disk.RemoteAccess.Operation;
import io.tidemark.broker.log.remote.RemoteReader;
import io.tidemark.broker.log.remote.RemoteSegment;
import io.tidemark.broker.log.remote.RemoteStore;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.time.Loop;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Calls the remote store outside the loop. All calls share a lane, so a slow store leaves threads for the disk. */
public record StoreCalls(RemoteStore store, RemoteAccess access, Loop loop, Clock clock) {
    private static final String LANE = "remote-storage";

    /** The pause for a held call, and before a failure: consumers repeat a failed fetch at once. */
    private static final long PAUSE_MS = 20;

    RemoteReader reader() {
        return new RemoteReader(store);
    }

    /** Returns the same store without the faults on the way to it. */
    StoreCalls direct() {
        return new StoreCalls(store, RemoteAccess.OPEN, loop, clock);
    }

    /** Runs an operation. The result fails with an {@link IOException} whose cause is the failure of the store. */
    <T> CompletableFuture<T> run(Operation operation, RemoteSegment segment, Callable<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        RemoteAccess.Call call = new RemoteAccess.Call(
                operation, segment.partition().topicPartition(), segment.startOffset(), segment.endOffset());
        attempt(call, clock.elapsedMs(), 0, work, (value, failure) -> {
            if (failure == null) {
                result.complete(value);
            } else {
                String problem = "Cannot " + operation.name().toLowerCase(Locale.ROOT) + " " + segment + ": "
                        + (failure instanceof IOException && !(failure instanceof NoSuchFileException)
                                ? failure.getMessage()
                                : failure);
                loop.scheduleTimeout(PAUSE_MS, () -> result.completeExceptionally(new IOException(problem, failure)));
            }
        });
        return result;
    }

    private <T> void attempt(
            RemoteAccess.Call call, long sinceMs, long waitedMs, Callable<T> work, Loop.Completion<T> done) {
        switch (access.decide(call, waitedMs)) {
            case PASS -> loop.runOffLoop(LANE, work, done);
            case HOLD ->
                loop.scheduleTimeout(
                        PAUSE_MS, () -> attempt(call, sinceMs, Math.max(1, clock.elapsedMs() - sinceMs), work, done));
            case UNAVAILABLE ->
                done.complete(null, new RemoteStore.UnavailableException("the store is not available", null));
            case NOT_FOUND -> done.complete(null, new IOException("the store does not have it"));
        }
    }

    /** Returns the failure that a chain of futures has wrapped. */
    static Throwable unwrap(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }
}
