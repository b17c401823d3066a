package io.tidemark.junit5.manners;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.forks.BuildRun;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The results of all JVMs of a run, in a hidden file beside its page. Use it under the lock of the folder.
 *
 * <p>The lines of the file are the task, the manners, the ids of the run, and then one for each test.
 */
final class SharedReport {
    private static final int HEADER = 3;

    private final Path page;
    private final List<String> header;
    private final List<TestResult> results;

    private SharedReport(Path page, List<String> header, List<TestResult> results) {
        this.page = page;
        this.header = header;
        this.results = results;
    }

    /**
     * Returns the report that this run has begun, or else an empty one in the place of the task's last run. Another task, or a part of
     * the run with other manners, keeps its own page.
     */
    static SharedReport of(Path folder, BuildRun run, String manners) throws IOException {
        String task = URLEncoder.encode(run.task(), UTF_8);
        String habits = URLEncoder.encode(manners, UTF_8);
        for (int number = 1; ; number++) {
            Path page = ReportOutput.page(folder, number);
            List<String> lines = Files.exists(fileOf(page)) ? Files.readAllLines(fileOf(page)) : List.of();
            if (lines.size() >= HEADER && !lines.get(0).equals(task)) {
                continue;
            }
            Set<String> ids = new LinkedHashSet<>(
                    lines.size() < HEADER ? List.of() : List.of(lines.get(2).split(" ")));
            if (Collections.disjoint(ids, run.ids())) {
                return new SharedReport(page, List.of(task, habits, String.join(" ", run.ids())), List.of());
            }
            if (lines.get(1).equals(habits)) {
                ids.addAll(run.ids());
                return new SharedReport(
                        page,
                        List.of(task, habits, String.join(" ", ids)),
                        lines.stream().skip(HEADER).map(TestResult::parse).toList());
            }
        }
    }

    Path page() {
        return page;
    }

    /** Returns what the run had stored when this object was made. */
    List<TestResult> results() {
        return results;
    }

    /** Stores these results after the earlier ones, and returns them as other JVMs will read them. */
    List<TestResult> add(List<TestResult> more) throws IOException {
        List<String> added = more.stream().map(TestResult::line).toList();
        List<String> lines = new ArrayList<>(header);
        results.forEach(result -> lines.add(result.line()));
        lines.addAll(added);
        Files.write(fileOf(page), lines);
        return added.stream().map(TestResult::parse).toList();
    }

    private static Path fileOf(Path page) {
        return page.resolveSibling("." + String.valueOf(page.getFileName()).replace(".html", ".results"));
    }
}
