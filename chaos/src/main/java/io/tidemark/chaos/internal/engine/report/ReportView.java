package io.tidemark.chaos.internal.engine.report;

import io.tidemark.chaos.internal.engine.result.Gap;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.requests.FaultKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A report as people read it: a head, the table of places and kinds of faults, an entry for each mistake or question, and notes. It is
 * printed to the console, to the message of a failure, to Markdown and to {@linkplain ReportPage a page}. Its texts have no secrets.
 *
 * @param rows one for each place
 * @param lists further lines by their heading, which only the files have
 */
public record ReportView(
        List<String> head, List<Row> rows, List<Entry> entries, List<String> notes, Map<String, List<String>> lists) {
    static final List<String> COLUMNS = Stream.concat(
                    Stream.of("place", "overall"), Stream.of(FaultKind.values()).map(FaultKind::text))
            .toList();
    private static final String INDENTATION = "     ";
    private static final int LONGEST_HARM = 300;

    /** Returns the lines for the console. */
    public List<String> lines() {
        return lines(entry -> entry);
    }

    /** @param form returns an entry as it is to be printed */
    public List<String> lines(UnaryOperator<Entry> form) {
        List<String> lines = new ArrayList<>();
        head.forEach(line -> lines.addAll(ConsoleLines.wrapped("", line)));
        lines.addAll(ConsoleLines.table(table()));
        for (int number = 1; number <= entries.size(); number++) {
            Entry entry = form.apply(entries.get(number - 1));
            List<String> details = detailsOf(entry);
            if (number == 1 || !details.isEmpty()) {
                lines.add("");
            }
            lines.addAll(
                    ConsoleLines.wrapped((number < 10 ? "  " : " ") + number + ". ", entry.sentence(), INDENTATION));
            details.forEach(line -> lines.addAll(ConsoleLines.wrapped(INDENTATION, line)));
        }
        if (!entries.isEmpty() && !notes.isEmpty()) {
            lines.add("");
        }
        notes.forEach(note -> lines.addAll(ConsoleLines.wrapped("  ", note)));
        return lines;
    }

    /** Returns the texts of the heading and of each row; nothing if there is no place. */
    private List<List<String>> table() {
        return rows.isEmpty()
                ? List.of()
                : Stream.concat(Stream.of(COLUMNS), rows.stream().map(row -> row.texts(entries)))
                        .toList();
    }

    private static List<String> detailsOf(Entry entry) {
        List<String> lines = new ArrayList<>();
        entry.harms()
                .forEach(harm -> lines.add(harm.place() + " " + harm.guarantee().text() + ": "
                        + Entry.shortened(harm.text(), harm.guarantee(), LONGEST_HARM)));
        lines.addAll(entry.advice());
        if (!entry.paste().isEmpty()) {
            lines.add(entry.beforePaste() + entry.paste());
        }
        return lines;
    }

    /**
     * Returns the report for the summary of a build, without a heading.
     *
     * @param form returns an entry as it is to be printed
     */
    public String markdown(UnaryOperator<Entry> form) {
        StringBuilder out = new StringBuilder();
        head.forEach(line -> out.append(escaped(line)).append("\n\n"));
        List<List<String>> table = new ArrayList<>(table());
        if (!table.isEmpty()) {
            table.add(1, Collections.nCopies(COLUMNS.size(), "---"));
        }
        table.forEach(cells ->
                out.append(cells.stream().map(ReportView::escaped).collect(Collectors.joining(" | ", "| ", " |\n"))));
        out.append('\n');
        for (int number = 1; number <= entries.size(); number++) {
            Entry entry = form.apply(entries.get(number - 1));
            out.append(number)
                    .append(". ")
                    .append(escaped(entry.sentence()))
                    .append('\n')
                    .append(items("    ", detailsOf(entry)));
        }
        out.append('\n').append(items("", notes)).append('\n');
        lists.forEach((heading, lines) ->
                out.append("<details><summary>" + heading + "</summary>\n\n" + items("", lines) + "\n</details>\n\n"));
        return out.toString();
    }

    private static String items(String indentation, List<String> lines) {
        return lines.stream()
                .map(line -> indentation + "- " + escaped(line) + "\n")
                .collect(Collectors.joining());
    }

    /** Returns a text that Markdown shows as it is, with a backslash before each character that could be markup. */
    static String escaped(String text) {
        return text.replaceAll("[\\\\`*_\\[\\]<>&#|~$@!]|:(?=//)|(?<=www)\\.", "\\\\$0");
    }

    /** Returns the lists of some runs: what they have compared, and what they have not. */
    public static Map<String, List<String>> listsOf(List<Report> runs, Redaction shown) {
        Map<String, Function<Report, List<String>>> parts = new LinkedHashMap<>();
        parts.put("Compared", Report::compared);
        parts.put("Set aside", Report::setAside);
        parts.put("Instances that have ended", ReportText::ends);
        parts.put(
                "Repeats after a clean stop",
                run -> run.gaps(Gap.Kind.REPEATED).stream().map(Gap::what).toList());
        parts.put("Suspected", ReportText::suspicions);
        parts.put("Faults that were not tried", run -> ReportText.byReason(run.gaps(Gap.Kind.NOT_TRIED)));
        parts.put("Not checked", run -> ReportText.byReason(run.gaps(Gap.Kind.NOT_CHECKED)));
        Map<String, List<String>> lists = new LinkedHashMap<>();
        parts.forEach((heading, part) -> lists.put(
                heading,
                shown.lines(
                        runs.stream().flatMap(run -> part.apply(run).stream()).distinct())));
        lists.values().removeIf(List::isEmpty);
        return lists;
    }
}
