package io.tidemark.connect;

import io.tidemark.connect.ConnectorState.State;
import io.tidemark.connect.ConnectorState.Status;
import io.tidemark.internal.content.logged.RootCause;
import io.tidemark.internal.explain.causes.Cause.Weight;
import io.tidemark.internal.explain.causes.ServiceErrors.Report;
import java.util.List;
import java.util.stream.Stream;

/** Tells the findings of a failed test why a connector does not work. */
final class ConnectorErrors {
    private static final int LONGEST_QUOTE = 400;
    private static final String CAUSED_BY = "Caused by: ";

    private ConnectorErrors() {}

    static List<Report> of(Workers workers) {
        return workers.states().flatMap(state -> of(state, workers)).toList();
    }

    private static Stream<Report> of(ConnectorState state, Workers workers) {
        String connector = "connector [" + state.name() + "]";
        if (!state.errors().isEmpty()) {
            return Stream.of(new Report(
                    Weight.HARM,
                    (state.connector().state() == State.FAILED ? "The " : "A task of ") + connector + " has failed: "
                            + quote(state.errors().getFirst())));
        }
        Status status = state.connector();
        if (status.state() == State.PAUSED || status.state() == State.STOPPED) {
            return Stream.of(new Report(Weight.UNUSUAL, "The " + connector + " is " + status.state() + ". Resume it"));
        }
        // A task that waits for its source, or tolerates errors, keeps running and only logs.
        return workers.lastLines()
                .filter(line ->
                        line.startsWith("[task-thread-" + state.name() + "-") && !line.contains(" NetworkClient - "))
                .filter(line -> line.contains("] WARN ") || line.contains("] ERROR "))
                .limit(1)
                .map(line -> new Report(
                        Weight.UNUSUAL,
                        "A task of " + connector + " runs, but has logged: "
                                + RootCause.shortened(line.substring(line.indexOf("] ") + 2), LONGEST_QUOTE)));
    }

    /** Returns the root cause in a stack trace, and the first cause, which says what the task was doing. */
    private static String quote(String trace) {
        List<String> causes = trace.lines()
                .filter(line -> line.startsWith(CAUSED_BY))
                .map(line -> RootCause.shortened(line.substring(CAUSED_BY.length()), LONGEST_QUOTE))
                .toList();
        if (causes.isEmpty()) {
            return RootCause.shortened(trace.lines().findFirst().orElse("it has reported no exception"), LONGEST_QUOTE);
        }
        return causes.getLast() + (causes.size() == 1 ? "" : ". It was reported as " + causes.getFirst());
    }
}
