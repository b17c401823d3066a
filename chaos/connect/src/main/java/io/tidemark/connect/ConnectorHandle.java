package io.tidemark.connect;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.connect.ConnectorState.State;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.content.secrets.Secrets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Controls one connector. Thread-safe.
 *
 * <pre>{@code
 * connect.connector("ledger").stop().alterOffsets(ConnectorOffset.ofSink("orders", 0, 2)).resume();
 * }</pre>
 *
 * <p>Requests are repeated while the workers rebalance. Methods throw {@link ConnectRequestException} if Kafka Connect
 * refuses, {@link ClusterException} if a change has no effect in 90 seconds, and {@link IllegalStateException} if all
 * workers have a fault.
 */
@ApiStatus.Stable
public final class ConnectorHandle {
    private final Workers workers;
    private final String name;
    private final String path;

    ConnectorHandle(Workers workers, String name) {
        if (name.isEmpty() || !name.equals(name.trim())) {
            throw new IllegalArgumentException(
                    "[" + name + "] is no name of a connector; expected text without spaces around it");
        }
        this.workers = workers;
        this.name = name;
        this.path = Rest.pathOf(name);
    }

    public String name() {
        return name;
    }

    /** Returns the status of the connector and its tasks. */
    public ConnectorState snapshot() {
        return ConnectorState.of(workers.call("GET", path + "/status", ""), workers::numberOf);
    }

    /**
     * Replaces the whole config. On return it is stored; tasks are restarted with it soon after. A recording lacks the
     * secrets of a connector, so call this with the whole config after you have opened one.
     */
    public ConnectorHandle configure(Map<String, String> config) {
        workers.put(name, config);
        return await("have a status", state -> true);
    }

    /** Pauses the connector. On return it and all its tasks are paused, unless they have failed. */
    public ConnectorHandle pause() {
        return change("/pause", State.PAUSED);
    }

    /** Resumes a paused or stopped connector. On return it runs or has failed. After a stop, its tasks start later. */
    public ConnectorHandle resume() {
        return change("/resume", State.RUNNING);
    }

    private ConnectorHandle change(String action, State target) {
        workers.call("PUT", path + action, "");
        return await(
                "be " + target, state -> state.all().allMatch(status -> status.is(target) || status.is(State.FAILED)));
    }

    /** Stops the connector and keeps its config (KIP-875). On return it has no tasks, and its offsets can be changed. */
    public ConnectorHandle stop() {
        workers.call("PUT", path + "/stop", "");
        return await("be STOPPED", ConnectorState::isStopped);
    }

    /** Restarts the connector, and then each task as {@link #restartTask} does. */
    public ConnectorHandle restart() {
        Set<Integer> tasks = snapshot().tasks().keySet();
        workers.call("POST", path + "/restart", "");
        tasks.forEach(this::restartTask);
        return this;
    }

    /** Restarts a task, also a failed one. On return the old task has ended; the status follows soon after. */
    public ConnectorHandle restartTask(int task) {
        workers.call("POST", path + "/tasks/" + task + "/restart", "");
        return this;
    }

    /** Deletes the connector. Its offsets stay, for the next connector with this name. */
    public void delete() {
        workers.delete(name);
        if (!workers.until(Polling.TIMEOUT, () -> !workers.connectors().contains(name), isGone -> isGone)) {
            throw timeout("be deleted");
        }
    }

    /** Returns the committed offsets, one for each partition. */
    public List<ConnectorOffset> offsets() {
        return workers.call("GET", path + "/offsets", "").path("offsets").elements().stream()
                .map(entry ->
                        new ConnectorOffset(Rest.toMap(entry.path("partition")), Rest.toMap(entry.path("offset"))))
                .toList();
    }

    /** Sets offsets of a stopped connector. Waits until the old tasks of a sink connector have left their group. */
    public ConnectorHandle alterOffsets(ConnectorOffset... offsets) {
        workers.call("PATCH", path + "/offsets", Rest.bodyOf(offsets));
        return this;
    }

    /** Deletes all offsets of a stopped connector, and waits as {@link #alterOffsets} does. */
    public ConnectorHandle resetOffsets() {
        workers.call("DELETE", path + "/offsets", "");
        return this;
    }

    /** @param expected what the connector should do, for the error message "Expected ... to ... within ..." */
    ConnectorHandle await(String expected, Predicate<ConnectorState> condition) {
        if (!workers.until(Polling.TIMEOUT, () -> holds(condition), holds -> holds)) {
            throw timeout(expected);
        }
        return this;
    }

    Workers workers() {
        return workers;
    }

    private boolean holds(Predicate<ConnectorState> condition) {
        RestResponse status = workers.send("GET", path + "/status", "");
        return status.isSuccess() && condition.test(ConnectorState.of(status.json(), workers::numberOf));
    }

    private ClusterException timeout(String expected) {
        return new ClusterException("Expected " + this + " to " + expected + " within " + Polling.TIMEOUT.toSeconds()
                + " s, but:\n" + Secrets.UNKNOWN.hide(describeWorkers()));
    }

    String describeWorkers() {
        return workers.describe();
    }

    @Override
    public String toString() {
        return "connector " + name;
    }
}
