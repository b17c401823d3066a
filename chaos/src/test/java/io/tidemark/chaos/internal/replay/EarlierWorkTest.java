package io.tidemark.chaos.internal.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.replay.comparison.Outcome;
import java.util.List;
import java.util.Map;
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

    private static Outcome commands(String... values) {
        List<Effect> effects = Stream.of(values)
                .map(value -> new Effect("", Map.of("value", List.of(value)), ""))
                .toList();
        return Outcome.of(
                effects.isEmpty() ? List.of() : List.of(new Place("commands", "", Place.Kind.TOPIC, effects, Set.of())),
                List.of());
    }
}
