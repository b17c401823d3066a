package io.tidemark.broker.log.directory;

import io.tidemark.broker.journal.NodeLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The online state of a log directory. The first failed operation takes the directory and all of its replicas offline
 * until the node restarts, because no other file in it can be relied on either (KIP-112). Use it only on the node's
 * loop.
 */
public final class DirectoryHealth {
    private static final NodeLog LOG = NodeLog.of(DirectoryHealth.class);

    private final Path directory;
    private final List<Runnable> listeners = new ArrayList<>();
    private @Nullable String failure;
    private boolean isClosed;

    public DirectoryHealth(Path directory) {
        this.directory = directory;
    }

    public boolean isOnline() {
        return failure == null;
    }

    /** Returns the operation that failed and its cause; null while the directory is online. */
    public @Nullable String failure() {
        return failure;
    }

    /**
     * Registers a listener for the moment when the directory goes offline. It runs once, on the loop, inside the call
     * to {@link #fail}.
     */
    public void onOffline(Runnable listener) {
        listeners.add(listener);
    }

    /** Ignores later failures. The loop still runs its queued tasks after a clean shutdown, and they find closed files. */
    public void close() {
        isClosed = true;
    }

    /**
     * Takes the directory offline. If it is already offline, the new failure is only logged at debug level.
     *
     * @param attempt the operation that failed, for example {@code append to orders-0}
     * @param cause the failure; its message names the file
     */
    public void fail(String attempt, IOException cause) {
        if (failure != null || isClosed) {
            LOG.debug("In log directory {}, which is offline or closed: could not {}", directory, attempt, cause);
            return;
        }
        failure = "could not " + attempt + ": " + cause.getMessage();
        LOG.error(
                "Log directory {} goes offline: {}. Its replicas answer KAFKA_STORAGE_ERROR until the cause is removed"
                        + " and the node is started again",
                directory,
                failure);
        LOG.debug("Cause of the failure of log directory {}", directory, cause);
        listeners.forEach(Runnable::run);
    }
}
