package io.tidemark.chaos.judge.effects;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The first input of a round closes the window of the round before it. */
class WindowsTest extends Scripted {
    private final List<Long> window = new ArrayList<>();

    private void learnWindows(Runnable onClose) {
        strictly();
        allowances = new Allowances(Set.of(), Set.of(), false, true);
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
    void resultThatIsOnlyCountedIsAQuestion() {
        learnWindows(() -> append("topic", "busy"));

        assertThat(differences()).containsExactly("the content of the windows in topic");
    }
}
