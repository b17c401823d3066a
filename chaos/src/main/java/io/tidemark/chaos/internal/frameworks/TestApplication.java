package io.tidemark.chaos.internal.frameworks;

import io.tidemark.chaos.exactlyonce.Pipeline;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** The application that a framework runs for a test, of which a replay starts new instances. */
public interface TestApplication {
    /** The stores that a replay saves and restores. */
    interface Stores {
        boolean isEmpty();

        void addDatabase(String name, String url, @Nullable String user, @Nullable String password);

        /** @param user one character for each byte, as is the password; empty if there is none */
        void addRedis(String name, InetSocketAddress address, String user, String password, int database);

        /** Waits, for a limited time, until the stores are as the test has left them. Returns at once unless they are in a replay. */
        void awaitRestore();

        /** Runs an action when the test and its replays have ended. */
        void atEnd(Runnable action);

        /** Returns the exception to throw for a store that could be neither read nor undone. */
        RuntimeException refusal(String reason);
    }

    /** Returns something that is equal for tests of the same application with the same settings. */
    Object identity();

    /** Adds the stores that it is known to have. */
    void addStoresTo(Stores stores);

    /** Keeps the test's own instance from working until the run ends. */
    void pause(SharedRun run);

    /** Returns what starts a new instance. */
    Pipeline.Factory pipelines();
}
