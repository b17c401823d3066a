package io.tidemark.chaos.internal.replay;

import static java.util.Map.entry;

import io.tidemark.chaos.internal.engine.injection.StepFault;
import io.tidemark.chaos.internal.engine.injection.Trial;
import io.tidemark.chaos.internal.engine.traffic.StepNames;
import io.tidemark.requests.FaultKind;
import java.util.Map;

/** Sorts the faults of a replay into their kinds, and has the words with which a report names them. */
final class FaultWords {
    static final String BETWEEN_RECORDS = "a kill between two records";
    private static final String FAILED_DEAD_LETTER = "a failed dead letter after errors of";

    /** What follows "if" in a sentence, by the full name of each fault. */
    private static final Map<String, String> CLAUSES = Map.ofEntries(
            entry("a kill after", "the application crashes after its <step>"),
            entry("a kill before", "the application crashes before its <step>"),
            entry("a kill during a slow", "the application crashes while its <step> is under way"),
            entry(
                    "a kill at a periodic commit during a slow",
                    "the application commits by timer and crashes while its <step> is under way"),
            entry(BETWEEN_RECORDS, "the application crashes between two records"),
            entry("one slow", "one <step> is slow, with a crash if a commit overtakes it"),
            entry("an error of", "the <step> gets an error"),
            entry("a lost answer to", "the answer to the <step> does not arrive"),
            entry("a failed", "the <step> fails"),
            entry("an aborted transaction at", "the transaction is aborted at the <step>"),
            entry("a transaction timeout before", "the transaction times out before the <step>"),
            entry("a retriable error of", "the <step> gets a retriable error"),
            entry("a broken connection at", "the connection breaks at the <step>"),
            entry("a leader change before", "partitions get other leaders before the <step>"),
            entry("a leader crash after", "the leader of a partition crashes after the <step>"),
            entry("an outage at", "an outage begins at the <step>"),
            entry("repeated errors of", "the <step> fails many times in a row"),
            entry(FAILED_DEAD_LETTER, "the <step> keeps failing, and the send of the dead letter fails too"),
            entry("an orderly stop during", "the application is shut down during its <step>"),
            entry("a new member during", "a member joins the group during the <step>"),
            entry("a new member after", "a member joins the group after the <step>"),
            entry("a zombie before", "the application stalls before its <step>, and loses its partitions"));

    private FaultWords() {}

    /** A slow write counts as a crash, because only it shows that a commit overtakes the work on another record. */
    static FaultKind kindOf(Trial trial) {
        StepFault fault = trial.fault();
        return switch (fault.kind()) {
            case KILL -> FaultKind.CRASH;
            case SLOW_REQUEST -> trial.step().isOutput() ? FaultKind.CRASH : FaultKind.ERROR;
            case SERVICE_OUTAGE -> FaultKind.OUTAGE;
            case ORDERLY_STOP, NEW_MEMBER, REBALANCE, MOVE_COORDINATOR -> FaultKind.REBALANCE;
            default -> fault.words().equals(FAILED_DEAD_LETTER) ? FaultKind.OUTAGE : FaultKind.ERROR;
        };
    }

    private static String fullWords(Trial trial) {
        return trial.name().equals(BETWEEN_RECORDS)
                ? BETWEEN_RECORDS
                : trial.fault().words();
    }

    /** Returns the name of a fault in the row of its step, such as {@code crash after} or {@code lost answer}. */
    static String labelOf(Trial trial) {
        return wordsOf(trial).replaceFirst("^one ", "").replaceFirst(" (of|to|at|a slow)$", "");
    }

    private static String wordsOf(Trial trial) {
        return fullWords(trial).replaceFirst("^an? ", "").replaceFirst("^kill", "crash");
    }

    /** Returns for example {@code crash after COMMIT}. */
    static String shortNameOf(Trial trial, StepNames steps) {
        return wordsOf(trial) + (trial.name().equals(BETWEEN_RECORDS) ? "" : " " + steps.of(trial.step()));
    }

    /** Returns for example {@code the application crashes after its COMMIT}. */
    static String clauseOf(Trial trial, StepNames steps) {
        return CLAUSES.getOrDefault(fullWords(trial), "there is " + fullWords(trial) + " <step>")
                .replace("<step>", steps.of(trial.step()));
    }
}
