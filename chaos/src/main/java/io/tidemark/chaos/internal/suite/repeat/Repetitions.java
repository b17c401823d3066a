package io.tidemark.chaos.internal.suite.repeat;

import io.tidemark.Cluster;
import io.tidemark.broker.text.UserText;
import io.tidemark.chaos.internal.suite.report.EvidenceFiles;
import io.tidemark.chaos.internal.suite.report.RunSettings;
import io.tidemark.internal.support.forks.EvidenceFolder;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Runs a test again, with one more setting. */
public record Repetitions(CheckedTest test) {
    /**
     * @param problem why the test has not passed; empty if it has
     * @param isAborted true if an assumption of the test has ended it
     * @param entries what the test has published for its report
     */
    public record Result(Optional<String> problem, boolean isAborted, Map<String, String> entries) {}

    /** Reads a setting that limits the time for repetitions. Its default is 300 s. */
    public static Duration limitOf(RunSettings settings, String setting) {
        String seconds = settings.values().apply(setting).orElse("300");
        if (!UserText.strip(seconds).matches("\\d{1,9}")) {
            throw new IllegalArgumentException(
                    setting + " must be a number of seconds, or 0 for none, but is [" + seconds + "]");
        }
        return Duration.ofSeconds(Long.parseLong(UserText.strip(seconds)));
    }

    public EvidenceFiles evidenceOf(Cluster cluster) {
        return new EvidenceFiles(cluster, test.settings(), test.name());
    }

    public Result run(String setting, String value) {
        return run(setting, value, Optional.empty());
    }

    /** Interrupts the test after the timeout, unless it has a timeout of its own. */
    public Result run(String setting, String value, Duration timeout) {
        return run(setting, value, Optional.of(timeout));
    }

    private Result run(String setting, String value, Optional<Duration> timeout) {
        if (test.obstacle().isPresent()) {
            return new Result(test.obstacle(), false, Map.of());
        }
        Map<String, String> entries = new HashMap<>();
        Optional<Throwable> thrown =
                test.repeat(Map.of(setting, value, EvidenceFolder.SETTING, EvidenceFolder.OFF), timeout, entries);
        return new Result(
                thrown.map(FailureMark::beginningOf),
                thrown.filter(test::isAbort).isPresent(),
                entries);
    }
}
