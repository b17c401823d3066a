package io.tidemark.chaos.internal.engine.report;

import io.tidemark.chaos.internal.engine.result.Cause;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Mistake;
import io.tidemark.chaos.internal.engine.result.Question;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.internal.support.html.Html;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Puts the mistakes and the questions of a run into words. */
public record EntryWriter(Report report, Redaction shown) {
    private static final int MAX_NAMES = 2;
    private static final int LONGEST_HARM = 1_500;
    private static final int LONGEST_EXCEPTION = 200;

    /** Returns an entry for each mistake, and then one for each question. */
    public Stream<Entry> entries() {
        return Stream.concat(
                report.mistakes().stream().map(this::entryOf),
                report.questions().stream().map(this::entryOf));
    }

    private Entry entryOf(Question question) {
        String sentence = shown.sentence("Open question: " + question.seen());
        return new Entry(sentence, List.of(shown.line(question.text())), shown.line(question.line()));
    }

    private Entry entryOf(Mistake mistake) {
        Cause cause = mistake.first().cause();
        List<Violation> ofFirstTrial = mistake.violations().stream()
                .filter(one -> one.cause().trial().equals(cause.trial()))
                .toList();
        String condition = report.label(cause.trial())
                .map(label -> " if " + label.clause())
                .orElse("");
        String code = "The " + cause.step() + " comes from " + String.join(", called by ", cause.code()) + ".";
        Stream<String> cures =
                mistake.violations().stream().map(one -> one.cause().cure());
        return new Entry(
                shown.line(effectOf(ofFirstTrial) + condition + "."),
                mistake.first().isDoubt(),
                Entry.joined(mistake.violations().stream().flatMap(this::harmOf)),
                shown.lines(mistake.trials().stream().map(this::briefNameOf)),
                cause.code().isEmpty() ? "" : shown.line(code),
                cures.filter(cure -> !cure.isEmpty())
                        .findFirst()
                        .map(shown::sentence)
                        .orElse(""),
                notesOf(mistake).stream().map(shown::sentence).distinct().toList(),
                shown.line(cause.repeat()),
                Optional.of(mistake));
    }

    private String briefNameOf(String trial) {
        return report.label(trial).map(TrialResult.Label::brief).orElse(trial);
    }

    /** A failed test has no place. The finding of a verdict names its kind, unless its result is that word. */
    private Stream<Entry.Harm> harmOf(Violation one) {
        if (one.damage() == Damage.FAILED_TEST) {
            return Stream.empty();
        }
        boolean namesKind = one.number() != Violation.OF_A_PLACE
                && !one.damage().name().equals(one.guarantee().name());
        String text = Entry.shortened(shown.line(one.statement()), one.guarantee(), LONGEST_HARM)
                + (namesKind ? " (" + one.damage() + ")" : "");
        return Stream.of(new Entry.Harm(shown.place(one.target()), one.guarantee(), text, report.kindsOf(one)));
    }

    private List<String> notesOf(Mistake mistake) {
        Violation first = mistake.first();
        List<String> notes = new ArrayList<>();
        if (first.damage() == Damage.FAILED_TEST) {
            notes.add(first.what());
        }
        if (!first.cause().when().isEmpty()) {
            notes.add("It " + first.cause().when());
        }
        first.cause().logged().stream()
                .limit(1)
                .forEach(error ->
                        notes.add("The application logged: " + Html.shortened(shown.line(error), LONGEST_EXCEPTION)));
        mistake.examples().stream()
                .flatMap(one -> one.places().stream())
                .filter(Redaction::hasCall)
                .forEach(offer -> notes.add(Character.toUpperCase(offer.charAt(0)) + offer.substring(1)));
        return notes;
    }

    /** Says what the findings of one trial are, for example {@code A record to bills is lost}. */
    private static String effectOf(List<Violation> same) {
        Violation worst = Collections.max(same, Comparator.comparing(Violation::guarantee));
        if (worst.damage() == Damage.FAILED_TEST) {
            return "The test fails";
        }
        List<Target> places =
                same.stream().map(Violation::target).distinct().sorted().toList();
        String names = places.size() > MAX_NAMES
                ? places.size() + " places"
                : String.join(" and ", places.stream().map(Target::toString).toList());
        String writes = (places.size() > 1 ? "Writes to " + names : oneWrite(places.getFirst()))
                + (worst.isDoubt() ? " may be" : places.size() > 1 ? " are" : " is");
        return switch (worst.guarantee()) {
            case LOST -> writes + (worst.damage() == Damage.UNPROCESSED ? " missing" : " lost");
            case AT_LEAST_ONCE, DUPLICATED -> writes + " repeated";
            case CHANGED ->
                same.stream().allMatch(one -> one.damage() == Damage.DUPLICATED)
                        ? writes + " repeated with other values"
                        : (worst.damage() == Damage.REORDERED ? "The order in " : "The result in ") + names
                                + " changes";
            case DEAD_LETTER -> "The input goes to a dead letter topic";
            case NOT_SEEN, EXACTLY_ONCE ->
                "Tidemark cannot tell what happens to "
                        + (places.equals(List.of(Target.APPLICATION)) ? "the input" : names);
        };
    }

    private static String oneWrite(Target place) {
        return switch (place.kind()) {
            case TOPIC -> "A record to " + place.name();
            case REQUESTS -> "A request " + place.name();
            case TABLE, OTHER -> "A write to " + place;
        };
    }
}
