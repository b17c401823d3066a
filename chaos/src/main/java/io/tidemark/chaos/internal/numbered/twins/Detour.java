package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.content.DeadLetterForms;
import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.numbered.described.DeadLetters.Letter;
import io.tidemark.internal.content.fields.Names;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What an input has left in a place in which undisturbed input leaves nothing, such as a dead letter topic.
 *
 * @param carriesInput true if it has the whole input, so that this can be sent again
 * @param isOnTheWay true if the input is not finished there: the application reads the topic, or usually deletes the row
 * @param excusesLoss true if an error may have brought the input here, so that its missing effects may be noise
 * @param isAnswer true if it is another answer to the input, such as "sold out": a mere kill gave the application no error to report
 */
record Detour(
        Place place,
        List<Effect> effects,
        boolean carriesInput,
        boolean isOnTheWay,
        boolean excusesLoss,
        boolean isAnswer) {
    /** @param answers the places that were written when the only faults had been kills */
    static Map<Long, List<Detour>> all(Model model, Snapshot now, Set<String> answers) {
        Map<Long, List<Detour>> all = new HashMap<>();
        Map<Long, Sample> samples = new HashMap<>();
        now.samples().forEach(sample -> samples.put(sample.number(), sample));
        for (Place place : now.places().values()) {
            if (model.isNew(place)
                    || (isForDeadLetters(place) && model.ruleOf(place.name()).isPresent())) {
                effectsByInput(place, model, now)
                        .forEach((number, effects) -> Optional.ofNullable(samples.get(number))
                                .filter(sample -> !isUsual(sample, place.name(), model, now))
                                .ifPresent(sample -> all.computeIfAbsent(number, first -> new ArrayList<>())
                                        .add(of(place, effects, sample, model, now, answers.contains(place.name())))));
            }
        }
        now.letters().forEach((number, letter) -> {
            Sample sample = samples.get(number);
            List<Detour> known = all.computeIfAbsent(number, first -> new ArrayList<>());
            if (sample != null
                    && !isUsual(sample, letter.topic(), model, now)
                    && known.stream().noneMatch(one -> one.place().name().equals(letter.topic()))) {
                Place topic = new Place(letter.topic(), "", Place.Kind.TOPIC, List.of(), Set.of());
                known.add(new Detour(topic, List.of(), letter.carriesInput(), false, true, false));
            }
        });
        return all;
    }

    static boolean isForDeadLetters(Place place) {
        return DeadLetterForms.hasUsualName(place.topic());
    }

    /** Returns true if undisturbed input like this one goes there too. */
    private static boolean isUsual(Sample sample, String place, Model model, Snapshot now) {
        return model.ruleOf(place)
                        .flatMap(Rule::inputs)
                        .filter(inputs -> inputs.expects(sample, now.samples()))
                        .isPresent()
                || model.baseline().samples().stream()
                        .filter(twin -> twin.position() == sample.position())
                        .map(twin -> model.baseline().last().letters().get(twin.number()))
                        .allMatch(letter -> letter != null && letter.topic().equals(place));
    }

    private static Map<Long, List<Effect>> effectsByInput(Place place, Model model, Snapshot now) {
        Ids ids = model.ids(now);
        Map<Long, List<Effect>> effects = new HashMap<>();
        place.effects()
                .forEach(effect -> ids.numbersIn(effect)
                        .forEach(number -> effects.computeIfAbsent(number, first -> new ArrayList<>())
                                .add(effect)));
        return effects;
    }

    private static Detour of(
            Place place, List<Effect> effects, Sample sample, Model model, Snapshot now, boolean isAfterKill) {
        Letter letter = now.letters().get(sample.number());
        boolean isLetter = letter != null && letter.topic().equals(place.name());
        boolean carries = place.kind() != Place.Kind.REQUESTS
                && ((letter != null && isLetter && letter.carriesInput())
                        || effects.stream().anyMatch(effect -> carries(effect, sample)));
        boolean isDead = isLetter || isForDeadLetters(place);
        return switch (place.kind()) {
            case TOPIC ->
                new Detour(
                        place,
                        effects,
                        carries,
                        place.has(Place.Trait.READ_BACK) && !isDead,
                        isDead || !isAfterKill,
                        !isDead && isAfterKill && !new Doubts(place).isSecondary() && !new Doubts(place).mayBeLog());
            case TABLE ->
                new Detour(
                        place,
                        effects,
                        carries,
                        model.baseline().writesTo(place) || place.has(Place.Trait.EXPIRING),
                        now.mayHaveErrors(),
                        false);
            case REQUESTS -> new Detour(place, effects, false, false, false, false);
        };
    }

    /** Returns true if an effect has every value of the input's records, as fields or within a text. */
    private static boolean carries(Effect effect, Sample sample) {
        List<String> texts = effect.fields().values().stream()
                .flatMap(List::stream)
                .map(text -> text.replace("\\", ""))
                .toList();
        List<String> values = sample.fields().entrySet().stream()
                .filter(field -> field.getKey().startsWith("value"))
                .flatMap(field -> field.getValue().stream())
                .map(value -> value.replace("\\", ""))
                .toList();
        return !values.isEmpty()
                && values.stream().allMatch(value -> texts.stream().anyMatch(text -> text.contains(value)));
    }

    /** Returns true if a name, of the place or of a field, suggests that it is for errors or attempts. */
    private boolean hasSign() {
        return new Doubts(place).mayBeLog()
                || Stream.concat(Stream.of(place.name()), place.with(effects).paths().stream())
                        .anyMatch(Names::isAboutFailure);
    }

    Doubt onTheWay() {
        return new Doubts(place)
                .ofPlace()
                .orElseGet(() -> new Doubt(
                        "rows that stay in " + place.name(),
                        "May a row stay in " + place.name() + " after a fault?",
                        Names.isLock(place.name()) || hasSign(),
                        true));
    }

    Doubt besideEffects() {
        return new Doubt(
                "an input that is done and also " + place.where(),
                "Is it harmless that an input has all its effects and is also " + place.where()
                        + ", for example because a replay from there" + " would change nothing?",
                hasSign(),
                !isAnswer);
    }

    /** @param mayBeOfAttempts true if there is a sign that a failed attempt leaves all of these effects */
    Doubt besidePart(Set<String> reached, boolean mayBeOfAttempts) {
        return new Doubt(
                "an input " + place.where() + " that has effects only in " + String.join(", ", reached),
                "Is it harmless that an input " + place.where() + " leaves these effects, but not the usual ones?",
                hasSign() || mayBeOfAttempts,
                !isAnswer);
    }

    /** For an input that may lack an effect, so that the line of {@link #besideEffects} must not cover it. */
    Doubt besideRemaining(Set<String> reached) {
        String question = "Later input has overwritten its other effects, if it had any. Is it harmless that an input "
                + place.where() + " leaves these effects?";
        return new Doubt(besidePart(reached, false).difference(), question, hasSign(), !isAnswer);
    }

    Doubt withoutInput() {
        return new Doubt(
                "an input that is rejected " + place.where(),
                "That names the input, but has no copy of it. May the application drop an input after a fault, if it reports this there?",
                true,
                !isAnswer);
    }

    Deviation deviation(Sample sample, Doubt doubt) {
        String usual = isOnTheWay && place.kind() == Place.Kind.TABLE ? ", where none stays" : ", which gets none";
        String what = "left " + place.count(Math.max(1, effects.size())) + usual + " without a fault";
        return Deviation.ofInput(Damage.UNEXPECTED, place, sample, "", what)
                .shownBy(effects)
                .settledIf(place.kind() != Place.Kind.TABLE)
                .with(doubt);
    }
}
