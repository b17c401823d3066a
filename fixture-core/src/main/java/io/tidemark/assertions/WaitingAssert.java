package io.tidemark.assertions;

import io.tidemark.Cluster;
import io.tidemark.backend.Capability;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.explain.causes.FailedAssertions;
import io.tidemark.internal.modules.UnusedWaits;
import io.tidemark.internal.nodes.account.Mismatch;
import io.tidemark.internal.support.text.RecordText;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Base class of all assertions on a cluster. An assertion checks the current state once. After {@link #eventually()} it
 * is repeated until it holds, the time is up, or it can no longer become true: the cluster is closed, the topic is
 * deleted, or a value that only rises is already higher than expected. A stopped node does not end the wait, because a
 * test may restart it. One that has {@linkplain io.tidemark.Cluster#requireNoHalt() halted by itself} does. After
 * {@link #throughout} an assertion must hold now, and for a time. Neither method does anything unless an assertion follows it.
 *
 * <pre>{@code
 * assertThat(cluster.partition("orders", 0)).eventually().hasHighWatermark(3);                      // 20 s at most
 * assertThat(cluster.group("billing")).eventually(Duration.ofMinutes(1)).hasNoLag();
 * assertThat(cluster.group("billing")).throughout(Duration.ofSeconds(2)).hasState("Stable");
 * }</pre>
 *
 * <p>A chain that ends with {@code eventually()}, {@code throughout} or {@code whenProcessed} checks nothing, so it
 * fails the test at its end.
 *
 * @param <A> the type of the assertions
 * @param <T> the type of the object that is checked
 */
@ApiStatus.Stable
public abstract class WaitingAssert<A extends WaitingAssert<A, T>, T> extends RepeatingAssert<A, T>
        implements ResultNeeded.OfState {
    static final Duration PATIENCE = Duration.ofSeconds(20);

    private final @Nullable Patience patience;
    private boolean hasChecked;

    /** True if the message of the current failure names a cause. */
    boolean hasToldCause;

    /** Notes that an assertion has followed the last wait of this chain, so that the test does not fail for it. */
    Runnable onUse = () -> {};

    WaitingAssert(T actual, Class<A> type, @Nullable Patience patience) {
        super(actual, type);
        this.patience = patience;
    }

    /** Makes each of the following assertions wait until it holds, for at most 20 seconds each. */
    @Override
    public A eventually() {
        return eventually(PATIENCE);
    }

    /**
     * Makes each of the following assertions wait until it holds.
     *
     * @param timeout how long each assertion waits at most
     */
    @Override
    public A eventually(Duration timeout) {
        if (patience instanceof Throughout && !hasChecked) {
            onUse.run();
            throw new IllegalStateException(
                    "No assertion stands between throughout(...) and eventually(), so nothing would"
                            + " be checked for that time. Write for example eventually().hasLeader(1).throughout(time).hasLeader(1)");
        }
        return with(new Eventually(timeout), "eventually()");
    }

    /**
     * Makes each of the following assertions check that it holds now, and stays true for a time. It fails as soon as it
     * is seen to be false. It waits through a moment in which the value cannot be seen, for example while a coordinator moves, and
     * fails if that lasts for 20 seconds.
     *
     * <pre>{@code
     * assertThat(cluster.partition("orders", 0)).throughout(Duration.ofSeconds(1)).hasLastStableOffset(0);
     * }</pre>
     *
     * <p>The state is read every 10 ms, and the records of a large topic less often. A shorter change is found in the logs of the cluster at the end of the time, if the
     * backend can read them. This covers:
     *
     * <ul>
     *   <li>leaders, ISRs, ELRs, open transactions, the active controller, running nodes, and topics that come or go;
     *   <li>the state, the members, the assignment, the committed offsets and the lag of a group. A new generation or
     *       group epoch means that the group was not {@code Stable}, unless it is a share group. Of a streams group,
     *       members and tasks are only read;
     *   <li>the state and the partitions of a transaction.
     * </ul>
     *
     * <p>Other values, such as metrics and those in {@code satisfies}, are only read. That misses no change of a value that only rises, such as a high
     * watermark.
     *
     * @param time how long each assertion is checked, one after the other. It is real time, which
     *     {@linkplain io.tidemark.ClusterClock#advance advancing the clock} does not shorten.
     * @throws IllegalArgumentException if the time is shorter than a millisecond
     */
    @Override
    public A throughout(Duration time) {
        if (time.compareTo(Duration.ofMillis(1)) < 0) {
            throw new IllegalArgumentException("Cannot check an assertion throughout [" + time + "]: use 1 ms or more");
        }
        return with(new Throughout(time), "throughout(...)");
    }

    private A with(Patience other, String method) {
        isNotNull();
        A waiting = waiting(other);
        waiting.info.description(info.description());
        return expectingUseOf(waiting, method);
    }

    /** Returns the next link of the chain, and fails the test at its end unless an assertion follows it. */
    A expectingUseOf(A next, String method) {
        onUse.run();
        next.onUse = UnusedWaits.note(cluster(), method, WaitingAssert.class);
        return next;
    }

    @Override
    protected A verify(Runnable assertion) {
        if (patience == null && !awaitsProof()) {
            assertion.run();
        } else {
            new InheritedCheck(assertion).verify(this, String.valueOf(actual));
        }
        return myself;
    }

    boolean awaitsProof() {
        return false;
    }

    abstract Cluster cluster();

    /** Returns the same assertions on the same object, with another way to wait. */
    abstract A waiting(@Nullable Patience patience);

    @Nullable
    Patience patience() {
        return patience;
    }

    /** Returns the way to wait for an assertion that waits also without {@link #eventually()}. */
    Patience patienceOrDefault() {
        return patience == null ? new Eventually(PATIENCE) : patience;
    }

    <S> A check(Subject<S> subject, Expectation<S> expectation) {
        return check(subject, expectation, patience);
    }

    <S> A check(Subject<S> subject, Expectation<S> expectation, @Nullable Patience patience) {
        hasChecked = true;
        onUse.run();
        UnmetExpectation unmet = subject.unmet(expectation, patience);
        if (unmet != null) {
            hasToldCause = false;
            String message = RecordText.legible(unmet.message());
            String shown = Secrets.UNKNOWN.hide(message);
            AssertionError error = failure(
                    "%s",
                    shown.equals(message)
                            ? shown
                            : shown
                                    + "\nSecrets were compared, and are hidden here. The difference may be in one of them.");
            if (unmet.isUnknown()) {
                error.addSuppressed(new UnknownState());
            }
            @SuppressWarnings("unchecked") // The subject has read it.
            S state = (S) unmet.state();
            @SuppressWarnings("unchecked") // It was made from the given one.
            Expectation<S> failed = (Expectation<S>) unmet.expectation();
            Mismatch found = state == null
                    ? new Mismatch.Absent(subject.topic())
                    : failed.mismatch().apply(state);
            throw FailedAssertions.note(
                    subject.cluster(),
                    error,
                    found == null ? new Mismatch.State(subject.topic()) : found,
                    hasToldCause);
        }
        return myself;
    }

    /**
     * Throws an exception if Kafka does not have the given name: the assertion could never hold, which is a mistake in
     * the test.
     */
    void requireKnown(String what, String given, List<String> known) {
        if (!known.contains(given)) {
            onUse.run();
            throw new IllegalArgumentException("There is no " + what + " [" + given + "]; Kafka has " + known);
        }
    }

    /** Throws an exception if the backend lacks a feature. The wait before the call is then not reported as unused. */
    void require(Capability capability) {
        try {
            cluster().require(capability);
        } catch (UnsupportedByBackendException refusal) {
            onUse.run();
            throw refusal;
        }
    }

    /** Refuses an assertion without the values that it would look for. Java passes a single null as the array itself. */
    final void requireAny(@Nullable String @Nullable [] values, String what) {
        if (values != null && values.length == 0) {
            onUse.run();
            throw new IllegalArgumentException(
                    "No " + what + " is given, so the assertion could not fail; pass at least one");
        }
    }
}
