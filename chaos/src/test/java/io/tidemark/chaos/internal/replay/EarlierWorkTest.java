package io.tidemark.chaos.internal.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.replay.comparison.Guarantees;
import io.tidemark.chaos.internal.replay.comparison.Outcome;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EarlierWorkTest {
    private final EarlierWork earlier = new EarlierWork();

    @Test
    void oneReplayInWhichARelayIsQuickerThanTheInputShowsThatItsTopicNeedsNoInput() {
        earlier.onInput(commands());
        assertThat(earlier.onlyPlacesOf(commands("ship"))).isEmpty();

        earlier.onInput(commands("ship"));
        earlier.onInput(commands());
        assertThat(earlier.onlyPlacesOf(commands("ship"))).containsExactly(new Target(Target.Kind.TOPIC, "commands"));
    }

    @Test
    void aTopicToWhichTheInputAddsARecordIsNotOnlyOfEarlierWork() {
        earlier.onInput(commands("ship"));

        assertThat(earlier.onlyPlacesOf(commands("ship", "bill"))).isEmpty();
    }

    @Test
    void aTopicOfEarlierWorkThatAFaultRepeatsByChanceIsAtLeastOnce() {
        Target topic = new Target(Target.Kind.TOPIC, "commands");
        Outcome usual = commands("ship");
        ReplayHistory.Disturbed killAtTheDatabase = new ReplayHistory.Disturbed(
                new ReplayHistory.Fault("a kill", "KILL", "db", false, false, false),
                commands("ship", "ship"),
                ReplayHistory.Ending.FINISHED,
                Optional.empty());
        Guarantees guarantees =
                Guarantees.of(new ReplayHistory(usual, List.of(usual, usual), List.of(killAtTheDatabase)), Set.of());
        assertThat(guarantees.of(topic)).isEqualTo(Guarantee.NOT_SEEN);

        guarantees.excuseUnreached(topic);

        assertThat(guarantees.of(topic)).isEqualTo(Guarantee.AT_LEAST_ONCE);
    }

    private static Outcome commands(String... values) {
        List<Effect> effects = Stream.of(values)
                .map(value -> new Effect("", Map.of("value", List.of(value)), ""))
                .toList();
        return Outcome.of(
                effects.isEmpty() ? List.of() : List.of(new Place("commands", "", Place.Kind.TOPIC, effects, Set.of())),
                List.of());
    }
}
