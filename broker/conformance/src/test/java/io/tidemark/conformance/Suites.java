package io.tidemark.conformance;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs cases, and fails unless each has the result that the list says. The arguments are the folder of the run, the number
 * of workers, and a regular expression for the names. Cases that have their result in that folder do not run again.
 */
public final class Suites {
    private static final int TRIES_OF_A_FLAKY_CASE = 3;

    /** Runs cases, and adds their outcomes to the folder. */
    interface Runner {
        void run(List<SuiteCase> cases) throws IOException, InterruptedException;
    }

    private Suites() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        RunFolder folder = new RunFolder(Path.of(arguments[0]).toAbsolutePath());
        int workers = Integer.parseInt(arguments[1]);
        List<SuiteCase> cases = select(SuiteCase.readAll(), arguments[2]);
        System.out.println("Running " + cases.size() + " cases; outcomes and logs are in " + folder.path());
        List<SuiteCase> retries = run(cases, folder, due -> {
            folder.enqueue(due);
            Worker.runAll(folder, Math.min(workers, folder.batches().size()));
        });
        Map<String, Outcome> outcomes = folder.outcomes();
        List<SuiteCase> open = notAsListed(cases, outcomes);
        retries.forEach(one -> System.out.println("Tried again: " + one.name() + ": " + one.reason()));
        open.forEach(one -> System.out.println("FAILED: " + one.name() + ": " + describe(outcomes.get(one.name()))));
        System.out.printf(
                "Result: %d of %d cases have the listed result, with %d retries of flaky cases%n",
                cases.size() - open.size(), cases.size(), retries.size());
        System.exit(open.isEmpty() ? 0 : 1);
    }

    /** Runs the cases that lack their result once, and the flaky ones again if they fail. Returns a case for each retry. */
    static List<SuiteCase> run(List<SuiteCase> cases, RunFolder folder, Runner runner)
            throws IOException, InterruptedException {
        List<SuiteCase> retries = new ArrayList<>();
        List<SuiteCase> due = notAsListed(cases, folder.outcomes());
        for (int attempt = 1; attempt <= TRIES_OF_A_FLAKY_CASE && !due.isEmpty(); attempt++) {
            if (attempt > 1) {
                retries.addAll(due);
            }
            runner.run(due);
            due = notAsListed(due, folder.outcomes()).stream()
                    .filter(one -> one.result() == SuiteCase.Result.FLAKY)
                    .toList();
        }
        return retries;
    }

    static List<SuiteCase> select(List<SuiteCase> all, String names) {
        Predicate<String> matches = Pattern.compile(names).asPredicate();
        List<SuiteCase> cases = all.stream()
                .filter(one -> one.result() != SuiteCase.Result.LEFT_OUT && matches.test(one.name()))
                .toList();
        if (cases.isEmpty()) {
            throw new IllegalArgumentException("No case of results.tsv that can run matches [" + names + "]");
        }
        return cases;
    }

    static List<SuiteCase> notAsListed(List<SuiteCase> cases, Map<String, Outcome> outcomes) {
        return cases.stream()
                .filter(one -> !outcomes.containsKey(one.name())
                        || outcomes.get(one.name()).hasPassed() != one.shouldPass())
                .toList();
    }

    private static String describe(@Nullable Outcome outcome) {
        if (outcome == null) {
            return "did not run; see the end of the logs";
        }
        return outcome.hasPassed() ? "passes, but is listed as an exception" : outcome.failure();
    }
}
