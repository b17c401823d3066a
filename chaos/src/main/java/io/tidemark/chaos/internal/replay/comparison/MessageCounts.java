package io.tidemark.chaos.internal.replay.comparison;

import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.chaos.internal.engine.result.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Compares how often the application has sent what leaves nothing to read, such as {@code PUBLISH}. Too few prove a loss. More prove
 * nothing, because a request that has failed or was rolled back counts too.
 */
public final class MessageCounts {
    /** Has only the kinds whose number is equal in all replays without a fault. */
    private final Map<Target, Long> usual;

    /** If the application retries without a fault, all messages but one may be those of further attempts. */
    private final long mostDue;

    public MessageCounts(List<Outcome> replays, Set<String> ignored) {
        mostDue = Attempts.areIn(replays) ? 1 : Long.MAX_VALUE;
        usual = new TreeMap<>(replays.getFirst().messages());
        replays.forEach(run -> usual.entrySet().retainAll(run.messages().entrySet()));
        usual.keySet().removeIf(target -> ignored.contains(target.name()));
    }

    /** @param ofOtherInput an undisturbed run of the input records that this one has not set aside */
    public List<Difference> differences(Outcome run, Optional<Outcome> ofOtherInput) {
        List<Difference> losses = new ArrayList<>();
        usual.forEach((target, count) -> {
            long due = Math.min(
                    count, ofOtherInput.map(other -> countIn(other, target)).orElse(count));
            if (countIn(run, target) < Math.min(due, mostDue)) {
                losses.add(new Difference(
                        target,
                        Guarantee.LOST,
                        Difference.Form.MISSING,
                        "the number of its messages is " + countIn(run, target) + " instead of " + due
                                + UnseenCauses.orIgnore(target.name())));
            }
        });
        return losses;
    }

    private static long countIn(Outcome run, Target target) {
        return run.messages().getOrDefault(target, 0L);
    }

    /** Returns why a kind of message gets no guarantee. */
    public String doubtAbout(Target target) {
        return "it leaves nothing in the store, so "
                + (usual.getOrDefault(target, 0L) > 0
                        ? "a replay finds only that too few are sent"
                        : "it is not compared")
                + ". For a guarantee, write to a table, a stream or a topic" + UnseenCauses.orIgnore(target.name());
    }
}
