package io.tidemark.broker.network;

import java.io.IOException;
import java.net.BindException;

/**
 * Repeats a bind to a port that was closed just now. A process that this JVM starts has a copy of every socket for a
 * moment, which keeps the port in use beyond the close. File locks need no such care, because a child does not inherit them.
 */
public final class BusyPorts {
    private static final int PAUSE_MS = 5;
    private static final int PATIENCE_MS = 2_000;

    private BusyPorts() {}

    /** Binds a socket, and has no effect if it fails. */
    @FunctionalInterface
    public interface Bind<T> {
        T run() throws IOException;
    }

    /** Throws the last refusal after about two seconds, and other failures at once. An interrupt is kept for the caller. */
    public static <T> T retry(Bind<T> bind) throws IOException {
        boolean isInterrupted = false;
        try {
            for (int waitedMs = 0; ; waitedMs += PAUSE_MS) {
                try {
                    return bind.run();
                } catch (BindException e) {
                    if (waitedMs >= PATIENCE_MS) {
                        throw e;
                    }
                }
                try {
                    Thread.sleep(PAUSE_MS);
                } catch (InterruptedException e) {
                    isInterrupted = true;
                }
            }
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
