package io.tidemark.broker.faults.disk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Records the changes to a simulated disk, and stops its process after a given number of them. */
final class DiskStop {
    private static final long NEVER = Long.MAX_VALUE;

    private final List<DiskOperation> changes = new ArrayList<>();
    private long stopAt = NEVER;
    private boolean stopped;

    List<DiskOperation> changes() {
        return changes;
    }

    void stopAfter(long changeCount) {
        stopAt = changes.size() + changeCount;
    }

    boolean stopped() {
        return stopped;
    }

    void restart() {
        stopped = false;
        stopAt = NEVER;
    }

    /** Records an operation, or fails it if the process has stopped. */
    void pass(DiskOperation operation) throws IOException {
        if (operation.kind().changes() && changes.size() >= stopAt) {
            stopped = true;
        }
        if (stopped) {
            throw new IOException("the process was stopped");
        }
        if (operation.kind().changes()) {
            changes.add(operation);
        }
    }
}
