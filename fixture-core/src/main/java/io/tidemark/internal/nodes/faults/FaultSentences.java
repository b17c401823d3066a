package io.tidemark.internal.nodes.faults;

import io.tidemark.internal.support.waiting.Deadline;
import java.time.Duration;
import java.util.Collection;
import java.util.stream.Collectors;

/**
 * Builds the sentences about a lasting fault from its effect, which is a clause such as "cuts node 1 off".
 *
 * <pre>{@code
 * String sentence = FaultSentences.beginning("cuts node 1 off");
 * }</pre>
 */
public final class FaultSentences {
    private FaultSentences() {}

    public static String beginning(String effect) {
        return "From then on, a fault " + effect + ".";
    }

    public static String standing(String effect, long triggerCount) {
        return "A fault still " + effect + ". " + triggers(triggerCount);
    }

    public static String end(String effect, long triggerCount) {
        return "The fault no longer " + effect + ". " + triggers(triggerCount);
    }

    private static String triggers(long count) {
        return count == 0 ? "It was never triggered." : "It was triggered " + times(count) + ".";
    }

    public static String times(long count) {
        return count == 1 ? "once" : count + " times";
    }

    /** Returns for example "node 1" or "nodes 1, 2". */
    public static String numbered(String noun, Collection<Integer> ids) {
        return noun
                + (ids.size() == 1 ? " " : "s ")
                + ids.stream().sorted().map(String::valueOf).collect(Collectors.joining(", "));
    }

    /** Returns for example "250 ms" or "30 s". */
    public static String of(Duration time) {
        return time.getNano() == 0
                ? time.getSeconds() + " s"
                : Deadline.capped(time).toMillis() + " ms";
    }
}
