package io.tidemark.chaos.internal.replay.report;

import io.tidemark.chaos.internal.engine.result.Moment;
import io.tidemark.requests.FaultKind;
import java.util.List;

/**
 * One fault at one step, as a report shows it.
 *
 * @param names what the fault is called
 * @param failsService true if it makes a request to a database or another service fail
 * @param code the line of the application whose thread has sent the request of the fault; empty if that is not known
 * @param timeline what has happened to the first record of the input
 */
public record TriedFault(Names names, FaultKind kind, boolean failsService, String code, List<Moment> timeline) {
    /**
     * The names of a fault.
     *
     * @param full the name in a finding, such as {@code a kill after PRODUCE to bills}
     * @param brief for example {@code crash after send to bills}
     * @param words its name beside its step
     * @param step the short name of the step
     * @param clause for example {@code the application crashes after its send to bills}
     */
    public record Names(String full, String brief, String words, String step, String clause) {}
}
