package io.tidemark.chaos.internal.suite.nearmiss;

import io.tidemark.Cluster;
import io.tidemark.chaos.internal.engine.run.Interruption;
import io.tidemark.chaos.internal.engine.run.TestBody;
import io.tidemark.chaos.internal.suite.repeat.CheckedTest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The second run of a test, which causes the loss that a near miss came close to. The test may then wait in vain, so it is
 * interrupted when the loss is seen, or when it takes much longer than the first run.
 */
record LossTrial(int clusterNumber, Risk risk, long position, long firstRunMs) {
    /** The configuration parameter with the {@link #text} of the trial. */
    static final String PARAMETER = "io.tidemark.repetition.trial";

    /** The key of the report entry with which the trial says what was lost. */
    static final String LOSS = "loss";

    private static final long SPARE_MS = 30_000;

    static LossTrial parse(String text) {
        String[] parts = text.split(" ", -1);
        return new LossTrial(
                Integer.parseInt(parts[0]), Risk.valueOf(parts[1]), Long.parseLong(parts[2]), Long.parseLong(parts[3]));
    }

    String text() {
        return clusterNumber + " " + risk + " " + position + " " + firstRunMs;
    }

    void run(List<Cluster> clusters, CheckedTest test, TestBody method) throws Throwable {
        CompletableFuture<String> loss = new CompletableFuture<>();
        try (RiskWatch _ = risk.provoke(clusters.get(clusterNumber), new RiskWatch.Trial(position, loss::complete));
                Interruption interruption = new Interruption()) {
            loss.completeOnTimeout("", 2 * firstRunMs + SPARE_MS, TimeUnit.MILLISECONDS)
                    .thenRun(interruption);
            method.run();
        } finally {
            loss.complete("");
            if (!loss.join().isEmpty()) {
                test.publish(LOSS, loss.join());
            }
        }
    }
}
