package io.tidemark.chaos.internal.suite.report;

import io.tidemark.chaos.internal.suite.effects.Judgement;
import io.tidemark.internal.content.secrets.Secrets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** What was found in one test, collected from pairs of a key and a text. */
public final class TestFindings implements BiConsumer<String, String> {
    /** The key that says that a cluster of the test has got habits. */
    public static final String GIVEN = "tidemark.habits.given";

    /** The key of a habit that a client has met. */
    static final String MET = "tidemark.habit.met";

    /** The key of a {@link TestResult} that comes after the end of its test. Its harm or failure fails the run. */
    public static final String LATE = "tidemark.late";

    /** The key that says that an annotation asks for incidents in a test. */
    public static final String WANTS_INCIDENTS = "tidemark.incidents.wanted";

    private static final String CELL = "tidemark.incident";
    private static final String STALL = "tidemark.incident.stall.ms";

    private final Set<Cell> cells = new LinkedHashSet<>();
    private final List<Long> stallsMs = new ArrayList<>();
    private final List<Observation> observations = new ArrayList<>();
    private final Set<String> met = new LinkedHashSet<>();
    private boolean hadHabits;

    /**
     * Passes a judgement on as such pairs.
     *
     * @param evidence returns the URI of the evidence for a subject, or an empty text
     * @return the harms, the worst first
     */
    public static List<Observation> publish(
            Judgement judgement, UnaryOperator<String> evidence, BiConsumer<String, String> entries) {
        List<Observation> all = judgement.findings().entrySet().stream()
                .map(finding -> Observation.of(finding.getKey(), finding.getValue()))
                .sorted(Comparator.comparing(Observation::kind))
                .map(seen -> seen.section().isNote() ? seen : seen.withEvidence(evidence.apply(seen.subject())))
                .toList();
        all.forEach(seen -> seen.publish(entries));
        judgement.met().forEach(habit -> entries.accept(MET, habit.toString()));
        return all.stream().filter(seen -> seen.section() == Section.HARM).toList();
    }

    /** Returns the failure for harm in a test that has passed. */
    public static AssertionError failureOf(Collection<String> harms) {
        return new AssertionError(
                "Tidemark has seen harm, whatever the assertions say:\n  " + String.join("\n  ", harms));
    }

    @Override
    public synchronized void accept(String key, String text) {
        int last = observations.size() - 1;
        if (key.equals(GIVEN)) {
            hadHabits = true;
        } else if (key.equals(MET)) {
            met.add(text);
        } else if (key.equals(CELL)) {
            add(Cell.parse(text));
        } else if (key.equals(STALL)) {
            addStall(Long.parseLong(text));
        } else if (last >= 0) {
            observations.set(last, observations.get(last).with(key, text));
        }
        Stream.of(Section.values())
                .filter(section -> section.key().equals(key))
                .forEach(section -> observations.add(Observation.of(section, text)));
    }

    public synchronized void add(Cell cell) {
        cells.add(cell);
    }

    /** Counts an incident that has hit. */
    public synchronized void addStall(long ms) {
        stallsMs.add(ms);
    }

    public void addAll(TestFindings others) {
        others.publishTo(this);
    }

    /** Passes all on as pairs, without the secrets that this JVM knows. */
    public synchronized void publishTo(BiConsumer<String, String> entries) {
        if (hadHabits) {
            entries.accept(GIVEN, "true");
        }
        met.forEach(habit -> entries.accept(MET, habit));
        cells.forEach(cell -> entries.accept(CELL, cell.text()));
        stallsMs.forEach(ms -> entries.accept(STALL, ms.toString()));
        observations()
                .forEach(seen -> seen.about(Secrets.KNOWN.hide(seen.subject()))
                        .withCure(Secrets.KNOWN.hide(seen.cure()))
                        .publish(entries));
    }

    public synchronized List<Cell> cells() {
        return List.copyOf(cells);
    }

    public synchronized List<Long> stallsMs() {
        return List.copyOf(stallsMs);
    }

    public synchronized List<Observation> observations() {
        return observations.stream().distinct().toList();
    }

    synchronized List<String> met() {
        return List.copyOf(met);
    }

    public synchronized boolean hadHabits() {
        return hadHabits;
    }

    /** Returns the harms, which fail the test. */
    public List<String> harms() {
        return linesOf(Section.HARM);
    }

    /** Returns the failures that the test itself has had after incidents. */
    public List<String> failuresAfterIncidents() {
        return linesOf(Section.FAILED);
    }

    /** Returns true if the test has shown harm, or has failed after an incident. A rerun that passes does not take that back. */
    public boolean outlastsRerun() {
        return observations().stream()
                .map(Observation::section)
                .anyMatch(Set.of(Section.HARM, Section.NEAR_MISS, Section.FAILED)::contains);
    }

    private List<String> linesOf(Section section) {
        return observations().stream()
                .filter(seen -> seen.section() == section)
                .map(Observation::inOneLine)
                .toList();
    }
}
