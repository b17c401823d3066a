package io.tidemark.chaos.internal.replay.report;

import io.tidemark.chaos.internal.replay.comparison.Guarantee;
import io.tidemark.chaos.internal.replay.comparison.Target;
import io.tidemark.requests.FaultKind;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The result of each place under all faults and under each kind, for one test or for a run.
 *
 * @param entries the mistakes, to whose numbers the cells refer
 */
record GuaranteeTable(Map<Target, TestSummary.Row> places, List<ResultEntry> entries) {
    static final List<String> COLUMNS = Stream.concat(
                    Stream.of("place", "overall"), Stream.of(FaultKind.values()).map(FaultKind::text))
            .toList();

    static GuaranteeTable of(List<TestSummary.Row> rows, List<ResultEntry> entries) {
        Map<Target, TestSummary.Row> places = new TreeMap<>();
        rows.forEach(row -> places.merge(row.place(), row, TestSummary.Row::with));
        return new GuaranteeTable(places, entries);
    }

    /** Leaves out the places whose faults another test has had. */
    static GuaranteeTable ofOneTest(List<TestSummary.Row> rows, List<ResultEntry> entries) {
        return of(rows.stream().filter(row -> !row.isLeftToOthers()).toList(), entries);
    }

    Cell cell(Target place, FaultKind kind) {
        return rowOf(place).cells().get(kind.ordinal());
    }

    Guarantee overall(Target place) {
        return rowOf(place).guarantee();
    }

    private TestSummary.Row rowOf(Target place) {
        return Objects.requireNonNull(places.get(place));
    }

    /** Returns for example {@code LOST (1)}, with the number of the first entry that explains it. */
    String text(Target place, FaultKind kind) {
        Cell cell = cell(place, kind);
        return cell.text()
                + IntStream.range(0, entries.size())
                        .filter(i -> cell.result().isPresent() && entries.get(i).shows(place, kind, cell.worst()))
                        .mapToObj(i -> " (" + (i + 1) + ")")
                        .findFirst()
                        .orElse("");
    }

    /** Returns the texts of the heading and of each row; nothing if there is no place. */
    List<List<String>> texts() {
        Stream<List<String>> rows = places.keySet().stream().map(place -> Stream.concat(
                        Stream.of(place.toString(), overall(place).text()),
                        Stream.of(FaultKind.values()).map(kind -> text(place, kind)))
                .toList());
        return places.isEmpty()
                ? List.of()
                : Stream.concat(Stream.of(COLUMNS), rows).toList();
    }
}
