package io.tidemark.chaos.internal.engine.instances;

import io.tidemark.internal.content.logged.LogLine;
import io.tidemark.internal.content.logged.LogTap;
import io.tidemark.internal.content.logged.LoggedError;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Keeps the first exceptions that the instances in this JVM log during a trial. Thread-safe. */
public final class LoggedExceptions implements AutoCloseable {
    private static final int MOST = 2;

    private final Instances instances;
    private final Consumer<LogLine> listener = this::onLogged;

    /** A quote for each type of exception. */
    private final Map<String, String> errors = new LinkedHashMap<>();

    private final Map<String, String> warnings = new LinkedHashMap<>();

    public LoggedExceptions(Instances instances) {
        this.instances = instances;
    }

    /** Begins to listen, also if the application has configured its logging anew, and forgets the earlier trial. */
    public void beginTrial() {
        LogTap.remove(listener);
        synchronized (this) {
            errors.clear();
            warnings.clear();
        }
        LogTap.add(listener);
    }

    /** A killed instance goes on logging until it is closed, which a crashed one would not. */
    private void onLogged(LogLine line) {
        Throwable thrown = line.thrown();
        if (thrown != null
                && !isAboutMetrics(thrown)
                && instances.running().stream()
                        .map(StartedInstance::gateway)
                        .anyMatch(gateway -> gateway.threads().owns(Thread.currentThread()) && !gateway.isCut())) {
            add(line.isError() ? errors : warnings, LoggedError.quote(thrown));
        }
    }

    /** Two instances in one JVM register their clients under the same names. */
    static boolean isAboutMetrics(Throwable thrown) {
        return thrown.getClass().getName().equals("javax.management.InstanceAlreadyExistsException");
    }

    private synchronized void add(Map<String, String> quotes, String quote) {
        if (quotes.size() < MOST) {
            quotes.putIfAbsent(quote.split(":", 2)[0], quote);
        }
    }

    /** Returns the root causes of the errors, or else those of the warnings. */
    public synchronized List<String> quotes() {
        return List.copyOf((errors.isEmpty() ? warnings : errors).values());
    }

    @Override
    public void close() {
        LogTap.remove(listener);
    }
}
