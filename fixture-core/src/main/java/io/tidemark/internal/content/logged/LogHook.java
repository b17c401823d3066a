package io.tidemark.internal.content.logged;

import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;

/** Listens to one logging library. The libraries belong to the application, so they are used by name. Not thread-safe. */
abstract class LogHook {
    private static final String NAME = "tidemark-errors";

    final Consumer<LogLine> listener;

    LogHook(Consumer<LogLine> listener) {
        this.listener = listener;
    }

    /** Returns the hooks for the JDK's logging, which JBoss LogManager extends, and for the library behind SLF4J. */
    static List<LogHook> of(ILoggerFactory binding, Consumer<LogLine> listener) {
        JdkHook jdk = new JdkHook(listener);
        return switch (binding.getClass().getName()) {
            case "ch.qos.logback.classic.LoggerContext" -> List.of(jdk, new Logback(binding, jdk));
            case "org.apache.logging.slf4j.Log4jLoggerFactory" -> List.of(jdk, new Log4j(binding, jdk));
            case "org.slf4j.simple.SimpleLoggerFactory", "org.slf4j.impl.SimpleLoggerFactory" ->
                List.of(jdk, new Simple(binding, listener));
            default -> List.of(jdk);
        };
    }

    /** Returns false if this version of the library does not allow it. */
    final boolean setAttached(boolean isWanted) {
        try {
            if (isWanted) {
                attach();
            } else {
                detach();
            }
            return true;
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            return false;
        }
    }

    /** Has no effect if it is attached. */
    abstract void attach() throws ReflectiveOperationException;

    abstract void detach() throws ReflectiveOperationException;

    private static Class<?> load(Object beside, String name) throws ClassNotFoundException {
        return beside.getClass().getClassLoader().loadClass(name);
    }

    private static Object get(Object object, String getter) throws ReflectiveOperationException {
        return object.getClass().getMethod(getter).invoke(object);
    }

    private interface Events {
        void take(Object event) throws ReflectiveOperationException;
    }

    /** Implements the interface {@code Appender} of Logback or of Log4j, or the listener to new configurations of Log4j. */
    private static Object appender(Class<?> type, JdkHook jdk, Events events) {
        return Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> switch (method.getName()) {
                    case "doAppend", "append" -> pass(arguments[0], events);
                    case "stop", "propertyChange" -> {
                        jdk.renew();
                        yield null;
                    }
                    case "equals" -> self == arguments[0];
                    case "hashCode" -> System.identityHashCode(self);
                    case "isStarted", "ignoreExceptions" -> true;
                    case "getName", "toString" -> NAME;
                    default -> method.getReturnType() == boolean.class ? false : null;
                });
    }

    private static @Nullable Object pass(Object event, Events events) {
        try {
            events.take(event);
        } catch (ReflectiveOperationException | RuntimeException e) {
            // The event is of an unknown kind, and the application must still be able to log it.
        }
        return null;
    }

    private static final class Logback extends LogHook {
        private static final String APPENDER = "ch.qos.logback.core.Appender";

        private final Object binding;
        private final Object root;
        private final Set<Object> attached = new HashSet<>();
        private final JdkHook jdk;
        private @Nullable Object appender;

        Logback(ILoggerFactory binding, JdkHook jdk) {
            super(jdk::hearOfLibrary);
            this.jdk = jdk;
            this.binding = binding;
            root = binding.getLogger("ROOT");
        }

        @Override
        void attach() throws ReflectiveOperationException {
            Class<?> type = load(root, APPENDER);
            if (appender == null) {
                Method level =
                        load(root, "ch.qos.logback.classic.spi.ILoggingEvent").getMethod("getLevel");
                appender = appender(type, jdk, event -> onEvent(event, String.valueOf(level.invoke(event))));
            }
            Method isAdditive = root.getClass().getMethod("isAdditive");
            for (Object logger : (List<?>) get(binding, "getLoggerList")) {
                if (logger.equals(root) || !(Boolean) isAdditive.invoke(logger)) {
                    // Logback adds an appender only once.
                    root.getClass().getMethod("addAppender", type).invoke(logger, appender);
                    attached.add(logger);
                } else if (attached.remove(logger)) {
                    detachFrom(logger);
                }
            }
        }

        private void onEvent(Object event, String level) throws ReflectiveOperationException {
            if (level.equals("WARN") || level.equals("ERROR")) {
                Object proxy = get(event, "getThrowableProxy");
                Object[] arguments =
                        Objects.requireNonNullElse((Object[]) get(event, "getArgumentArray"), new Object[0]);
                Throwable thrown = proxy != null
                        ? (Throwable) get(proxy, "getThrowable")
                        : (Throwable) Stream.of(arguments)
                                .filter(Throwable.class::isInstance)
                                .findFirst()
                                .orElse(null);
                listener.accept(new LogLine(
                        level.equals("ERROR"),
                        "" + get(event, "getFormattedMessage"),
                        thrown,
                        "" + get(event, "getLoggerName"),
                        Thread.currentThread().getName()));
            }
        }

        @Override
        void detach() throws ReflectiveOperationException {
            for (Object logger : attached) {
                detachFrom(logger);
            }
            attached.clear();
        }

        private void detachFrom(Object logger) throws ReflectiveOperationException {
            root.getClass().getMethod("detachAppender", load(root, APPENDER)).invoke(logger, appender);
        }
    }

    private static final class Log4j extends LogHook {
        private static final String PREFIX = "org.apache.logging.log4j.";
        private static final String WATCHER = "java.beans.PropertyChangeListener";

        private final Object binding;
        private final JdkHook jdk;
        private @Nullable Object context;
        private @Nullable Object watcher;
        /** The configurations to which it is attached: that of the root logger, and those that pass nothing on to it. */
        private Set<Object> configs = Set.of();

        Log4j(ILoggerFactory binding, JdkHook jdk) {
            super(jdk::hearOfLibrary);
            this.jdk = jdk;
            this.binding = binding;
        }

        @Override
        void attach() throws ReflectiveOperationException {
            Object root = load(binding, PREFIX + "LogManager")
                    .getMethod("getRootLogger")
                    .invoke(null);
            Set<Object> current = new HashSet<>(Set.of(get(root, "get")));
            Object configuration = get(get(root, "getContext"), "getConfiguration");
            for (Object config : ((Map<?, ?>) get(configuration, "getLoggers")).values()) {
                if (!(Boolean) get(config, "isAdditive")) {
                    current.add(config);
                }
            }
            if (!current.equals(configs)) {
                detach();
                Class<?> type = load(binding, PREFIX + "core.Appender");
                Class<?> level = load(binding, PREFIX + "Level");
                for (Object config : current) {
                    config.getClass()
                            .getMethod("addAppender", type, level, load(binding, PREFIX + "core.Filter"))
                            .invoke(
                                    config,
                                    appender(type, jdk, this::onEvent),
                                    level.getField("WARN").get(null),
                                    null);
                }
                configs = current;
                context = get(root, "getContext");
                watch("addPropertyChangeListener");
            }
        }

        private void onEvent(Object event) throws ReflectiveOperationException {
            Class<?> type = load(binding, PREFIX + "core.LogEvent");
            Object message = load(binding, PREFIX + "message.Message")
                    .getMethod("getFormattedMessage")
                    .invoke(type.getMethod("getMessage").invoke(event));
            listener.accept(new LogLine(
                    !"WARN".equals(String.valueOf(type.getMethod("getLevel").invoke(event))),
                    String.valueOf(message),
                    (Throwable) type.getMethod("getThrown").invoke(event),
                    String.valueOf(type.getMethod("getLoggerName").invoke(event)),
                    String.valueOf(type.getMethod("getThreadName").invoke(event))));
        }

        @Override
        void detach() throws ReflectiveOperationException {
            for (Object config : configs) {
                config.getClass().getMethod("removeAppender", String.class).invoke(config, NAME);
            }
            watch("removePropertyChangeListener");
        }

        private void watch(String method) throws ReflectiveOperationException {
            if (context == null) {
                return;
            }
            try {
                Class<?> type = load(binding, WATCHER);
                if (watcher == null) {
                    watcher = appender(type, jdk, this::onEvent);
                }
                context.getClass().getMethod(method, type).invoke(context, watcher);
            } catch (ClassNotFoundException | NoSuchMethodException e) {
                // The appender works without it, and the next refresh renews the hook of the JDK.
            }
        }
    }

    /** slf4j-simple has no appenders. It gets a stream that passes everything on to the one that it has chosen. */
    private static final class Simple extends LogHook {
        private final Object binding;
        private @Nullable Object own;
        private @Nullable Object original;

        Simple(ILoggerFactory binding, Consumer<LogLine> listener) {
            super(listener);
            this.binding = binding;
        }

        private Object settings() throws ReflectiveOperationException {
            Class<?> logger = load(binding, binding.getClass().getPackageName() + ".SimpleLogger");
            return opened(logger.getDeclaredField("CONFIG_PARAMS")).get(null);
        }

        private static Field choiceIn(Object settings) throws NoSuchFieldException {
            return opened(settings.getClass().getDeclaredField("outputChoice"));
        }

        private static <T extends AccessibleObject> T opened(T member) {
            member.setAccessible(true);
            return member;
        }

        @Override
        void attach() throws ReflectiveOperationException {
            if (own == null) {
                Object settings = settings();
                Object choice = choiceIn(settings).get(settings);
                Method target = opened(choice.getClass().getDeclaredMethod("getTargetPrintStream"));
                own = opened(choice.getClass().getDeclaredConstructor(PrintStream.class))
                        .newInstance(new Passage(choice, target, listener));
                original = choice;
                choiceIn(settings).set(settings, own);
            }
        }

        @Override
        void detach() throws ReflectiveOperationException {
            Object settings = settings();
            if (choiceIn(settings).get(settings).equals(own)) {
                choiceIn(settings).set(settings, original);
            }
        }
    }

    /** For each event, slf4j-simple prints a line, lets the exception print itself, and flushes. */
    private static final class Passage extends PrintStream {
        /** The level comes after the time and the name of the thread. */
        private static final int LEVEL_WITHIN = 250;

        private final Object choice;
        private final Method target;
        private final Consumer<LogLine> listener;
        private final Map<Thread, LogLine> open = new ConcurrentHashMap<>();

        Passage(Object choice, Method target, Consumer<LogLine> listener) {
            super(OutputStream.nullOutputStream());
            this.choice = choice;
            this.target = target;
            this.listener = listener;
        }

        /** The line may have a short name or none, so Kafka's classes are recognized on the stack. */
        private static String loggerOf(String head) {
            return StackWalker.getInstance()
                    .walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                            .dropWhile(name -> !name.startsWith("org.slf4j."))
                            .dropWhile(name -> name.startsWith("org.slf4j."))
                            .findFirst())
                    .filter(caller -> caller.startsWith("org.apache.kafka."))
                    .orElse(head.substring(head.lastIndexOf(' ') + 1));
        }

        private PrintStream target() {
            try {
                return (PrintStream) target.invoke(choice);
            } catch (ReflectiveOperationException e) {
                return System.err;
            }
        }

        @Override
        public void println(@Nullable String text) {
            target().println(text);
            if (text != null && open.get(Thread.currentThread()) == null) {
                int message = text.indexOf(" - ");
                String head = text.substring(0, Math.min(message < 0 ? text.length() : message, LEVEL_WITHIN));
                boolean isError = head.contains("ERROR");

                if (isError || head.contains("WARN")) {
                    open.put(
                            Thread.currentThread(),
                            new LogLine(
                                    isError,
                                    message < 0 ? text : text.substring(message + 3),
                                    null,
                                    isError ? loggerOf(head) : "",
                                    Thread.currentThread().getName()));
                }
            }
        }

        @Override
        public void println(@Nullable Object printed) {
            target().println(printed);
            LogLine line = open.get(Thread.currentThread());
            if (line != null && line.thrown() == null && printed instanceof Throwable thrown) {
                open.put(
                        Thread.currentThread(),
                        new LogLine(line.isError(), line.message(), thrown, line.logger(), line.thread()));
            }
        }

        @Override
        public void write(int next) {
            target().write(next);
        }

        @Override
        public void write(byte[] bytes, int from, int length) {
            target().write(bytes, from, length);
        }

        @Override
        public void flush() {
            target().flush();
            LogLine line = open.remove(Thread.currentThread());
            if (line != null) {
                listener.accept(line);
            }
        }
    }
}
