package io.tidemark.internal.content.logged;

import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.logging.ConsoleHandler;
import java.util.logging.Filter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Listens to the JDK's logging, with a handler of the root logger. Thread-safe.
 *
 * <p>Spring Boot leads that logging into Logback or Log4j only if the root logger has no handler besides one console handler. Where
 * Boot may start, this hook therefore is a filter of the console handler. If there is none, its own handler has that type.
 */
final class JdkHook extends LogHook {
    private static final String BOOT = "org/springframework/boot/logging/LoggingSystem.class";

    private final Logger root = Logger.getLogger("");
    private final boolean hasBoot = Stream.of(
                    Thread.currentThread().getContextClassLoader(), JdkHook.class.getClassLoader())
            .anyMatch(loader -> loader != null && loader.getResource(BOOT) != null);
    private final Handler own = hasBoot ? new SilentConsole() : new PlainHandler();
    private final Handler ofSeparate = new PlainHandler();

    /** The loggers that pass nothing on to the root logger. */
    private final Set<Logger> separate = new HashSet<>();

    private @Nullable ListeningFilter filter;
    private boolean isAttached;
    private volatile WeakReference<@Nullable Throwable> lastOfLibrary = new WeakReference<>(null);

    JdkHook(Consumer<LogLine> listener) {
        super(listener);
    }

    /** Passes on a line of the library behind SLF4J, to which a bridge may have brought it. */
    void hearOfLibrary(LogLine line) {
        listener.accept(line);
        lastOfLibrary = new WeakReference<>(line.thrown());
    }

    private void hear(LogRecord line) {
        int level = line.getLevel().intValue();
        Throwable thrown = line.getThrown();
        if (thrown != null && lastOfLibrary.refersTo(thrown)) {
            lastOfLibrary.clear();
        } else if (level >= Level.WARNING.intValue()) {
            listener.accept(new LogLine(
                    level > Level.WARNING.intValue(),
                    String.valueOf(
                            line.getParameters() == null
                                    ? line.getMessage()
                                    : new SimpleFormatter().formatMessage(line)),
                    thrown,
                    String.valueOf(line.getLoggerName()),
                    Thread.currentThread().getName()));
        }
    }

    @Override
    synchronized void attach() {
        isAttached = true;
        attachToSeparate();
        List<Handler> all = List.of(root.getHandlers());
        List<Handler> others =
                all.stream().filter(handler -> !handler.equals(own)).toList();
        Handler console = others.stream()
                .filter(handler -> hasBoot && handler instanceof ConsoleHandler)
                // A handler asks its filter only about lines of its level.
                .filter(handler -> others.size() == 1 || handler.getLevel().intValue() <= Level.WARNING.intValue())
                .findFirst()
                .orElse(null);
        if (console == null) {
            removeFilter();
            if (!all.contains(own)) {
                root.addHandler(own);
            }
        } else if (filter == null || !filter.equals(console.getFilter())) {
            removeFilter();
            filter = new ListeningFilter(console);
            console.setFilter(filter);
            root.removeHandler(own);
        }
    }

    private void attachToSeparate() {
        LogManager loggers = LogManager.getLogManager();
        for (String name : Collections.list(loggers.getLoggerNames())) {
            Logger logger = loggers.getLogger(name);
            if (logger != null && !name.isEmpty() && !logger.getUseParentHandlers()) {
                List<Handler> handlers = List.of(logger.getHandlers());
                // One without handlers is silenced, or its owner adds a handler only if it finds none.
                if (!handlers.isEmpty() && !handlers.contains(ofSeparate)) {
                    logger.addHandler(ofSeparate);
                    separate.add(logger);
                }
            }
        }
    }

    /** Attaches again, because Boot has replaced the console handler before it configures its library. */
    synchronized void renew() {
        if (isAttached) {
            setAttached(true);
        }
    }

    @Override
    synchronized void detach() {
        isAttached = false;
        separate.forEach(logger -> logger.removeHandler(ofSeparate));
        separate.clear();
        removeFilter();
        root.removeHandler(own);
    }

    private void removeFilter() {
        if (filter != null) {
            filter.remove();
            filter = null;
        }
    }

    private final class ListeningFilter implements Filter {
        private final Handler console;
        private final @Nullable Filter original;
        private volatile boolean isRemoved;

        ListeningFilter(Handler console) {
            this.console = console;
            this.original = console.getFilter();
        }

        @Override
        public boolean isLoggable(LogRecord line) {
            if (!isRemoved) {
                hear(line);
            }
            return original == null || original.isLoggable(line);
        }

        /** A later filter stays, and may still call this one. */
        void remove() {
            isRemoved = true;
            if (equals(console.getFilter())) {
                console.setFilter(original);
            }
        }
    }

    private final class SilentConsole extends ConsoleHandler {
        @Override
        @SuppressWarnings("UnsynchronizedOverridesSynchronized") // it does not write to the stream
        public void publish(LogRecord line) {
            hear(line);
            // The hook of another class loader may be its filter.
            Filter other = getFilter();
            if (other != null) {
                other.isLoggable(line);
            }
        }
    }

    private final class PlainHandler extends Handler {
        @Override
        public void publish(LogRecord line) {
            hear(line);
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
