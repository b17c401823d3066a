package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.result.Policy;
import io.tidemark.chaos.internal.engine.result.Question;
import io.tidemark.internal.content.fields.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds out that undisturbed input does not show the usual work of the application, so that faults would test something else. */
public record Preconditions(Model model) {
    /** Returns why nothing can be compared; empty if something can. */
    public String whyNothingIsCompared(Policy policy) {
        Baseline baseline = model.baseline();
        List<Rule> rules = compared();
        boolean isAllSetAside = baseline.samples().stream()
                        .allMatch(sample -> baseline.last().letters().containsKey(sample.number()))
                || (!rules.isEmpty() && rules.stream().allMatch(rule -> Detour.isForDeadLetters(rule.place())));
        // Lets the test allow a topic for dead letters as the normal result, because only its name says what it is for.
        boolean isNormal = rules.stream()
                .filter(rule -> Detour.isForDeadLetters(rule.place()))
                .flatMap(rule -> refusal(rule).stream())
                .anyMatch(question -> policy.allows(question.difference()));
        if (isAllSetAside && !isNormal) {
            return "without any fault, the application has sent each input to a dead letter topic. Send input that it accepts";
        }
        return model.isEmpty()
                ? "no effect was seen that the test can relate to the input. Give each input an id of its own, for example with"
                        + " ${n} in inputExample(...). If it updates a row, write that with beforeEachInput(...). If it overwrites one,"
                        + " give the inputs of a row one key and different values"
                : "";
    }

    private List<Rule> compared() {
        return model.rules().stream().filter(rule -> !rule.isEmpty()).toList();
    }

    /** Returns the questions that {@code verify()} needs answered before the first fault. */
    public List<Question> questions() {
        List<Question> questions = new ArrayList<>();
        for (Rule rule : compared()) {
            refusal(rule).ifPresent(questions::add);
            rule.inputs()
                    .ifPresent(inputs -> inputs.contents()
                            .drifting()
                            .forEach((path, value) ->
                                    questions.add(ofDrift(rule.place().name() + "." + path, value))));
        }
        model.baseline().last().places().values().stream()
                .filter(this::hasCollapsed)
                .forEach(table -> questions.add(ofCollapsed(table.name())));
        model.lastValues().forEach((name, values) -> {
            if (model.ruleOf(name).filter(rule -> !rule.isEmpty()).isEmpty()
                    && values.mayHaveCollapsed(
                            model.baseline(), model.ids(model.baseline().last()))) {
                questions.add(
                        new Question(
                                "inputs that overwrite one row of " + name,
                                "without any fault, two consecutive inputs have changed only one row of " + name,
                                "All inputs may have the same id there: then change the input. Is it right that they overwrite each other?"));
            }
        });
        return questions;
    }

    /** Returns for example {@code  with state REJECTED}, if each effect of each input has such a word at a path. */
    private Optional<String> wordAt(String path, PerInput own) {
        List<String> values = model.baseline().samples().stream()
                .flatMap(sample -> own.twinOf(sample).stream())
                .flatMap(twin -> twin.effects().stream()
                        .map(effect -> own.contents()
                                .quoted(path, effect, twin.number())
                                .orElse("")))
                .toList();
        return values.stream().allMatch(Doubts::isWordOfFailure)
                ? values.stream().sorted().findFirst().map(value -> " with " + path + " " + value)
                : Optional.empty();
    }

    private static Question ofDrift(String field, String value) {
        return new Question(
                "a change of " + field + " without a fault",
                "without any fault, " + field + " became " + value + " for later inputs that are like the first ones",
                "Stock or credit may have run out: then give the application more. Is this change its normal work?");
    }

    private Question ofCollapsed(String table) {
        Baseline baseline = model.baseline();
        return new Question(
                Accounting.leavesNothing(table),
                Write.seenIn(table, baseline.writes()) + ", but after "
                        + baseline.last().samples().size() + " inputs it has a single row, which no longer changes",
                "All inputs may have the same id there, or the statement may match no row: then change the input, for"
                        + " example with ${n}, or write its row with beforeEachInput(...). Is it right that this table does not change?");
    }

    private boolean hasCollapsed(Place place) {
        return place.kind() == Place.Kind.TABLE
                && place.size() == 1
                && model.isNew(place)
                && model.baseline().writesTo(place)
                && !model.baseline().worksOff(place);
    }

    /** Returns a question if the name of a place, or a value of each input there, suggests that the application has refused the input. */
    private Optional<Question> refusal(Rule rule) {
        Place place = rule.place();
        List<Sample> samples = model.baseline().samples();
        Optional<PerInput> inputs = rule.inputs()
                .filter(own -> samples.stream()
                        .allMatch(sample -> own.twinOf(sample)
                                .filter(twin -> !twin.effects().isEmpty())
                                .isPresent()));
        Optional<String> word = inputs.flatMap(own -> own.contents().with(Contents.Role.CONTENT).stream()
                .filter(path -> own.twinOf(samples.getFirst()).stream()
                        .flatMap(twin -> twin.effects().getFirst().valuesAt(path).stream())
                        .anyMatch(Names::isAboutFailure))
                .flatMap(path -> wordAt(path, own).stream())
                .findFirst());
        if (word.isEmpty()
                && !(Names.isAboutFailure(place.name())
                        && (inputs.isPresent() || compared().size() == 1))) {
            return Optional.empty();
        }
        String where = place.name() + word.orElse("");
        return Optional.of(new Question(
                "each input in " + where,
                "without any fault, each input has ended in " + where,
                "The application may refuse the input: then send input that it accepts. Is this its normal result?"));
    }
}
