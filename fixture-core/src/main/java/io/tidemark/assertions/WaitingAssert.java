package io.tidemark.assertions;

import io.tidemark.account.Mismatch;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.diagnosis.FailedAssertions;
import io.tidemark.secrets.Secrets;
import io.tidemark.state.RecordText;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.AbstractAssert;
import org.jspecify.annotations.Nullable;

/**
 * Base class of all assertions on a cluster. An assertion checks the current state once. After {@link #eventually()} it
 * is repeated until it holds, the time is up, or it can no longer become true: the cluster is closed, the topic is
 * deleted, or a value that only rises is already higher than expected. A stopped node does not end the wait, because a
 * test may restart it. One that has {@linkplain io.tidemark.Cluster#requireNoHalt() halted by itself} does.
 *
 * <pre>{@code
 * assertThat(cluster.partition("orders", 0)).eventually().hasHighWatermark(3);                      // 20 s at most
 * assertThat(cluster.group("billing")).eventually(Duration.ofMinutes(1)).hasNoLag();
 * }</pre>
 *
 * @param <A> the type of the assertions
 * @param <T> the type of the object that is checked
 */
@ApiStatus.Stable
public abstract class WaitingAssert<A extends WaitingAssert<A, T>, T> extends AbstractAssert<A, T> {
    static final Duration PATIENCE = Duration.ofSeconds(20);

    private final @Nullable Eventually eventually;

    WaitingAssert(T actual, Class<A> type, @Nullable Eventually eventually) {
        super(actual, type);
        this.eventually = eventually;
    }

    /** Makes each of the following assertions wait until it holds, for at most 20 seconds each. */
    public A eventually() {
        return eventually(PATIENCE);
    }

    /**
     * Makes each of the following assertions wait until it holds.
     *
     * @param timeout how long each assertion waits at most
     */
    public A eventually(Duration timeout) {
        isNotNull();
        A waiting = waiting(new Eventually(timeout));
        waiting.info.description(info.description());
        return waiting;
    }

    /** Returns the same assertions on the same object, with another patience. */
    abstract A waiting(@Nullable Eventually patience);

    @Nullable
    Eventually patience() {
        return eventually;
    }

    <S> A check(Subject<S> subject, Expectation<S> expectation) {
        return check(subject, expectation, eventually);
    }

    <S> A check(Subject<S> subject, Expectation<S> expectation, @Nullable Eventually patience) {
        UnmetExpectation unmet = subject.unmet(expectation, patience);
        if (unmet != null) {
            String message = RecordText.legible(unmet.message());
            String shown = Secrets.UNKNOWN.hide(message);
            AssertionError error = failure(
                    "%s",
                    shown.equals(message)
                            ? shown
                            : shown
                                    + "\nSecrets were compared, and are hidden here. The difference may be in one of them.");
            @SuppressWarnings("unchecked") // The subject has read it.
            S state = (S) unmet.state();
            Mismatch found = state == null
                    ? new Mismatch.Absent(subject.topic())
                    : expectation.mismatch().apply(state);
            throw FailedAssertions.note(
                    subject.cluster(), error, found == null ? new Mismatch.State(subject.topic()) : found);
        }
        return myself;
    }

    /**
     * Throws an exception if Kafka does not have the given name: the assertion could never hold, which is a mistake in
     * the test.
     */
    static void requireKnown(String what, String given, List<String> known) {
        if (!known.contains(given)) {
            throw new IllegalArgumentException("There is no " + what + " [" + given + "]; Kafka has " + known);
        }
    }
}
