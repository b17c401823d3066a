package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.numbered.described.Observation.Input;
import io.tidemark.chaos.internal.numbered.described.Observation.InputFate;
import java.util.List;
import java.util.Map;

/**
 * An input with its content.
 *
 * @param fields the values of its records by their paths; none for a call
 */
public record Sample(Input input, Map<String, List<String>> fields) {
    long number() {
        return input.number();
    }

    int position() {
        return Rounds.positionOf(number());
    }

    /** Returns true if it must have its effects. */
    boolean isDue() {
        return input.fate() == InputFate.THERE || input.fate() == InputFate.GONE;
    }
}
