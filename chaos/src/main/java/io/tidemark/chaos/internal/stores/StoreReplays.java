package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.proxy.service.Witness;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Takes one store through the replays of a test. Any method may throw {@link CannotRestore}. The caller holds the lock of the store,
 * except for the methods that the proxy calls.
 *
 * @param <S> an immutable state
 */
public interface StoreReplays<S> {
    /** Brings all that the application is known to reach to the target. The rest follows when a request reaches it. */
    void restore(S target);

    /** Returns a state as the application would find it, which is the target wherever it has not been. */
    default S asFound(S state) {
        return state;
    }

    /** Fails if somebody else has written. */
    default void requireNoOtherWriter() {}

    /** Says that the open replay now gets the input of the test, and no fault. */
    default void onInputWithoutFault() {}

    /** Says that all instances of a replay have ended. */
    default void onApplicationEnded() {}

    /** Says that the test has taken charge of writes that pass no proxy, until the replay ends. */
    default void trustUnseenWrites() {}

    /** Leaves the store as the test has left it, and fails if reading it then shows a difference. */
    default void finish() {}

    /** Writes the test's rows that may be missing to a file. It needs neither the lock nor the server. */
    default Optional<RescueFile> rescue() {
        return Optional.empty();
    }

    default Preparation preparation() {
        return Preparation.READY;
    }

    /** For the proxy; see {@link Witness#before}. */
    default LongConsumer before(Witness.Request request) {
        return rows -> {};
    }

    /** For the proxy, before an HTTP service gets a request. Returns what to call at its response. */
    default Runnable beforeCall() {
        return () -> {};
    }

    /** For the proxy, which shows all SQL, also that of drivers. */
    default void onSql(String sql) {}

    /** For the proxy; see {@link Witness#onUnreadResponse}. */
    default void onUnreadResponse() {}
}
