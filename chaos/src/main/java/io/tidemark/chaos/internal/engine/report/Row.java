package io.tidemark.chaos.internal.engine.report;

import io.tidemark.chaos.internal.engine.result.Extent;
import io.tidemark.chaos.internal.engine.result.Gap;
import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.Scope;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.requests.FaultKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The result of one place, as a row of the table of a report. Its texts have no secrets.
 *
 * @param guarantee the worst under all kinds that were chosen
 * @param fault the full name of the first that has caused it; may be empty
 * @param isLeftToOthers whether it is not seen only because another test has had its faults
 * @param cells one for each kind of fault, in the order of the constants
 */
public record Row(Target place, Guarantee guarantee, String fault, boolean isLeftToOthers, List<Cell> cells) {
    /**
     * What the faults of one kind have done to the place.
     *
     * @param worst the worst of those that were tried
     */
    public record Cell(Extent extent, Guarantee worst) {
        /** Returns the result. An unfinished kind has none unless it is bad, because a further fault might have been worse. */
        public Optional<Guarantee> result() {
            return Optional.of(worst)
                    .filter(one -> extent == Extent.FINISHED || one.compareTo(Guarantee.NOT_SEEN) >= 0);
        }

        public String text() {
            return result().map(Guarantee::text).orElse(extent.text());
        }
    }

    /** Returns a row for each place of a run. If one kind is unfinished, or if no fault applies, no place has a guarantee under all. */
    public static Stream<Row> allOf(Report report, Redaction shown) {
        Scope scope = report.scope();
        boolean isLeft = !report.gaps(Gap.Kind.LEFT_TO_OTHER_TEST).isEmpty();
        boolean lacksFaults = isLeft
                || scope.isUnfinished()
                || Extent.haveNoFaults(scope.extents().values());
        return scope.places().entrySet().stream().map(place -> {
            List<Violation> found = report.violations().stream()
                    .filter(one -> one.target().equals(place.getKey()))
                    .toList();
            Guarantee overall = worst(found.stream(), lacksFaults ? Guarantee.NOT_SEEN : place.getValue());
            return new Row(
                    shown.place(place.getKey()),
                    overall,
                    found.stream()
                            .filter(one -> one.guarantee() == overall)
                            .min(Comparator.comparing(Violation::isDoubt))
                            .map(one -> shown.line(one.cause().trial()))
                            .orElse(""),
                    isLeft && found.isEmpty(),
                    Stream.of(FaultKind.values())
                            .map(kind -> new Cell(
                                    scope.extentOf(kind),
                                    scope.extentOf(kind).hasFaults()
                                            ? worst(
                                                    found.stream()
                                                            .filter(one -> report.kindsOf(one)
                                                                    .contains(kind)),
                                                    place.getValue())
                                            : Guarantee.EXACTLY_ONCE))
                            .toList());
        });
    }

    private static Guarantee worst(Stream<Violation> found, Guarantee atBest) {
        return found.map(Violation::guarantee).reduce(atBest, Guarantee::or);
    }

    /** Joins the rows of each place. */
    public static List<Row> byPlace(Stream<Row> rows) {
        return List.copyOf(rows.collect(Collectors.toMap(Row::place, row -> row, Row::with, TreeMap::new))
                .values());
    }

    /** Takes the worse result. A place that a test has left to the others stays unseen only if none of them has it. */
    private Row with(Row later) {
        boolean isWorse =
                isLeftToOthers == later.isLeftToOthers ? later.guarantee.compareTo(guarantee) > 0 : isLeftToOthers;
        Row worst = isWorse ? later : this;
        List<Cell> both = IntStream.range(0, cells.size())
                .mapToObj(i -> new Cell(
                        cells.get(i).extent.with(later.cells.get(i).extent),
                        cells.get(i).worst.or(later.cells.get(i).worst)))
                .toList();
        return new Row(place, worst.guarantee, worst.fault, worst.isLeftToOthers, both);
    }

    public Cell cell(FaultKind kind) {
        return cells.get(kind.ordinal());
    }

    /** Returns the texts of its columns, such as {@code LOST (1)} with the number of the first entry that explains a result. */
    List<String> texts(List<Entry> entries) {
        Stream<String> ofKinds = Stream.of(FaultKind.values())
                .map(kind -> cell(kind).text()
                        + IntStream.range(0, entries.size())
                                .filter(i -> cell(kind).result().isPresent()
                                        && entries.get(i).shows(place, kind, cell(kind).worst))
                                .mapToObj(i -> " (" + (i + 1) + ")")
                                .findFirst()
                                .orElse(""));
        return Stream.concat(Stream.of(place.toString(), guarantee.text()), ofKinds)
                .toList();
    }
}
