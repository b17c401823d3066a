package io.tidemark.chaos.schedule;

import io.tidemark.Cluster;
import io.tidemark.broker.text.UserText;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.Chaos;
import io.tidemark.chaos.schedule.Schedule.Step;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One fault as a line of text: an entry of a schedule without its time, a rule for requests as {@link RuleText} reads
 * it, or a {@link TransactionText}. Immutable.
 *
 * <pre>{@code
 * FaultText.parse("maybe loseAnswer PRODUCE 1 client=shop").inject(cluster, chaos);
 * }</pre>
 *
 * @param isMaybe true if the fault need not be triggered
 * @param words the action and its arguments
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public record FaultText(boolean isMaybe, List<String> words) {
    private static final String MAYBE = "maybe";

    public FaultText {
        words = List.copyOf(words);
    }

    /**
     * Splits a text into words. Empty lines and lines that begin with # are ignored, as in a schedule.
     *
     * @throws IllegalArgumentException unless exactly one line is left
     */
    public static FaultText parse(String text) {
        List<String> lines = text.lines()
                .map(UserText::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
        if (lines.size() != 1) {
            throw new IllegalArgumentException(
                    "The text has " + lines.size() + " lines; expected one fault, for example [stallReplication 2]");
        }
        List<String> words = List.of(lines.getFirst().split("\\h+"));
        boolean isMaybe = words.size() > 1 && words.getFirst().equals(MAYBE);
        return new FaultText(isMaybe, words.subList(isMaybe ? 1 : 0, words.size()));
    }

    /**
     * Injects the fault. Unlike an entry of a schedule, an optional fault that is impossible throws too.
     *
     * @throws IllegalArgumentException if the words are no fault of this cluster; nothing has changed then
     * @throws IllegalStateException if the cluster is in the wrong state for it
     */
    public void inject(Cluster cluster, Chaos chaos) {
        if (RuleText.beginsWith(words.getFirst())) {
            RuleText.declare(chaos, words);
        } else if (isTransaction()) {
            TransactionText.open(cluster, chaos, words);
        } else {
            Step step = step();
            Player.requirePlayable(new Schedule(List.of(step)), cluster, Map.of());
            Player.play(step, cluster, chaos, 0);
        }
        if (isMaybe && !chaos.declared().isEmpty()) {
            chaos.maybe();
        }
    }

    public boolean isTransaction() {
        return TransactionText.beginsWith(words.getFirst());
    }

    private Step step() {
        FaultType type;
        try {
            type = FaultType.ofText(words.getFirst());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    e.getMessage() + ", " + TransactionText.OPEN + ", " + TransactionText.ORPHAN
                            + "; or a rule such as [requests on=PRODUCE once loseAnswer]. Give no time before it",
                    e);
        }
        if (type == FaultType.HEAL || type == FaultType.HEAL_LINKS) {
            throw new IllegalArgumentException("[" + type.text() + "] is no fault; heal the faults that were injected");
        }
        Step step = new Step(0, "", false, type, words.subList(1, words.size()));
        if (Set.copyOf(step.nodes()).size() < step.nodes().size()) {
            throw new IllegalArgumentException("[" + this + "] names a node twice; it needs two different nodes");
        }
        return step;
    }

    @Override
    public String toString() {
        return (isMaybe ? MAYBE + " " : "") + String.join(" ", words);
    }
}
