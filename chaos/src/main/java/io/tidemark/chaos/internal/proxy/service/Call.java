package io.tidemark.chaos.internal.proxy.service;

import java.io.IOException;
import java.util.function.Supplier;

/** A request that the observer of a conversation has seen. */
public interface Call {
    /** Returns true if the service must not do the work, and the client must get an error. */
    default boolean isFailed() {
        return false;
    }

    /**
     * Called when the service has done the work, before the client learns of it. Waits while the answer is held. Does
     * nothing for a failed call.
     */
    void onAnswer() throws IOException;

    /** Called before {@link #onAnswer} if the database says that the statement has changed no row. */
    default void onNoRows() {}

    /**
     * Called before {@link #onAnswer}, and also if a later request of the same batch is failed.
     *
     * @param rows the rows that the statement has changed, or {@link Witness#UNCOUNTED}
     */
    default void onDone(long rows) {}

    /** Called in place of {@link #onAnswer} for HTTP. Asking for the call may wait for the end of its body. */
    default void onHttpAnswer(Supplier<HttpCall> call) throws IOException {
        onAnswer();
    }
}
