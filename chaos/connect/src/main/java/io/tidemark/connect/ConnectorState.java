package io.tidemark.connect;

import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.types.ApiStatus;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * A snapshot of the status that Kafka Connect reports for a connector and its tasks.
 *
 * <pre>{@code
 * int worker = connect.connector("ledger").snapshot().tasks().get(0).worker();
 * }</pre>
 *
 * @param connector the status of the connector itself, which can run while its tasks have failed
 * @param tasks the status of each task, by its number
 */
@ApiStatus.Stable
public record ConnectorState(String name, Status connector, SortedMap<Integer, Status> tasks) {
    /** The states of connectors and tasks. Only a connector can be {@code STOPPED} (KIP-875). */
    public enum State {
        UNASSIGNED,
        RUNNING,
        PAUSED,
        STOPPED,
        RESTARTING,
        FAILED,
        DESTROYED
    }

    /**
     * The status of a connector or task.
     *
     * @param worker the number of the worker that has reported it; -1 if that process has ended since
     * @param trace the stack trace of the failure; empty if there is none
     */
    public record Status(State state, int worker, String trace) {
        /** Returns true if a worker that still runs reports this state. The status of a killed one is outdated. */
        boolean is(State expected) {
            return state == expected && worker >= 0;
        }

        @Override
        public String toString() {
            return state
                    + (worker < 0 ? " on a worker that has ended" : " on worker " + worker)
                    + (trace.isEmpty() ? "" : ": " + trace.strip());
        }
    }

    public ConnectorState {
        tasks = Collections.unmodifiableSortedMap(new TreeMap<>(tasks));
    }

    static ConnectorState of(JsonValue json, ToIntFunction<String> workerNumber) {
        SortedMap<Integer, Status> tasks = new TreeMap<>();
        json.path("tasks").elements().forEach(task -> tasks.put(task.path("id").intOr(0), status(task, workerNumber)));
        return new ConnectorState(json.path("name").text(), status(json.path("connector"), workerNumber), tasks);
    }

    private static Status status(JsonValue json, ToIntFunction<String> workerNumber) {
        return new Status(
                State.valueOf(json.path("state").text()),
                workerNumber.applyAsInt(json.path("worker_id").text()),
                json.path("trace").textOr(""));
    }

    /** Returns the stack traces of the connector and the tasks that have failed. */
    public List<String> errors() {
        return all().filter(status -> status.state() == State.FAILED)
                .map(Status::trace)
                .toList();
    }

    Stream<Status> all() {
        return Stream.concat(Stream.of(connector), tasks.values().stream());
    }

    boolean isAll(State state) {
        return all().allMatch(status -> status.is(state));
    }

    boolean isStopped() {
        return connector.state() == State.STOPPED && tasks.isEmpty();
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("connector " + name + " is " + connector);
        tasks.forEach((number, task) ->
                text.append("\n  task ").append(number).append(" is ").append(task));
        return text + (tasks.isEmpty() ? ", without tasks" : "");
    }
}
