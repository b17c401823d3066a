package io.tidemark.chaos.internal.engine.instances;

import io.tidemark.chaos.internal.engine.run.Program.Crash;
import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.internal.content.logged.LogLine;
import io.tidemark.internal.content.logged.LogTap;
import io.tidemark.internal.content.logged.LoggedError;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Keeps the last error that each instance has logged, and the last exception of which one of its threads has died. Used by one thread. */
public final class LastErrors implements AutoCloseable {
    private final Instances instances;
    private final Consumer<LogLine> listener = this::onLogged;
    private final Map<Object, Crash> logged = new ConcurrentHashMap<>();
    private final Map<Object, Crash> loggedItself = new ConcurrentHashMap<>();
    private final Map<Object, Crash> fatal = new ConcurrentHashMap<>();
    private final Map<Thread, Handler> watched = new WeakHashMap<>();
    private boolean isListening;

    /** Notes the exception of which a thread dies, and passes it on. */
    private record Handler(Consumer<Throwable> note, Thread.UncaughtExceptionHandler own)
            implements Thread.UncaughtExceptionHandler {
        @Override
        public void uncaughtException(Thread thread, Throwable error) {
            try {
                note.accept(error);
            } finally {
                own.uncaughtException(thread, error);
            }
        }
    }

    public LastErrors(Instances instances) {
        this.instances = instances;
    }

    /** Watches the threads that the instances have started since the last call. Virtual threads cannot be listed. */
    public void watchThreads() {
        if (!isListening) {
            isListening = true;
            LogTap.add(listener);
        }
        for (StartedInstance started : instances.running()) {
            for (Thread thread : started.ownThreads()) {
                Thread.UncaughtExceptionHandler own = thread.getUncaughtExceptionHandler();
                if (own != null && !watched.containsKey(thread)) {
                    Handler handler = new Handler(error -> fatal.put(started.gateway(), deathOf(error)), own);
                    watched.put(thread, handler);
                    thread.setUncaughtExceptionHandler(handler);
                }
            }
        }
    }

    private void onLogged(LogLine line) {
        Throwable thrown = line.thrown();
        boolean isOwn = !line.logger().startsWith("org.apache.kafka.");
        if (thrown == null ? !(isOwn && line.isError()) : LoggedExceptions.isAboutMetrics(thrown)) {
            return;
        }
        for (StartedInstance started : instances.running()) {
            if (started.gateway().threads().owns(Thread.currentThread())) {
                Crash error = thrown == null
                        ? new Crash(line.message().lines().findFirst().orElse(""), SystemTime.nanos())
                        : crashOf(thrown);
                if (thrown != null) {
                    logged.put(started.gateway(), error);
                }
                if (isOwn) {
                    loggedItself.put(started.gateway(), error);
                }
            }
        }
    }

    private static Crash crashOf(Throwable error) {
        return new Crash(LoggedError.quote(error), SystemTime.nanos());
    }

    /** Names the outer exception too, if it says more than its cause. */
    private static Crash deathOf(Throwable error) {
        Throwable cause = error.getCause();
        String message = error.getMessage();
        boolean saysMore = cause != null && message != null && !message.equals(cause.toString());
        String outer = saysMore ? error.toString().lines().findFirst().orElse("") + ", caused by " : "";
        return new Crash(outer + LoggedError.quote(error), SystemTime.nanos());
    }

    /** Returns the exception of which a thread of an instance has died, or the exit of its process with an error. */
    public Optional<Crash> fatalOf(StartedInstance started) {
        return started.pipeline().crash().or(() -> Optional.ofNullable(fatal.get(started.gateway())));
    }

    /** Returns the error that is the most likely to explain the end of an instance. */
    public Optional<Crash> of(StartedInstance started) {
        return fatalOf(started)
                .or(() -> Optional.ofNullable(logged.get(started.gateway())))
                .or(() -> ownOf(started));
    }

    /** Returns the last error or exception that an instance has logged outside of Kafka's libraries. */
    public Optional<Crash> ownOf(StartedInstance started) {
        return Optional.ofNullable(loggedItself.get(started.gateway()));
    }

    /** Returns the newest error of the running instances. */
    public Optional<String> last() {
        return instances.running().stream()
                .flatMap(started ->
                        Stream.of(fatal, logged).flatMap(all -> Stream.ofNullable(all.get(started.gateway()))))
                .max(Comparator.comparingLong(Crash::nanos))
                .map(Crash::error);
    }

    /** A thread of a shared pool may outlive the instance that has started it. */
    @Override
    public void close() {
        LogTap.remove(listener);
        watched.forEach((thread, handler) -> {
            if (handler.equals(thread.getUncaughtExceptionHandler())) {
                thread.setUncaughtExceptionHandler(handler.own());
            }
        });
    }
}
