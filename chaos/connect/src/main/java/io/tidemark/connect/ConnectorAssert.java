package io.tidemark.connect;

import io.tidemark.assertions.RepeatingAssert;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.connect.ConnectorState.State;
import io.tidemark.internal.modules.UnusedWaits;
import io.tidemark.internal.support.waiting.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Assertions on a connector. Each checks once, or after {@link #eventually()} until it holds. All of them fail if the
 * connector does not exist, or if no worker can answer.
 *
 * <pre>{@code
 * ConnectorAssert.assertThat(ledger).eventually().hasRunningTasks(2).hasOffset("orders", 0, 100);
 * }</pre>
 */
@ApiStatus.Stable
public final class ConnectorAssert extends RepeatingAssert<ConnectorAssert, ConnectorHandle> {
    private final Duration timeout;

    /** Records that an assertion has followed {@code eventually()}, so that the wait is not reported as unused. */
    private Runnable onUse = () -> {};

    private ConnectorAssert(ConnectorHandle connector, Duration timeout) {
        super(connector, ConnectorAssert.class);
        this.timeout = Deadline.capped(timeout);
    }

    public static ConnectorAssert assertThat(ConnectorHandle connector) {
        return new ConnectorAssert(connector, Duration.ZERO);
    }

    /** Makes each of the following assertions wait until it holds, for at most 90 seconds each. */
    @Override
    public ConnectorAssert eventually() {
        return eventually(Polling.TIMEOUT);
    }

    /** Makes each of the following assertions wait until it holds, for at most this time each. */
    @Override
    public ConnectorAssert eventually(Duration most) {
        isNotNull();
        ConnectorAssert waiting = new ConnectorAssert(actual, most);
        waiting.info.description(info.description());
        onUse.run();
        waiting.onUse = UnusedWaits.note(actual.workers().cluster(), "eventually()", ConnectorAssert.class);
        return waiting;
    }

    @Override
    protected ConnectorAssert verify(Runnable assertion) {
        onUse.run();
        if (timeout.isZero() || !actual.workers().until(timeout, () -> passes(assertion), passed -> passed)) {
            assertion.run();
        }
        return this;
    }

    private static boolean passes(Runnable assertion) {
        try {
            assertion.run();
            return true;
        } catch (AssertionError | RuntimeException e) {
            if (e instanceof RuntimeException thrown && endsTheWait(thrown)) {
                throw thrown;
            }
            // If the wait times out, the assertion runs once more and throws its error then.
            return false;
        }
    }

    /** Passes if the connector and all its tasks run. Fails if it has no task, or one on a killed worker. */
    public ConnectorAssert isRunning() {
        return checkState(
                "to run with all its tasks",
                state -> state.isAll(State.RUNNING) && !state.tasks().isEmpty());
    }

    /** Passes if exactly this many tasks run. With one running and one failed task, 1 passes and 2 fails. */
    public ConnectorAssert hasRunningTasks(int count) {
        return checkState(
                "to have " + count + " running tasks",
                state -> state.tasks().values().stream()
                                .filter(task -> task.is(State.RUNNING))
                                .count()
                        == count);
    }

    /** Passes if the connector and all its tasks are paused. Fails while a task still runs. */
    public ConnectorAssert isPaused() {
        return checkState("to be paused", state -> state.isAll(State.PAUSED));
    }

    /** Passes if the connector is stopped and has no tasks. Fails if it is only paused. */
    public ConnectorAssert isStopped() {
        return checkState("to be stopped", ConnectorState::isStopped);
    }

    /** Passes if the connector or a task has failed with this text in its stack trace. Fails for a tolerated error. */
    public ConnectorAssert hasFailedWith(String text) {
        return checkState(
                "to have failed with [" + text + "]",
                state -> state.errors().stream().anyMatch(trace -> trace.contains(text)));
    }

    /** Passes if neither the connector nor a task has the state {@code FAILED} now. */
    public ConnectorAssert hasNoErrors() {
        return checkState("to have no errors", state -> state.errors().isEmpty());
    }

    /** Verifies a committed offset of a sink connector. After the records 0 to 2, offset 3 passes and 2 fails. */
    public ConnectorAssert hasOffset(String topic, int partition, long offset) {
        return hasOffset(ConnectorOffset.ofSink(topic, partition, offset));
    }

    /** Passes if this offset is committed. Fails if a field of it is missing or differs. */
    public ConnectorAssert hasOffset(ConnectorOffset offset) {
        return check("to have the offset " + offset, ConnectorHandle::offsets, offsets -> offsets.contains(offset));
    }

    /** Passes before the first commit and after a reset of the offsets. Fails if any offset is committed. */
    public ConnectorAssert hasNoOffsets() {
        return check("to have no offsets", ConnectorHandle::offsets, List::isEmpty);
    }

    private ConnectorAssert checkState(String expected, Predicate<ConnectorState> condition) {
        return check(expected, ConnectorHandle::snapshot, condition);
    }

    private <T> ConnectorAssert check(String expected, Function<ConnectorHandle, T> read, Predicate<T> condition) {
        isNotNull();
        onUse.run();
        Optional<String> mismatch = actual.workers().until(timeout, () -> mismatch(read, condition), Optional::isEmpty);
        if (mismatch.isPresent()) {
            throw failure(
                    "%nExpecting %s %s%s, but found:%n  %s%n%n%s",
                    actual,
                    expected,
                    timeout.isZero() ? "" : " within " + timeout.toMillis() + " ms",
                    mismatch.get(),
                    actual.describeWorkers());
        }
        return this;
    }

    private <T> Optional<String> mismatch(Function<ConnectorHandle, T> read, Predicate<T> condition) {
        try {
            T value = read.apply(actual);
            return condition.test(value) ? Optional.empty() : Optional.of(value.toString());
        } catch (ConnectRequestException | IllegalStateException e) {
            return Optional.of(
                    String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        }
    }
}
