package io.tidemark.chaos.generated;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.Conclusion;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Counts the results of many designs, so that properties cannot hold because nothing has happened. Thread-safe. */
final class Tally {
    private static final int MANY_FORMS = 20;

    private final Map<Count, Integer> counts = new EnumMap<>(Count.class);
    private final Map<String, Integer> databases = new TreeMap<>();

    /** What is counted. All but the last three count the first verdict on a form, or the second if a wrong form did no harm in it. */
    enum Count {
        CORRECT_FORMS,
        CORRECT_AND_PASSED,
        CORRECT_AND_ASKED,
        CORRECT_AND_BROKEN,
        WRONG_FORMS,
        HARMED,
        HARMED_AND_BROKEN,
        HARMED_AND_ASKED,
        VARIANTS,
        VERDICTS,
        TRIGGERED_FAULTS
    }

    void add(Count count) {
        add(count, 1);
    }

    synchronized void add(Count count, int more) {
        counts.merge(count, more, Integer::sum);
    }

    synchronized void addDatabase(String product) {
        databases.merge(product, 1, Integer::sum);
    }

    void addCorrectForm(Judgement judgement) {
        add(Count.CORRECT_FORMS);
        add(
                judgement.passes()
                        ? Count.CORRECT_AND_PASSED
                        : judgement.conclusion() == Conclusion.BROKEN
                                ? Count.CORRECT_AND_BROKEN
                                : Count.CORRECT_AND_ASKED);
    }

    void addWrongForm(Judgement judgement) {
        add(Count.WRONG_FORMS);
        if (judgement.isHarmed()) {
            add(Count.HARMED);
            if (judgement.conclusion() == Conclusion.BROKEN) {
                add(Count.HARMED_AND_BROKEN);
            } else if (!judgement.lines().isEmpty()) {
                add(Count.HARMED_AND_ASKED);
            }
        }
    }

    /** Fails if faults rarely do harm, or if questions replace answers. */
    void assertShares(Call call) {
        assertShare(Count.HARMED, Count.WRONG_FORMS, 0.9);
        assertShare(Count.HARMED_AND_BROKEN, Count.HARMED, call.leastShareOfFindings());
        assertShare(Count.CORRECT_AND_PASSED, Count.CORRECT_FORMS, 0.35);
    }

    /** Fails if the models have shown nothing. Of a few seeds, none need pass at once or do harm. */
    synchronized void assertNotEmpty() {
        List<Count> needed = new ArrayList<>(List.of(Count.CORRECT_FORMS, Count.WRONG_FORMS, Count.TRIGGERED_FAULTS));
        if (counts.getOrDefault(Count.WRONG_FORMS, 0) >= MANY_FORMS) {
            needed.addAll(List.of(Count.CORRECT_AND_PASSED, Count.HARMED_AND_BROKEN));
        }
        needed.forEach(count -> assertThat(counts.getOrDefault(count, 0))
                .as("%s, in %s", count, this)
                .isPositive());
    }

    /** Fresh seeds must not fail by chance, so a share may be four standard deviations lower. */
    private synchronized void assertShare(Count part, Count whole, double least) {
        int all = counts.getOrDefault(whole, 0);
        assertThat((double) counts.getOrDefault(part, 0))
                .as("%s of %s, in %s", part, whole, this)
                .isGreaterThanOrEqualTo(least * all - 4 * Math.sqrt(all * least * (1 - least)));
    }

    @Override
    public synchronized String toString() {
        return counts.toString().toLowerCase(Locale.ROOT).replace('_', ' ')
                + (databases.isEmpty() ? "" : " on " + databases);
    }
}
