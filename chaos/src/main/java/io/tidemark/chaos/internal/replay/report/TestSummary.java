package io.tidemark.chaos.internal.replay.report;

import io.tidemark.chaos.internal.replay.comparison.Guarantee;
import io.tidemark.chaos.internal.replay.comparison.Guarantees.Finding;
import io.tidemark.chaos.internal.replay.comparison.Target;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.requests.FaultKind;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the report of a run keeps of one test. Its texts have no secret and no control character.
 *
 * @param gaps what the test has not covered
 * @param entries its mistakes, the worst first
 * @param lines its result, as the console shows it
 * @param page the address of its page; empty if it has none
 */
record TestSummary(String name, List<Row> rows, Gaps gaps, List<ResultEntry> entries, List<String> lines, String page) {
    /**
     * The result of one place in one burst.
     *
     * @param guarantee the worst under all kinds that were chosen
     * @param fault the full name of the first that has caused it; may be empty
     * @param isLeftToOthers whether it is not seen only because another test has had its faults
     * @param cells one for each kind of fault, in the order of the constants
     */
    record Row(Target place, Guarantee guarantee, String fault, boolean isLeftToOthers, List<Cell> cells) {
        /** Returns true if it is worse. A place that a test has left to the others stays unseen only if none of them has it. */
        boolean outweighs(Row other) {
            return isLeftToOthers == other.isLeftToOthers
                    ? guarantee.compareTo(other.guarantee) > 0
                    : other.isLeftToOthers;
        }

        Row with(Row later) {
            Row worst = later.outweighs(this) ? later : this;
            return new Row(
                    place,
                    worst.guarantee,
                    worst.fault,
                    worst.isLeftToOthers,
                    IntStream.range(0, cells.size())
                            .mapToObj(i -> cells.get(i).with(later.cells.get(i)))
                            .toList());
        }
    }

    /**
     * What a result leaves out or assumes.
     *
     * @param sameStepsAs the tests that have had faults in its place
     * @param obstacle why it was not replayed, or not to its end; else empty
     */
    record Gaps(List<String> sameStepsAs, String obstacle, List<String> reliedOn, List<String> needsMoreInput) {}

    /** @param secrets those of the test's cluster */
    static TestSummary of(TestReport test, Secrets secrets) {
        UnaryOperator<String> shown = text -> ResultText.shown(secrets.hide(text));
        Function<Function<BurstResult, Collection<String>>, List<String>> ofBursts = part -> test.bursts().stream()
                .flatMap(burst -> part.apply(burst.seen()).stream())
                .filter(text -> !text.isEmpty())
                .map(shown)
                .distinct()
                .toList();
        List<Row> rows =
                test.bursts().stream().flatMap(burst -> rowsOf(burst, shown)).toList();
        List<ResultEntry> entries = ResultEntry.joined(test.bursts().stream()
                .flatMap(burst -> new Mistakes(burst, shown).all().stream())
                .toList());
        return new TestSummary(
                shown.apply(test.name()),
                rows,
                new Gaps(
                        ofBursts.apply(burst -> List.of(burst.sameStepsAs())),
                        shown.apply(test.obstacle()),
                        ofBursts.apply(burst -> burst.guarantees().reliedOn()),
                        ofBursts.apply(burst -> burst.faults() > 0 ? burst.needsMoreInput() : List.of())),
                entries,
                ResultText.lines(test, GuaranteeTable.ofOneTest(rows, entries), shown),
                test.page());
    }

    private static Stream<Row> rowsOf(BurstReport burst, UnaryOperator<String> shown) {
        BurstResult whole = burst.under(EnumSet.allOf(FaultKind.class));
        Map<Target, List<Finding>> ofTriedFaults = ReplayJudgement.findingsOf(burst.seen());
        Set<Target> judged = ReplayJudgement.findingsOf(whole).keySet();
        return whole.guarantees().findings().entrySet().stream().map(ofPlace -> {
            Target place = ofPlace.getKey();
            Guarantee worst = whole.guarantees().of(place);
            List<Finding> seen = ofTriedFaults.getOrDefault(place, List.of());
            return new Row(
                    new Target(place.kind(), shown.apply(place.name())),
                    worst,
                    ofPlace.getValue().stream()
                            .filter(one -> one.guarantee() == worst)
                            .findFirst()
                            .map(Finding::trial)
                            .map(shown)
                            .orElse(""),
                    !judged.contains(place),
                    Stream.of(FaultKind.values())
                            .map(kind -> cellOf(burst, kind, seen))
                            .toList());
        });
    }

    private static Cell cellOf(BurstReport burst, FaultKind kind, List<Finding> seen) {
        Extent extent = burst.extentOf(kind);
        return new Cell(
                extent,
                seen.stream()
                        .filter(one ->
                                extent != Extent.NOT_CHOSEN && extent != Extent.NOT_APPLICABLE && burst.isOf(kind, one))
                        .map(Finding::guarantee)
                        .max(Comparator.naturalOrder())
                        .orElse(Guarantee.EXACTLY_ONCE));
    }

    /** Returns true if a place has a result under at least one kind. */
    boolean hasGuarantee() {
        return rows.stream()
                .anyMatch(row -> row.guarantee() != Guarantee.NOT_SEEN
                        || (isUnfinished() && row.cells().stream().anyMatch(Cell::isGuarantee)));
    }

    boolean isUnfinished() {
        return rows.stream().flatMap(row -> row.cells().stream()).anyMatch(cell -> cell.extent()
                .isUnfinished());
    }
}
