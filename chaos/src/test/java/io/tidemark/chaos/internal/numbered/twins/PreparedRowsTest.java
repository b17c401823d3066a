package io.tidemark.chaos.internal.numbered.twins;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.internal.content.fields.Times;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PreparedRowsTest extends Scripted {
    private static final long FIRST = 126_000;
    private static final long TWIN = 189_000;

    private final PreparedRows prepared = new PreparedRows();

    private void write(long number, String state) {
        put("purchase", "" + number, "{\"id\": " + number + ", \"state\": \"" + state + "\"}");
    }

    private void prepare(long number, boolean isTableRead) {
        write(number, "OPEN");
        prepared.onPrepared(
                Map.of(number, Map.of()), isTableRead ? snapshot().places().values() : List.of(), new Times(nowMs, 0));
    }

    private List<String> effects() {
        return prepared.effectsIn(snapshot().places()).get("purchase").effects().stream()
                .map(Effect::where)
                .toList();
    }

    @Test
    void rowIsAnEffectOnlyWhenItIsChangedOrDeleted() {
        prepare(FIRST, true);
        assertThat(effects()).isEmpty();

        write(FIRST, "PAID");
        prepare(TWIN, true);
        assertThat(effects()).containsExactly("126000");

        contents.get("purchase").remove("" + TWIN);
        assertThat(effects()).containsExactly("126000", "the deletion of 189000");
    }

    @Test
    void rowsFromBeforeTheFirstReadingAreKnownByTheirTwins() {
        prepare(FIRST, false);
        prepare(TWIN, false);
        write(TWIN, "FAILED");

        prepare(252_000, true);

        assertThat(effects()).containsExactly("189000");
    }
}
