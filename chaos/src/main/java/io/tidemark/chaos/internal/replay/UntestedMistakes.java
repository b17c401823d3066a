package io.tidemark.chaos.internal.replay;

import io.tidemark.chaos.internal.replay.OriginalRecords.Sent;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** Names the mistakes that a burst is too small to show. */
public final class UntestedMistakes {
    private UntestedMistakes() {}

    static List<String> of(List<Sent> input) {
        List<String> mistakes = new ArrayList<>();
        if (distinct(input, Sent::partition) == input.size()) {
            mistakes.add("a commit past an unfinished record (two records in one partition)");
        }
        if (distinct(
                        input,
                        sent -> Objects.toString(
                                sent.record().keyText(), "#" + sent.record().offset()))
                == input.size()) {
            mistakes.add("a wrong order (two records with one key)");
        }
        if (distinct(input, Sent::partition) == 1) {
            mistakes.add("a mix-up of partitions (records in two)");
        }
        mistakes.add("whatever needs a backlog or a full batch");
        return mistakes;
    }

    private static long distinct(List<Sent> input, Function<Sent, Object> part) {
        return input.stream().map(part).distinct().count();
    }
}
