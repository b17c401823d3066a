package io.tidemark.gallery;

import io.tidemark.Cluster;
import java.util.Locale;
import java.util.Map;

/** Measures default verdicts on correct applications, whose clients have Kafka's default timing. */
public final class VerdictBenchmark {
    private VerdictBenchmark() {}

    /** @param arguments the number of instances, 1 by default */
    public static void main(String[] arguments) throws Exception {
        // Threads of killed Spring applications would keep the JVM alive, also after a failure.
        Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            System.exit(1);
        });
        measure(arguments.length == 0 ? 1 : Integer.parseInt(arguments[0]));
        System.exit(0);
    }

    private static void measure(int instances) throws Exception {
        System.out.println(
                "| application, " + instances + " instance(s) | 200 records | 2,000 records |\n|---|---|---|");
        for (Pair pair : Pair.chosen().toList()) {
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %.1f s | %.1f s |%n",
                    pair,
                    seconds(pair, instances, 200),
                    seconds(pair, instances, 2_000));
        }
    }

    private static double seconds(Pair pair, int instances, int records) throws Exception {
        try (Database database = new Database();
                Cluster cluster = pair.start(Cluster.builder().brokers(3).seed(1), 2)) {
            long startNanos = System.nanoTime();
            pair.test(cluster, database)
                    .records(records)
                    .pipeline(instances, pair.application.pipeline(pair.ledgerUrl(database), false, Map.of()))
                    .verdict()
                    .assertHolds();
            return (System.nanoTime() - startNanos) / 1e9;
        }
    }
}
