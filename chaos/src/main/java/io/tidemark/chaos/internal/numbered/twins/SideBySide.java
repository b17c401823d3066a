package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.result.Exhibit;
import java.util.List;

/** Shows the effects of an input beside those of its twin. */
public final class SideBySide {
    private SideBySide() {}

    /** Returns an exhibit without the input record. */
    public static Exhibit of(Model model, Place place, Sample sample) {
        return model.ruleOf(place.name())
                .flatMap(Rule::inputs)
                .flatMap(rule -> rule.twinOf(sample)
                        .map(twin -> new Exhibit(
                                List.of(),
                                "like the undisturbed record " + twin.number(),
                                shown(rule, twin.effects()),
                                shown(rule, rule.byInput(place).getOrDefault(sample.number(), List.of())))))
                .orElse(Exhibit.NONE);
    }

    private static List<String> shown(PerInput rule, List<Effect> effects) {
        return effects.stream()
                .map(effect -> Exhibit.textOf(
                        effect.fields(),
                        path -> rule.contents().isSecret(path) || (effect.isSecret() && !path.equals("key"))))
                .toList();
    }
}
