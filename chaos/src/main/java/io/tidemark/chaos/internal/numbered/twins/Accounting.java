package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.result.Coverage;
import io.tidemark.chaos.internal.engine.result.Question;
import io.tidemark.chaos.internal.numbered.described.SetAside;
import io.tidemark.chaos.internal.proxy.sql.Statements;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Accounts for every write of a history, and reports the result. Each write was compared, is waived by the test or by evidence, or
 * is an open question.
 */
public record Accounting(Model model, History history, Assessment assessment, Coverage coverage) {
    private static final int MOST_STATEMENTS = 3;

    static String leavesNothing(String place) {
        return "writes to " + place + " that leave nothing to compare";
    }

    public void report() {
        new Preconditions(model).questions().forEach(coverage::ask);
        model.disagreements().forEach((name, how) -> notShown(Exclusions.disagreement(how), name));
        assessment.incomparable().forEach(this::reportIncomparable);
        model.rules().forEach(this::report);
        model.lastValues()
                .forEach((name, values) -> coverage.compared(name + ": " + String.join(", ", values.fields())
                        + " after a single input, before later ones overwrite its row"));
        history.writes().forEach(this::accountFor);
        // Accounts for the tables that change although no statement names them, as through a trigger.
        history.now().places().values().stream()
                .filter(place -> model.ruleOf(place.name()).isEmpty()
                        && !place.hasContentOf(model.baseline().last().stateOf(place)))
                .filter(place -> writesTo(place.name()).isEmpty() && !model.isForeign(place))
                .forEach(place -> accountFor(place.name()));
        history.now().places().values().stream()
                .filter(model::isForeign)
                .forEach(place -> coverage.notChecked(
                        place.name(),
                        "no statement names it, and its changes do not follow the input. Another test may write it"));
        assessment.doubted().stream()
                .collect(Collectors.groupingBy(
                        one -> Objects.requireNonNull(one.doubt()).nameIn(coverage.policy()),
                        TreeMap::new,
                        Collectors.toList()))
                .forEach(this::ask);
        assessment.setAside().entrySet().stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getValue, TreeMap::new, Collectors.mapping(Map.Entry::getKey, Collectors.toList())))
                .forEach(this::accountForSetAside);
        long strangers = history.now().since(model.baseline().last()).stream()
                .filter(sample -> !model.hasTwin(sample))
                .count();
        if (strangers > 0) {
            coverage.ask(new Question(
                    "inputs that are unlike all undisturbed ones",
                    "no input of the same shape as " + strangers
                            + " of the inputs was sent before the faults, so neither their"
                            + " effects nor the totals of their trials were compared",
                    "To compare them, use the number of an input only in ids and remainders. May they go unchecked?"));
        }
    }

    /** An input that has more or less than a copy of its record in the place has a question of its own. */
    private void accountForSetAside(String place, List<Long> numbers) {
        coverage.setAside("in " + place + ": " + numbers);
        List<Long> copies = new ArrayList<>(numbers);
        assessment.doubted().stream()
                .filter(one -> one.place().name().equals(place))
                .map(Deviation::number)
                .forEach(copies::remove);
        if (!copies.isEmpty()) {
            coverage.ask(SetAside.consentFor(place, copies));
        }
    }

    /** Records a gap, and the same as a suspicion, because a finding in another place hides all gaps. */
    private void notShown(String why, String name) {
        String text = why + " leave it out with ignoring(\"" + name + "\")";
        coverage.notShown(text);
        coverage.suspect(text);
    }

    /** Reports that nothing in a place is compared any more, as a gap and as a question, which also shows beside a finding. */
    private void reportIncomparable(String name, String why) {
        String place = placeOf(name);
        String difference = "unchecked effects in " + place;
        if (!coverage.allows(difference)) {
            notShown(why, name);
        }
        coverage.ask(new Question(
                difference,
                place + " was not compared, because " + why + " leave it out with ignoring(\"" + name + "\")",
                "May a fault lose or repeat all writes to " + place + " without harm?"));
    }

    /** @param name of a place, or of one of its fields */
    private String placeOf(String name) {
        return history.now().places().keySet().stream()
                .filter(place -> name.equals(place) || name.startsWith(place + "."))
                .max(Comparator.comparingInt(String::length))
                .orElse(name);
    }

    private void ask(String difference, List<Deviation> same) {
        Deviation first = same.getFirst();
        Doubt doubt = Objects.requireNonNull(first.doubt());
        long others = same.stream().map(Deviation::number).distinct().count() - 1;
        coverage.ask(new Question(
                difference, first.sentence() + (others == 0 ? "" : " (and " + others + " more)"), doubt.question()));
    }

    private void report(Rule rule) {
        Place place = rule.place();
        String name = place.name();
        if (assessment.incomparable().keySet().stream().map(this::placeOf).anyMatch(name::equals)) {
            return;
        }
        if (!rule.isEmpty()) {
            coverage.compared(name + ": " + rule.describe());
        }
        Evidence evidence = new Evidence(place, model.baseline(), model.allowances());
        for (String path : rule.inputs()
                .map(inputs -> inputs.contents().with(Contents.Role.VARYING, Contents.Role.WAIVED))
                .orElse(List.copyOf(place.paths()))) {
            if (evidence.hasChanged(path)) {
                evidence.about(path).ifPresent(why -> coverage.notChecked(name + "." + path, why));
            }
        }
        if (model.allowances().hasWindows()
                && rule.perInput() == null
                && rule.totals().counts()
                && rule.totals().sums().isEmpty()) {
            coverage.ask(new Question(
                    "the content of the windows in " + name,
                    "only the number of results in " + name
                            + " is compared, because they neither name their inputs nor add up",
                    "An input that is lost or counted twice would not show. May the content go unchecked?"));
        }
        if (rule.isEmpty() || rule.perInput() == null) {
            askAboutUncompared(rule);
        } else {
            reportVarying(rule);
        }
        if (rule.unlinked() != null && !rule.unlinked().counts()) {
            coverage.ask(new Question(
                    "effects in " + name + " that name no input",
                    name + " also gets effects that name no input, and their number varies without a fault",
                    "May they go unchecked?"));
        }
        rule.totals()
                .summedOnly()
                .forEach(field -> coverage.notChecked(
                        name + "." + field + " of single rows",
                        "the input does not name these rows, so only their sum is compared"));
        rule.totals()
                .approximate()
                .forEach(
                        field -> coverage.notChecked(
                                "small differences in " + name + "." + field,
                                "rounds without a fault change it by slightly different amounts, so 0.1 % of a round are tolerated"));
        if (rule.isOverwritten()
                && !model.isAllOverwritten()
                && !model.lastValues().containsKey(name)) {
            coverage.notChecked("each loss in " + name, "the next input of a key overwrites it");
        }
        if (model.allowances().allowsRepeats(place)) {
            coverage.notChecked("equal repeats in " + name, "the test allows them");
        }
    }

    private void reportVarying(Rule rule) {
        Set<String> redelivered = redelivered();
        for (String path : rule.uncompared()) {
            String field = rule.place().name() + "." + path;
            if (redelivered.contains(field)) {
                coverage.compared(field + ": before and after a second delivery of one input");
            } else if (!model.copiesOf(rule.place(), path).isEmpty()) {
                coverage.compared(field + ": equal to " + String.join(", ", model.copiesOf(rule.place(), path)));
            } else if (model.runningSumsIn(rule.place()).stream()
                    .anyMatch(sum -> sum.field().equals(path))) {
                coverage.compared(field + ": each value continues an earlier one by the amount of its input");
            } else {
                coverage.notChecked(
                        field,
                        "these values differ between twins, as generated ids do. Only repeats must agree in them");
            }
        }
    }

    private Set<String> redelivered() {
        Set<String> fields = new HashSet<>();
        List<History.Phase> phases = history.phases();
        for (int i = 2; i < phases.size(); i++) {
            if (phases.get(i).kind() == History.Kind.SECOND_DELIVERY) {
                fields.addAll(new Redelivery(model)
                        .changed(phases.get(i - 2).end(), phases.get(i - 1).end()));
            }
        }
        return fields;
    }

    /** Asks about the fields that change without naming an input, because nothing would show that such a change was lost. */
    private void askAboutUncompared(Rule rule) {
        Place place = rule.place();
        String name = place.name();
        Map<String, String> disagreements = model.disagreementsIn(rule);
        boolean comesAndGoes = rule.isEmpty() && model.growthOf(place).stream().anyMatch(rows -> rows != 0);
        if (!model.isSecondary(place) && disagreements.containsKey(name)) {
            return;
        }
        if (model.isSecondary(place)
                && (!disagreements.isEmpty()
                        || (rule.isEmpty() && !rule.uncompared().isEmpty()))) {
            Doubt doubt = new Doubts(place)
                    .ofPlace()
                    .orElse(new Doubt(
                            "changes in " + name + " that follow no rule", "May they go unchecked?", true, true));
            coverage.ask(new Question(
                    doubt.difference(),
                    disagreements.values().stream()
                            .findFirst()
                            .orElse(name + " changes by no rule that the test can check"),
                    doubt.question()));
        } else if (comesAndGoes) {
            askAboutNothing(name, "its rows come and go");
        } else if (rule.isEmpty()
                && !model.lastValues().containsKey(name)
                && rule.uncompared().isEmpty()
                && new Evidence(place, model.baseline(), model.allowances()).hidesOverwrittenData()) {
            askAboutNothing(name, "its data is the same after each round of input");
        } else if (rule.totals().counts() || place.kind() != Place.Kind.TABLE) {
            rule.uncompared()
                    .forEach(path -> coverage.notChecked(
                            name + "." + path, "nothing in these effects shows which input has caused them"));
        } else {
            rule.uncompared().stream()
                    .map(path -> name + "." + path)
                    .filter(field -> !disagreements.containsKey(field))
                    .forEach(field -> coverage.ask(new Question(
                            "changes of " + field + " that follow no rule",
                            field
                                    + " changes, but it neither names an input nor grows by the same amount for equal input",
                            "The test cannot see that such a change is lost. May it go unchecked?")));
        }
    }

    private void accountFor(Write write) {
        Allowances allowances = model.allowances();
        Set<String> places = new TreeSet<>(write.places());
        places.removeIf(allowances::ignores);
        String statement = Statements.shortened(write.name());
        if (allowances.ignores(write.service())
                || (places.isEmpty() && !write.places().isEmpty())
                || write.is(Write.Fact.KEEPS_DATA)) {
            return;
        }
        if (write.is(Write.Fact.INTERNAL_TOPIC)) {
            places.forEach(coverage::internalTopic);
        } else if (write.is(Write.Fact.ONLY_AT_START)) {
            if (places.stream().allMatch(place -> model.ruleOf(place).isEmpty())) {
                coverage.notChecked(statement, "the application does this only when it starts, before it gets input");
            }
        } else if (!write.unread().isEmpty()) {
            String target = places.isEmpty() ? write.service() : String.join(", ", places);
            coverage.ask(new Question(
                    "writes to " + target + " that the test cannot read",
                    (write.is(Write.Fact.DECLARED)
                                    ? "the test cannot read " + target
                                    : "the application writes to " + target + ", which the test cannot read")
                            + ": " + write.unread(),
                    "May a fault lose or repeat these writes without harm?"));
        } else if (places.isEmpty()
                || (write.is(Write.Fact.NEVER_CHANGED_A_ROW)
                        && isUsual(write)
                        && places.stream().allMatch(place -> model.ruleOf(place).isPresent()))) {
            coverage.ask(
                    new Question(
                            "no effect of " + statement,
                            "[" + statement + "] has never changed anything that the test can see",
                            "The input may not reach the case that it is for: then change the input, or write its state with beforeEachInput(...). Is it right that it changes nothing?"));
        } else {
            places.stream().filter(place -> model.ruleOf(place).isEmpty()).forEach(this::accountFor);
        }
    }

    private boolean isUsual(Write write) {
        return model.baseline().writes().stream()
                .anyMatch(other ->
                        other.name().equals(write.name()) && other.service().equals(write.service()));
    }

    /** Accounts for a place that did not change in the baseline. */
    private void accountFor(String name) {
        if (model.lastValues().containsKey(name)) {
            return;
        }
        Place place = history.now().places().get(name);
        if (model.baseline().restless().contains(name)) {
            coverage.ask(new Question(
                    "changes in " + name + " without input",
                    name + " keeps changing even when the application gets no input, so it was not compared",
                    "Is it independent of the input, as heartbeats are?"));
        } else if (place != null && isQueue(place)) {
            coverage.compared(name + ": the application adds rows and deletes them again, and none may stay");
        } else if (writesTo(name).stream().anyMatch(this::isUsual)) {
            String ifEmpty = isOnlyDeclared(name) ? "it has no rows" : "nothing stays there";
            askAboutNothing(name, place != null && place.size() > 0 ? "later inputs change nothing there" : ifEmpty);
        } else if (place == null || !isAllOfInputs(place)) {
            coverage.ask(new Question(
                    "writes to " + name + " after a fault",
                    Write.seenIn(name, history.writes())
                            + " only after a fault, and the test cannot relate that to an input",
                    "May these writes go unchecked?"));
        } else {
            coverage.compared(
                    name + ": written only after a fault, so each input there was checked for a second outcome");
        }
    }

    /**
     * Returns true for an outbox whose rows the reader has seen, and that the application works off itself. A row that is deleted
     * before its commit is never seen, and has its effect elsewhere, as with change data capture.
     */
    private boolean isQueue(Place place) {
        return model.baseline().worksOff(place) && history.occupied().contains(place.name());
    }

    private boolean isAllOfInputs(Place place) {
        Snapshot now = history.now();
        long named = place.effects().stream()
                .filter(effect -> !model.ids(now).numbersIn(effect).isEmpty())
                .count();
        // One row of an input is enough for a table: it is first read at its first write, so its other rows may be
        // older.
        return place.kind() == Place.Kind.TABLE
                ? named > 0 || place.effects().isEmpty()
                : named == place.effects().size()
                        || now.letters().values().stream()
                                .anyMatch(letter -> letter.topic().equals(place.name()));
    }

    private void askAboutNothing(String name, String why) {
        Place place = history.now().places().get(name);
        Doubt doubt = place == null ? null : new Doubts(place).ofPlace().orElse(null);
        if (doubt != null) {
            coverage.ask(new Question(
                    doubt.difference(), Write.seenIn(name, history.writes()) + ", but " + why, doubt.question()));
            return;
        }
        List<String> statements = writesTo(name).stream()
                .filter(write -> !write.is(Write.Fact.DECLARED))
                .limit(MOST_STATEMENTS)
                .map(write -> Statements.shortened(write.name()))
                .toList();
        coverage.ask(new Question(
                leavesNothing(name),
                (statements.isEmpty() ? Write.seenIn(name, history.writes()) : "the application sends " + statements)
                        + ", but " + why + ", so a lost or repeated write would not show",
                isOnlyDeclared(name)
                        ? "The function may read the wrong store: then mend it. Is it right that the input leaves nothing there?"
                        : "Is that right, as for an outbox, a lock or a login?"));
    }

    private boolean isOnlyDeclared(String place) {
        List<Write> writes = writesTo(place);
        return !writes.isEmpty() && writes.stream().allMatch(write -> write.is(Write.Fact.DECLARED));
    }

    private List<Write> writesTo(String place) {
        return history.writes().stream()
                .filter(write -> write.places().contains(place))
                .toList();
    }
}
