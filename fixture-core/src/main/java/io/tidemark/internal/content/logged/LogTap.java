package io.tidemark.internal.content.logged;

import io.tidemark.broker.text.BooleanSetting;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/** Passes the warnings and errors of this JVM to listeners. It is attached to the logging libraries only while it has listeners. */
public final class LogTap {
    /** The setting that switches it off, with the value {@code false}. */
    private static final String SETTING = "tidemark.evidence.errors";

    private static final List<Consumer<LogLine>> LISTENERS = new CopyOnWriteArrayList<>();
    private static final List<LogHook> HOOKS = new ArrayList<>();

    private LogTap() {}

    public static boolean isEnabled() {
        return BooleanSetting.parse(SETTING, System.getProperty(SETTING, "true"));
    }

    /** @param listener is called in the thread that logs, or in that of an asynchronous logger */
    public static synchronized void add(Consumer<LogLine> listener) {
        if (!isEnabled()) {
            return;
        }
        if (LISTENERS.isEmpty()) {
            try {
                HOOKS.addAll(LogHook.of(LoggerFactory.getILoggerFactory(), LogTap::pass));
            } catch (LinkageError e) {
                // A program with modules may lack java.logging.
                return;
            }
        }
        LISTENERS.add(listener);
        refresh();
    }

    public static synchronized void remove(Consumer<LogLine> listener) {
        if (LISTENERS.remove(listener) && LISTENERS.isEmpty()) {
            HOOKS.forEach(hook -> hook.setAttached(false));
            HOOKS.clear();
        }
    }

    /** Attaches again after an application has configured its logging anew, as Spring Boot does at its start. */
    public static synchronized void refresh() {
        HOOKS.removeIf(hook -> !hook.setAttached(true));
    }

    private static void pass(LogLine line) {
        for (Consumer<LogLine> listener : LISTENERS) {
            try {
                listener.accept(line);
            } catch (RuntimeException | StackOverflowError e) {
                // An exception of the application can fail to print itself. That must not reach the code that logs it.
            }
        }
    }
}
