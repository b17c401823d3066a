package io.tidemark.chaos.internal.replay.report;

import io.tidemark.chaos.internal.replay.comparison.Target;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The results of the tests of a run, and what they come to together.
 *
 * @param remarks sentences about tests that could not even be recorded
 */
record RunSummary(List<TestSummary> tests, List<String> remarks) {
    static final RunSummary EMPTY = new RunSummary(List.of(), List.of());

    /** The worst result of a place, and the first test that shows it. */
    record Worst(TestSummary.Row row, TestSummary test) {}

    static RunSummary of(TestSummary test) {
        return new RunSummary(List.of(test), List.of());
    }

    RunSummary plus(RunSummary more) {
        return new RunSummary(
                Stream.concat(tests.stream(), more.tests.stream()).toList(),
                Stream.concat(remarks.stream(), more.remarks.stream())
                        .distinct()
                        .toList());
    }

    long replayed() {
        return tests.stream().filter(TestSummary::hasGuarantee).count();
    }

    GuaranteeTable guarantees() {
        return GuaranteeTable.of(
                tests.stream().flatMap(test -> test.rows().stream()).toList(),
                ResultEntry.joined(
                        tests.stream().flatMap(test -> test.entries().stream()).toList()));
    }

    List<TestSummary> testsWith(ResultEntry entry) {
        return tests.stream()
                .filter(test ->
                        test.entries().stream().anyMatch(one -> one.identity().equals(entry.identity())))
                .toList();
    }

    /** Returns a row for each place, the worst first. */
    List<Worst> table() {
        Comparator<Worst> byGuarantee = Comparator.comparing(one -> one.row().guarantee());
        Map<Target, Worst> places = new TreeMap<>();
        for (TestSummary test : tests) {
            test.rows()
                    .forEach(row -> places.merge(
                            row.place(),
                            new Worst(row, test),
                            (first, later) -> later.row().outweighs(first.row()) ? later : first));
        }
        return places.values().stream().sorted(byGuarantee.reversed()).toList();
    }
}
