package io.tidemark.chaos.internal.replay.report;

import io.tidemark.chaos.internal.engine.report.ConsoleLines;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The words for the summary of a run, which the console and all files share. */
final class SummaryText {
    private static final String MORE_INPUT =
            "For these mistakes, send more records, or use ExactlyOnce with inputExample.";
    private static final int MOST_NAMES = 3;

    private SummaryText() {}

    /** Returns the result of a test, and the address of its page. */
    static String of(TestSummary test) {
        return String.join("\n", test.lines()) + (test.page().isEmpty() ? "" : "\n  " + test.page());
    }

    /** Returns the end of the report. The table and the mistakes come last, where the reader of a console looks first. */
    static String closing(RunSummary run) {
        List<String> lines = new ArrayList<>();
        notes(run).forEach(note -> lines.addAll(ConsoleLines.wrapped("", note)));
        if (!lines.isEmpty()) {
            lines.add("");
        }
        lines.add(headline(run));
        gaps(run).forEach(gap -> lines.addAll(ConsoleLines.wrapped("", gap)));
        GuaranteeTable table = run.guarantees();
        lines.addAll(ConsoleLines.table(table.texts()));
        if (!table.entries().isEmpty()) {
            lines.add("");
        }
        for (int i = 0; i < table.entries().size(); i++) {
            lines.addAll(ResultText.heading(i + 1, withTest(run, table.entries().get(i))));
        }
        return String.join("\n", lines);
    }

    static String withTest(RunSummary run, ResultEntry entry) {
        return entry.sentence() + " See " + run.testsWith(entry).get(0).name() + ".";
    }

    static String headline(RunSummary run) {
        return "Tidemark has replayed " + run.replayed() + " of " + run.tests().size() + " tests";
    }

    static String reliedOn(String rule) {
        return "Relied on: " + rule + ".";
    }

    /** Says which tests the table does not cover, or only in part. */
    static List<String> gaps(RunSummary run) {
        List<String> lines = new ArrayList<>();
        testsByText(run, SummaryText::gapOf)
                .forEach((gap, tests) -> lines.add(
                        tests.size() + (tests.size() == 1 ? " test " : " tests ") + gap + ": " + names(tests) + "."));
        lines.addAll(run.remarks());
        return lines;
    }

    private static List<String> gapOf(TestSummary test) {
        if (test.hasGuarantee()) {
            return test.gaps().obstacle().isEmpty() && !test.isUnfinished()
                    ? List.of()
                    : List.of("got only a part of the replays");
        }
        return List.of(
                test.gaps().obstacle().isEmpty() && !test.gaps().sameStepsAs().isEmpty()
                        ? "only repeated the steps of another"
                        : "got no guarantee");
    }

    /** Returns each note once. One that does not hold for all tests names its tests. */
    static List<String> notes(RunSummary run) {
        List<String> lines = new ArrayList<>();
        long compared =
                run.tests().stream().filter(test -> !test.rows().isEmpty()).count();
        testsByText(run, test -> test.gaps().reliedOn())
                .forEach((rule, tests) -> lines.add(reliedOn(rule) + scope(tests, compared)));

        long disturbed = run.tests().stream()
                .filter(test -> !test.gaps().needsMoreInput().isEmpty())
                .count();
        Map<List<String>, List<String>> mistakesByTests = new LinkedHashMap<>();
        testsByText(run, test -> test.gaps().needsMoreInput()).forEach((mistake, tests) -> mistakesByTests
                .computeIfAbsent(tests, first -> new ArrayList<>())
                .add(mistake));
        mistakesByTests.forEach((tests, mistakes) -> lines.add("Needs more input: the records are too few to show "
                + String.join(", or ", mistakes) + "." + scope(tests, disturbed)));
        if (disturbed > 0) {
            lines.add(MORE_INPUT);
        }
        return lines;
    }

    private static String scope(List<String> tests, long all) {
        return tests.size() == all ? "" : " This applies to " + names(tests) + ".";
    }

    private static Map<String, List<String>> testsByText(RunSummary run, Function<TestSummary, List<String>> texts) {
        Map<String, List<String>> tests = new LinkedHashMap<>();
        for (TestSummary test : run.tests()) {
            texts.apply(test).forEach(text -> tests.computeIfAbsent(text, first -> new ArrayList<>())
                    .add(test.name()));
        }
        return tests;
    }

    /** The invocations of a parameterized test have one name. */
    private static String names(List<String> tests) {
        List<String> first = tests.stream().distinct().limit(MOST_NAMES).toList();
        long more = tests.stream().filter(test -> !first.contains(test)).count();
        return String.join(", ", first) + (more == 0 ? "" : " and " + more + " more");
    }
}
