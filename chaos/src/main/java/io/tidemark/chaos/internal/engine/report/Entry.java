package io.tidemark.chaos.internal.engine.report;

import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.chaos.internal.engine.result.Mistake;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.internal.support.html.Html;
import io.tidemark.requests.FaultKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * One mistake, one thing that was not seen, or one open question, as each view of a report shows it. Its texts have no secrets.
 *
 * @param sentence for example {@code A record to bills is lost if the send to bills fails.}
 * @param isDoubt true if it fails only a strict test
 * @param faults the short names of all that show it. The first is that of the sentence, of the cure and of the timeline
 * @param code a sentence that names a line of the application; may be empty
 * @param cure may be empty
 * @param notes further sentences
 * @param paste the option or the call that repeats the first fault, or that answers the question; may be empty
 * @param mistake the evidence for the page, which still has its secrets; empty if the entry comes from another JVM
 */
public record Entry(
        String sentence,
        boolean isDoubt,
        List<Harm> harms,
        List<String> faults,
        String code,
        String cure,
        List<String> notes,
        String paste,
        Optional<Mistake> mistake) {
    public static final String DOUBT =
            "This is a doubt: a correct application can have this result too, but it may hide harm.";
    /** The remedy of what is not seen stands at the end of its text, or before the option to paste. Neither is cut. */
    private static final int LONGEST_REMEDY = 400;

    /**
     * What has happened to one place.
     *
     * @param text for example {@code balance is 60 instead of 30}
     * @param kinds those under which it has happened
     */
    public record Harm(Target place, Guarantee guarantee, String text, List<FaultKind> kinds) {
        private Harm with(Harm later) {
            Set<FaultKind> both = new TreeSet<>(kinds);
            both.addAll(later.kinds);
            return new Harm(place, guarantee, text, List.copyOf(both));
        }
    }

    /** Makes an entry without a mistake. */
    public Entry(String sentence, List<String> notes, String paste) {
        this(sentence, false, List.of(), List.of(), "", "", notes, paste, Optional.empty());
    }

    /** Cuts the text of a harm. */
    static String shortened(String text, Guarantee guarantee, int length) {
        if (guarantee != Guarantee.NOT_SEEN) {
            return Html.shortened(text, length);
        }
        int beforePasted = text.codePointCount(0, ConsoleLines.startOfPasted(text));
        int remedy = text.offsetByCodePoints(0, Math.max(0, beforePasted - LONGEST_REMEDY));
        return Html.shortened(text.substring(0, remedy), length) + text.substring(remedy);
    }

    public Guarantee guarantee() {
        return harms.stream()
                .map(Harm::guarantee)
                .max(Comparator.naturalOrder())
                .orElse(Guarantee.NOT_SEEN);
    }

    boolean shows(Target place, FaultKind kind, Guarantee guarantee) {
        return harms.stream()
                .anyMatch(harm -> harm.place().equals(place)
                        && harm.guarantee() == guarantee
                        && harm.kinds().contains(kind));
    }

    /** Returns the sentences between the harm and the text to paste. */
    List<String> advice() {
        boolean isPlainRepeat = guarantee() == Guarantee.AT_LEAST_ONCE && cure.isEmpty();
        List<String> lines = new ArrayList<>(notes);
        lines.add(code);
        lines.add(cure.isEmpty() ? "" : "Usual cure: " + cure);
        lines.add(isDoubt ? DOUBT : "");
        lines.add(isPlainRepeat ? "That does no harm if the readers drop repeats." : "");
        lines.removeIf(String::isEmpty);
        return lines;
    }

    /** Returns the words before the text to paste. */
    String beforePaste() {
        return switch (faults.size()) {
            case 0 -> "If so, add ";
            case 1 -> "1 fault shows this. Repeat it with ";
            default -> faults.size() + " faults show this. Repeat one with ";
        };
    }

    /** Returns what is equal for the entries of two bursts or tests that show the same mistake. */
    public Object identity() {
        Harm worst = harms.getFirst();
        return List.of(
                isDoubt,
                harms.stream()
                        .map(harm -> List.of(harm.place(), harm.guarantee()))
                        .toList(),
                cure.isEmpty() ? worst.kinds().stream().findFirst() : cure,
                faults.isEmpty() ? worst.text() : "");
    }

    /** Joins the entries of several runs that show the same mistake, and returns the worst first. */
    public static List<Entry> ofAllRuns(Stream<Entry> entries) {
        Map<Object, Entry> all = new LinkedHashMap<>();
        entries.forEach(entry -> all.merge(entry.identity(), entry, Entry::with));
        return all.values().stream()
                .sorted(Comparator.comparing(Entry::guarantee)
                        .reversed()
                        .thenComparing(Entry::isDoubt)
                        .thenComparing(entry -> !entry.faults.isEmpty()))
                .toList();
    }

    private Entry with(Entry later) {
        List<String> both =
                Stream.concat(faults.stream(), later.faults.stream()).distinct().toList();
        List<Harm> all = joined(Stream.concat(harms.stream(), later.harms.stream()));
        return new Entry(sentence, isDoubt, all, both, code, cure, notes, paste, mistake);
    }

    /** Returns one harm for each place and result, with the first text and with all kinds. */
    static List<Harm> joined(Stream<Harm> harms) {
        Map<Object, Harm> all = new LinkedHashMap<>();
        harms.forEach(harm -> all.merge(List.of(harm.place(), harm.guarantee()), harm, Harm::with));
        return all.values().stream()
                .sorted(Comparator.comparing(Harm::guarantee).reversed().thenComparing(Harm::place))
                .toList();
    }
}
