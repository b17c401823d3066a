package io.tidemark.chaos.internal.engine.instances;

import io.tidemark.internal.content.logged.LogLine;
import io.tidemark.internal.content.logged.LogTap;
import io.tidemark.internal.support.failures.CauseChain;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;

/**
 * Catches the first exceptions that the threads of the instances log or die of. It
 * changes neither what is logged nor how errors are handled. Thread-safe.
 */
public final class ApplicationErrors implements AutoCloseable {

    private final Instances instances;
    private final List<Runnable> removals = new ArrayList<>();
    private @Nullable Throwable first;
    private int ofDeserializers;
    private boolean hasEndedAThread;

    public ApplicationErrors(Instances instances) {
        this.instances = instances;
        instances.running().stream()
                .flatMap(started -> started.gateway().threads().members().stream())
                .forEach(this::watch);
        Consumer<LogLine> listener = line -> onLogged(line.thrown());
        LogTap.add(listener);
        removals.add(() -> LogTap.remove(listener));
    }

    private void watch(Thread thread) {
        Thread.UncaughtExceptionHandler own = thread.getUncaughtExceptionHandler();
        if (own != null) {
            Thread.UncaughtExceptionHandler watching = (ended, error) -> {
                add(error, true);
                own.uncaughtException(ended, error);
            };
            thread.setUncaughtExceptionHandler(watching);
            removals.add(() -> {
                if (watching.equals(thread.getUncaughtExceptionHandler())) {
                    thread.setUncaughtExceptionHandler(own);
                }
            });
        }
    }

    private void onLogged(@Nullable Throwable error) {
        if (error != null
                && instances.running().stream()
                        .anyMatch(started -> started.gateway().threads().owns(Thread.currentThread()))) {
            add(error, false);
        }
    }

    private synchronized void add(Throwable error, boolean endsThread) {
        first = first == null ? error : first;
        hasEndedAThread |= endsThread;
        ofDeserializers += CauseChain.of(error).stream().anyMatch(SerializationException.class::isInstance) ? 1 : 0;
    }

    public synchronized Optional<Throwable> first() {
        return Optional.ofNullable(first);
    }

    /** Returns true if a thread has died, or a deserializer fails again and again. Waiting rarely mends these. */
    public synchronized boolean isSevere() {
        return hasEndedAThread || ofDeserializers >= 3;
    }

    @Override
    public void close() {
        removals.forEach(Runnable::run);
    }
}
