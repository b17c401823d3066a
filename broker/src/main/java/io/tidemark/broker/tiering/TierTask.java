package io.tidemark.broker.tiering;

import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.time.Loop;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One kind of work of a replica, such as its copies, with the last failure. A series of failures is logged once. */
final class TierTask {
    private static final NodeLog LOG = NodeLog.of(TierTask.class);

    private final Loop loop;
    private boolean isRunning;
    private boolean isResting;
    private String problem = "";

    TierTask(Loop loop) {
        this.loop = loop;
    }

    boolean isRunning() {
        return isRunning;
    }

    /** Returns false while the work is in progress, and after a failure until {@link #onInterval}. */
    boolean mayStart() {
        return !isRunning && !isResting;
    }

    void onInterval() {
        isResting = false;
    }

    String problem() {
        return problem;
    }

    /** @param next runs after a success, in a task of its own */
    void track(CompletableFuture<?> work, Runnable next) {
        isRunning = true;
        work.whenComplete((result, failure) -> loop.execute(() -> {
            isRunning = false;
            isResting = failure != null;
            onOutcome(failure);
            if (failure == null) {
                next.run();
            }
        }));
    }

    /** Notes a success or a failure. Any failure but an {@link IOException} is a defect, which halts the node. */
    void onOutcome(@Nullable Throwable failure) {
        if (failure == null) {
            problem = "";
            return;
        }
        if (!(StoreCalls.unwrap(failure) instanceof IOException cause)) {
            throw new IllegalStateException("Tiered storage has failed", failure);
        }
        if (problem.isEmpty()) {
            LOG.warn("{}; this is tried again", cause.getMessage());
        }
        problem = String.valueOf(cause.getMessage());
    }
}
