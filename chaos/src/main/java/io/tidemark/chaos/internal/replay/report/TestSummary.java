package io.tidemark.chaos.internal.replay.report;

import io.tidemark.chaos.internal.engine.report.Entry;
import io.tidemark.chaos.internal.engine.report.EntryWriter;
import io.tidemark.chaos.internal.engine.report.Redaction;
import io.tidemark.chaos.internal.engine.report.ReportView;
import io.tidemark.chaos.internal.engine.report.Row;
import io.tidemark.chaos.internal.engine.result.Gap;
import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the report of a run keeps of one test. Its texts have no secret and no control character.
 *
 * @param rows those of each burst
 * @param gaps what the test has not covered
 * @param entries its mistakes, the worst first
 * @param lines its result, as the console shows it
 * @param page the address of its page; empty if it has none
 */
public record TestSummary(
        String name, List<Row> rows, Gaps gaps, List<Entry> entries, List<String> lines, String page) {
    /**
     * What a result leaves out or assumes.
     *
     * @param sameStepsAs the tests that have had faults in its place
     * @param obstacle why it was not replayed, or not to its end; else empty
     */
    record Gaps(List<String> sameStepsAs, String obstacle, List<String> reliedOn, List<String> needsMoreInput) {}

    static TestSummary of(TestResult test, Redaction shown) {
        List<Report> runs = test.runs();
        ReportView view = viewOf(test, shown);
        return new TestSummary(
                shown.line(test.name()),
                runs.stream().flatMap(run -> Row.allOf(run, shown)).toList(),
                new Gaps(
                        shown.lines(gapsOf(runs, Gap.Kind.LEFT_TO_OTHER_TEST)),
                        shown.line(test.obstacle()),
                        shown.lines(gapsOf(runs, Gap.Kind.RELIED_ON)),
                        shown.lines(gapsOf(runs, Gap.Kind.NEEDS_MORE_INPUT))),
                view.entries(),
                view.lines(),
                test.page());
    }

    private static Stream<String> gapsOf(List<Report> runs, Gap.Kind kind) {
        return runs.stream()
                .flatMap(run -> run.gaps(kind).stream())
                .map(Gap::what)
                .distinct();
    }

    /** Leaves out the places whose faults another test has had. A test with an obstacle has the reason for its missing faults there. */
    private static ReportView viewOf(TestResult test, Redaction shown) {
        List<Report> runs = test.runs();
        Stream<String> head =
                runs.isEmpty() ? Stream.of(obstacleOf(test)) : runs.stream().map(run -> inputOf(test, run));
        Stream<String> notes = test.obstacle().isEmpty()
                ? gapsOf(runs, Gap.Kind.UNFINISHED).map(why -> "The other faults are NOT SEEN: " + why + ".")
                : runs.stream().limit(1).map(run -> test.name() + ": " + obstacleOf(test));
        return new ReportView(
                shown.lines(head.map(line -> test.name() + ": " + line)),
                Row.byPlace(runs.stream().flatMap(run -> Row.allOf(run, shown)).filter(row -> !row.isLeftToOthers())),
                Entry.ofAllRuns(runs.stream().flatMap(run -> new EntryWriter(run, shown).entries())),
                shown.lines(notes),
                Map.of());
    }

    /** Returns the view for the files of a test, which adds the notes that the console has at the end of the run. */
    public static ReportView inFiles(TestResult test, Redaction shown) {
        ReportView view = viewOf(test, shown);
        List<String> notes = new ArrayList<>(view.notes());
        notes.addAll(SummaryText.notes(RunSummary.of(of(test, shown))));
        notes.add(
                "Static fields and files are not checked: they survive a crash of an instance in the JVM of the test.");
        return new ReportView(view.head(), view.rows(), view.entries(), notes, ReportView.listsOf(test.runs(), shown));
    }

    private static String inputOf(TestResult test, Report run) {
        long faults = run.trials().stream().filter(TrialResult::wasInjected).count();
        return run.title() + ", "
                + gapsOf(List.of(run), Gap.Kind.LEFT_TO_OTHER_TEST)
                        .map(other ->
                                "with the same steps as " + (other.equals(test.name()) ? "its earlier records" : other))
                        .findFirst()
                        .orElse(faults + (faults == 1 ? " fault" : " faults"));
    }

    private static String obstacleOf(TestResult test) {
        return (!test.bursts().isEmpty()
                        ? "not replayed to its end: "
                        : test.hasSentInput() ? "stopped after its input was sent again: " : "not replayed: ")
                + test.obstacle();
    }

    /** Returns its result, and the address of its page. */
    String text() {
        return String.join("\n", lines) + (page.isEmpty() ? "" : "\n  " + page);
    }

    /** Returns true if a place has a result under at least one kind. */
    boolean hasGuarantee() {
        return rows.stream()
                .anyMatch(row -> row.guarantee() != Guarantee.NOT_SEEN
                        || (isUnfinished()
                                && row.cells().stream()
                                        .flatMap(cell -> cell.result().stream())
                                        .anyMatch(one -> one != Guarantee.NOT_SEEN)));
    }

    boolean isUnfinished() {
        return rows.stream()
                .flatMap(row -> row.cells().stream())
                .anyMatch(cell -> cell.extent().isUnfinished());
    }
}
