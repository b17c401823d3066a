package io.tidemark.chaos.internal.numbered.twins;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.effects.Effect;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

/** The first input of a round closes the window of the round before it. */
class WindowsTest extends Scripted {
    private final List<Long> window = new ArrayList<>();

    private boolean allowsRepeats;
    private final List<Map<String, List<String>>> results = new ArrayList<>();

    /** Each result has the same key, and a time that is computed from its index. */
    private void learnRepeatableResults(LongUnaryOperator timeMs) {
        allowsRepeats = true;
        learnWindows(() -> {
            results.add(Map.of(
                    "v",
                    List.of("" + window.size()),
                    "of",
                    List.of("shop@" + (1_700_000_000_000L + timeMs.applyAsLong(results.size()))),
                    "invoice",
                    List.of("i" + results.size())));
            sendLastResult(Map.of());
        });
    }

    private void sendLastResult(Map<String, List<String>> changes) {
        Map<String, List<String>> fields = new LinkedHashMap<>(results.get(results.size() - 1));
        fields.putAll(changes);
        var records = contents.computeIfAbsent("topic", name -> new LinkedHashMap<>());
        records.put("" + records.size(), new Effect("shop", fields, "offset " + records.size()));
    }

    private void learnWindows(Runnable onClose) {
        allowances = new Allowances(Set.of(), Set.of(), allowsRepeats, true);
        application = n -> {
            if (Rounds.positionOf(n) == 0 && !window.isEmpty()) {
                onClose.run();
                window.clear();
            }
            window.add(n);
        };
        round(-1, -1);
        learn(application);
        assertThat(trial(-1, -1)).isEmpty();
    }

    @Test
    void countsUnderOneKeyAddUp() {
        learnWindows(() -> contents.computeIfAbsent("topic", name -> new LinkedHashMap<>())
                .put("" + window.get(0), new Effect("shop", Map.of("v", List.of("" + window.size())), "")));

        round(3, -1);

        assertThat(trial(-1, -1)).containsExactly("topic.v rose by 25 instead of 24");
    }

    @Test
    void inputThatAResultNamesIsDueWithTheNextRound() {
        learnWindows(() -> append("topic", window.toString()));

        round(-1, 3);
        assertThat(findings()).isEmpty();
        round(-1, -1);

        assertThat(findings()).singleElement().asString().endsWith("left no record in topic");
    }

    @Test
    void equalRepeatOfAWindowPassesAndHidesNoLoss() {
        learnRepeatableResults(index -> index * 10_000);

        sendLastResult(Map.of());
        assertThat(trial(-1, -1)).isEmpty();
        assertThat(differences()).isEmpty();
        round(-1, 3);
        sendLastResult(Map.of());

        assertThat(trial(-1, -1)).containsExactly("topic.v rose by 23 instead of 24");
    }

    @Test
    void repeatOfAWindowKeepsItsId() {
        learnRepeatableResults(index -> index * 10_000);

        sendLastResult(Map.of("invoice", List.of("other")));

        assertThat(trial(-1, -1)).containsExactly("topic got the result of a window again, with another invoice");
    }

    @Test
    void timeWithUnequalStepsNamesNoWindow() {
        learnRepeatableResults(index -> index * index * 1_000);

        assertThat(differences()).containsExactly("the content of the windows in topic");
    }

    @Test
    void resultThatIsOnlyCountedIsAQuestion() {
        learnWindows(() -> append("topic", "busy"));

        assertThat(differences()).containsExactly("the content of the windows in topic");
    }
}
