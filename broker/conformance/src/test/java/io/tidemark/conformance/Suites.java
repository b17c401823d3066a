package io.tidemark.conformance;

import java.io.IOException;
import java.nio.file.Path;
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
    /** Many cases have timeouts that a busy machine exceeds. */
    private static final int TRIES = Integer.getInteger("tries", 3);

    private Suites() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        RunFolder folder = new RunFolder(Path.of(arguments[0]).toAbsolutePath());
        int workers = Integer.parseInt(arguments[1]);
        List<SuiteCase> cases = select(SuiteCase.readAll(), arguments[2]);
        System.out.println("Running " + cases.size() + " cases; outcomes and logs are in " + folder.path());
        List<SuiteCase> open = notAsListed(cases, folder.outcomes());
        for (int attempt = 1; attempt <= TRIES && !open.isEmpty(); attempt++) {
            folder.enqueue(open);
            Worker.runAll(folder, Math.min(workers, folder.batches().size()));
            open = notAsListed(cases, folder.outcomes());
            System.out.println(
                    "Try " + attempt + ": " + (cases.size() - open.size()) + " cases have the listed result");
        }
        Map<String, Outcome> outcomes = folder.outcomes();
        open.forEach(one -> System.out.println("FAILED: " + one.name() + ": " + describe(outcomes.get(one.name()))));
        System.exit(open.isEmpty() ? 0 : 1);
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
                        || outcomes.get(one.name()).hasPassed() != (one.result() == SuiteCase.Result.PASSED))
                .toList();
    }

    private static String describe(@Nullable Outcome outcome) {
        if (outcome == null) {
            return "did not run; see the end of the logs";
        }
        return outcome.hasPassed() ? "passes, but is listed as an exception" : outcome.failure();
    }
}
