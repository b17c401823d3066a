package io.tidemark.chaos.internal.replay.report;

import io.tidemark.chaos.internal.engine.report.Entry;
import io.tidemark.chaos.internal.engine.report.ReportPage;
import io.tidemark.internal.support.html.Html;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Prints the summary of a run for the console, as Markdown and as a page. */
final class SummaryText {
    private static final String MORE_INPUT =
            "For these mistakes, send more records, or use ExactlyOnce with inputExample.";
    private static final int MOST_NAMES = 3;

    private SummaryText() {}

    /** Returns the end of the report. The table and the mistakes come last, where the reader of a console looks first. */
    static String closing(RunSummary run) {
        List<String> head = new ArrayList<>(notes(run));
        if (!head.isEmpty()) {
            head.add("");
        }
        head.add(headline(run));
        head.addAll(gaps(run));
        return String.join("\n", run.view(head, List.of()).lines(entry -> withTest(run, entry)));
    }

    /** The result of a test that has a page is in the Markdown beside that page. */
    static String markdown(RunSummary run) {
        return "## " + headline(run) + "\n\n" + run.view(gaps(run), notes(run)).markdown(entry -> withTest(run, entry))
                + run.tests().stream()
                        .filter(test -> test.page().isEmpty())
                        .map(test -> fenced(test.text()))
                        .collect(Collectors.joining());
    }

    /** Returns a block of code. Its fence is longer than any row of backticks in the text. */
    private static String fenced(String text) {
        String fence = "```";
        while (text.contains(fence)) {
            fence += "`";
        }
        return fence + "\n" + text + "\n" + fence + "\n\n";
    }

    private static Entry withTest(RunSummary run, Entry entry) {
        return new Entry(
                entry.sentence() + " See " + run.testsWith(entry).getFirst().name() + ".", List.of(), "");
    }

    /** @param folder that of the page. The links are relative to it, so that they work in the artifact of a build */
    static String html(RunSummary run, Path folder) {
        Function<TestSummary, String> link = test -> test.page().isEmpty()
                ? Html.escaped(test.name())
                : ReportPage.link(
                        folder.toUri().relativize(URI.create(test.page())).toString(), "test", test.name());
        return ReportPage.document(
                headline(run),
                run.view(gaps(run), notes(run)),
                entry -> run.testsWith(entry).stream()
                        .map(link)
                        .collect(Collectors.joining(", ", "<p>The details are on the page of ", ".</p>")),
                Html.element("h2", "The tests")
                        + run.tests().stream()
                                .map(test -> "<li>" + link.apply(test)
                                        + (test.gaps().obstacle().isEmpty() ? "" : ": ")
                                        + Html.escaped(test.gaps().obstacle()) + "</li>")
                                .collect(Collectors.joining("\n", "<ul>", "</ul>\n")));
    }

    private static String headline(RunSummary run) {
        return "Tidemark has replayed " + run.replayed() + " of " + run.tests().size() + " tests";
    }

    static String reliedOn(String rule) {
        return "Relied on: " + rule + ".";
    }

    /** Says which tests the table does not cover, or only in part. */
    private static List<String> gaps(RunSummary run) {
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
        testsByText(run, test -> test.gaps().needsMoreInput())
                .forEach((mistake, tests) -> mistakesByTests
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
            texts.apply(test)
                    .forEach(text -> tests.computeIfAbsent(text, first -> new ArrayList<>())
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
