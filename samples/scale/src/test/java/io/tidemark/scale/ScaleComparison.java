package io.tidemark.scale;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs both suites several times in turn, each in a new JVM, and prints the times of the processes and the ratio of their
 * medians: {@code ScaleComparison FOLDER VERSION PAIRS}. Exits with 1 if a test failed or if Tidemark's suite left
 * something behind, and never because of a time.
 */
final class ScaleComparison {
    private static final String HEAP = "-Xmx512m";

    /** Disables the optimizing compiler for both suites, because the processes are too short to benefit from it. */
    private static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1";

    private ScaleComparison() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        Path folder = Path.of(args[0]);
        System.out.println("Tidemark: 200 tests, a cluster of three brokers for each, " + HEAP);
        System.out.println("spring-kafka-test " + args[1] + ": 5 classes with @EmbeddedKafka(count = 3) each");
        List<Run> ours = new ArrayList<>();
        List<Run> theirs = new ArrayList<>();
        for (int pair = 1; pair <= Integer.parseInt(args[2]); pair++) {
            ours.add(run(folder.resolve("tidemark-" + pair), "tidemark", HEAP));
            theirs.add(run(folder.resolve("embedded-" + pair), "embedded", "-Xmx2g"));
        }
        System.out.println("Tidemark " + ours + ", @EmbeddedKafka " + theirs);
        System.out.printf(
                Locale.ROOT, "Tidemark takes %.2f times as long%n", (double) medianMs(ours) / medianMs(theirs));
        System.exit(Stream.concat(ours.stream(), theirs.stream()).allMatch(Run::passed) ? 0 : 1);
    }

    private static long medianMs(List<Run> runs) {
        return runs.stream().mapToLong(Run::tookMs).sorted().toArray()[runs.size() / 2];
    }

    /**
     * The result of one run of a suite.
     *
     * @param passed true if the process exited with 0
     * @param tookMs the time from the start of the process to its end
     */
    private record Run(boolean passed, long tookMs) {
        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%.1f s%s", tookMs / 1000.0, passed ? "" : " (failed)");
        }
    }

    private static Run run(Path folder, String suite, String heap) throws IOException, InterruptedException {
        Path temporary = Files.createDirectories(folder);
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                heap,
                QUICK_COMPILER,
                "-Djava.io.tmpdir=" + temporary,
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
                "-XX:-UsePerfData",
                "-classpath",
                System.getProperty("java.class.path"),
                SuiteRun.class.getName(),
                suite));
        long start = System.nanoTime();
        int exit = new ProcessBuilder(command).inheritIO().start().waitFor();
        long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
        return new Run(exit == 0, tookMs);
    }
}
