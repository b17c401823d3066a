package io.tidemark.chaos.internal.suite.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.chaos.internal.engine.forks.BuildRun;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The results of all JVMs of a run, in a hidden file beside its page. Use it under the lock of the folder.
 *
 * <p>The lines of the file are the task, the manners, the ids of the run, its {@link RunProgress}, and then one for each test.
 */
final class SharedReport {
    private static final int HEADER = 4;

    private final Path page;
    private final List<String> header;
    private final RunProgress progress;
    private final List<TestResult> results;

    private SharedReport(Path page, List<String> header, RunProgress progress, List<TestResult> results) {
        this.page = page;
        this.header = header;
        this.progress = progress;
        this.results = results;
    }

    /**
     * Returns the report that this run has begun, or else an empty one in the place of the task's last run. Another task, or a part of
     * the run with other manners, keeps its own page.
     *
     * @param keepsOtherManners true if the page of a last run with other manners gets another number, instead of being replaced
     */
    static SharedReport of(Path folder, BuildRun run, String manners, boolean keepsOtherManners) throws IOException {
        String task = URLEncoder.encode(run.task(), UTF_8);
        String habits = URLEncoder.encode(manners, UTF_8);
        for (int number = 1; ; number++) {
            Path page = ReportOutput.page(folder, number);
            List<String> lines = linesOf(page);
            if (lines.size() >= HEADER && !lines.get(0).equals(task)) {
                continue;
            }
            Set<String> ids = new LinkedHashSet<>(
                    lines.size() < HEADER ? List.of() : List.of(lines.get(2).split(" ")));
            if (Collections.disjoint(ids, run.ids())) {
                if (keepsOtherManners && lines.size() >= HEADER && !lines.get(1).equals(habits)) {
                    moveAside(folder, number, List.of(task, habits));
                }
                return new SharedReport(
                        page, List.of(task, habits, String.join(" ", run.ids())), RunProgress.NONE, List.of());
            }
            if (lines.get(1).equals(habits)) {
                ids.addAll(run.ids());
                return new SharedReport(
                        page,
                        List.of(task, habits, String.join(" ", ids)),
                        RunProgress.parse(lines.get(3)),
                        lines.stream().skip(HEADER).map(TestResult::parse).toList());
            }
        }
    }

    /** Moves a report to the place of the one that the new run outdates, or else to the next free number. */
    private static void moveAside(Path folder, int from, List<String> outdatedHeader) throws IOException {
        Path page = ReportOutput.page(folder, from);
        for (int number = from + 1; ; number++) {
            Path target = ReportOutput.page(folder, number);
            List<String> lines = linesOf(target);
            if (lines.isEmpty() ? !Files.exists(target) : Collections.indexOfSubList(lines, outdatedHeader) == 0) {
                Files.deleteIfExists(target);
                if (Files.exists(page)) {
                    Files.move(page, target);
                    Files.move(fileOf(page), fileOf(target), StandardCopyOption.REPLACE_EXISTING);
                }
                return;
            }
        }
    }

    private static List<String> linesOf(Path page) throws IOException {
        return Files.exists(fileOf(page)) ? Files.readAllLines(fileOf(page)) : List.of();
    }

    Path page() {
        return page;
    }

    /** Returns what the run had stored when this object was made. */
    List<TestResult> results() {
        return results;
    }

    RunProgress progress() {
        return progress;
    }

    /** Stores these results after the earlier ones, and returns them as other JVMs will read them. */
    List<TestResult> add(List<TestResult> more, RunProgress made) throws IOException {
        List<String> added = more.stream().map(TestResult::line).toList();
        List<String> lines = new ArrayList<>(header);
        lines.add(progress.plus(made).line());
        results.forEach(result -> lines.add(result.line()));
        lines.addAll(added);
        Files.write(fileOf(page), lines);
        return added.stream().map(TestResult::parse).toList();
    }

    private static Path fileOf(Path page) {
        return page.resolveSibling("." + String.valueOf(page.getFileName()).replace(".html", ".results"));
    }
}
