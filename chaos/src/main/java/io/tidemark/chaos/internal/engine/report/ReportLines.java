package io.tidemark.chaos.internal.engine.report;

import io.tidemark.chaos.internal.engine.result.Coverage;
import io.tidemark.chaos.internal.engine.result.Report;
import java.util.AbstractList;
import java.util.List;
import java.util.Optional;

/**
 * Lines of a verdict, with the report behind them. A verdict is a released record, and one more component would break the
 * record patterns in users' programs.
 *
 * <p>A copy of a verdict may have only the texts, and must conclude the same. So the texts carry fixed marks, which are read only
 * for such a copy.
 */
public final class ReportLines extends AbstractList<String> {
    /** Marks a gap of the kind {@code NOT_SHOWN} among the unknown outcomes of a verdict. */
    private static final String NOT_SHOWN = "not shown: ";
    /** Marks it among the kills that a repeated test has left out. */
    public static final String NOTHING_SHOWN = "nothing shown: ";

    private static final String TRIED = "\n  tried:";
    private static final String PAGE = "\n  page: ";

    private final List<String> lines;
    private final Report report;
    private final Optional<Report> brief;

    public ReportLines(List<String> lines, Report report) {
        this(lines, report, Optional.empty());
    }

    /** @param brief the report as a short failure shows it; empty if the failure has the whole report */
    public ReportLines(List<String> lines, Report report, Optional<Report> brief) {
        this.brief = brief;
        this.lines = List.copyOf(lines);
        this.report = report;
    }

    /** Returns an unmodifiable list that keeps the report, if there is one. */
    public static List<String> copyOf(List<String> lines) {
        return lines instanceof ReportLines ? lines : List.copyOf(lines);
    }

    /** Returns the report. For plain lines it has only gaps, and a line without a mark is an unknown outcome. */
    public static Report reportOf(List<String> lines) {
        if (lines instanceof ReportLines known) {
            return known.report;
        }
        Coverage coverage = new Coverage();
        for (String line : lines) {
            if (line.startsWith(NOT_SHOWN) || line.startsWith(NOTHING_SHOWN)) {
                coverage.notShown(line);
            } else {
                coverage.unknown(line);
            }
        }
        return coverage.report("", 0, 0, List.of());
    }

    /** Returns the report as a short failure shows it; nothing for plain lines. */
    public static Optional<Report> briefOf(List<String> lines) {
        return lines instanceof ReportLines known ? known.brief : Optional.empty();
    }

    /** Returns the summary of a verdict. It has the heading "tried" only if a trial has disturbed the application. */
    public static String summaryOf(Report report) {
        String summary = ReportText.summary(report);
        return report.hasDisturbingTrial() ? summary : summary.replace(TRIED, "\n  only input was tried:");
    }

    public static boolean hasDisturbingTrial(String summary, List<String> lines) {
        return reportOf(lines).hasDisturbingTrial() || summary.contains(TRIED);
    }

    /** Returns the address of the page of a verdict. */
    public static Optional<String> pageOf(String summary, List<String> lines) {
        if (lines instanceof ReportLines known) {
            return Optional.of(known.report.page()).filter(page -> !page.isEmpty());
        }
        int start = summary.lastIndexOf(PAGE + "file:");
        return start < 0
                ? Optional.empty()
                : Optional.of(summary.substring(start + PAGE.length()).split("\\s", 2)[0]);
    }

    @Override
    public String get(int index) {
        return lines.get(index);
    }

    @Override
    public int size() {
        return lines.size();
    }
}
