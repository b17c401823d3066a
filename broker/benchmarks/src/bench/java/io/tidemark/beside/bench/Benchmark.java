package io.tidemark.beside.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures all clusters in turn, each in JVMs of its own, prints a table and writes a page with plots. Arguments: the
 * number of JVMs for each cluster, the number of warm rounds in each JVM, a description of the other cluster, and the
 * megabytes that each round under load writes. With 0, only starts and failovers are measured.
 */
final class Benchmark {
    /** The test kit is measured with the settings of Tidemark's fixture that make a test shorter. */
    private static final List<String> CONTENDERS = List.of("tidemark", "same-settings");

    /** The later JVMs only add pairs to the cold figures. */
    private static final int WARM_JVMS = 3;

    /** They warm the brokers of this JVM up, which serve the test on a running cluster. */
    private static final int WARM_UP_TESTS = 5;

    private Benchmark() {}

    public static void main(String[] args) throws Exception {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "off");
        Results results = new Results(CONTENDERS);
        for (int round = 0; round < WARM_UP_TESTS; round++) {
            StartMeasurement.wholeTest(new TidemarkContender(), start -> {});
        }
        int forks = Integer.parseInt(args[0]);
        for (int fork = 0; fork < forks; fork++) {
            System.out.println("Measuring pair " + (fork + 1) + " of " + forks);
            boolean isOursFirst = fork % 2 == 0;
            List<String> order = isOursFirst ? CONTENDERS : List.of(CONTENDERS.get(1), CONTENDERS.get(0));
            for (String contender : order) {
                run(results, StartMeasurement.class, List.of(contender), fork < WARM_JVMS ? args[1] : "0");
            }
            // Tidemark's process runs between the two with which it is compared.
            if (isOursFirst) {
                runOnRunningCluster(results);
            }
            for (String contender : order) {
                run(results, JUnitMeasurement.class, List.of(contender));
            }
            if (!isOursFirst) {
                runOnRunningCluster(results);
            }
        }
        run(results, FailoverMeasurement.class, CONTENDERS, args[1]);
        int megabytes = Integer.parseInt(args[3]);
        if (megabytes > 0) {
            run(results, LoadMeasurement.class, CONTENDERS, args[1], args[3]);
        }
        String conditions = String.format(
                "Nodes and clients in one JVM, beside the test kit of %s (same-settings); Java %s, %d cores, %s.",
                args[2],
                System.getProperty("java.version"),
                Runtime.getRuntime().availableProcessors(),
                LocalDate.now(ZoneOffset.UTC));
        Path page = Files.writeString(Path.of("target", "benchmark.html"), results.page(conditions));
        System.out.println(
                conditions + "\n" + results.table() + "\n" + results.coldRatios() + "\nPlots: " + page.toUri());
    }

    private static void runOnRunningCluster(Results results) throws Exception {
        try (Contender.Running running = new TidemarkContender().start(3)) {
            run(results, JUnitMeasurement.class, CONTENDERS.subList(0, 1), running.bootstrapServers());
        }
    }

    /** Runs a measurement in one JVM for each contender. The JVMs take {@link Turns} until all have ended. */
    static void run(Results results, Class<?> main, List<String> contenders, String... arguments)
            throws IOException, InterruptedException {
        Turns.awaitIdle();
        Map<String, Process> jvms = new LinkedHashMap<>();
        try {
            Deque<String> running = new ArrayDeque<>(contenders);
            for (String next = running.poll(); next != null; next = running.poll()) {
                String contender = next;
                Process jvm = jvms.get(contender);
                if (jvm == null) {
                    jvm = fork(main, contender, arguments);
                    jvms.put(contender, jvm);
                } else {
                    Turns.give(jvm);
                }
                if (Turns.follow(
                        jvm, line -> Figure.read(line, (figure, value) -> results.add(contender, figure, value)))) {
                    running.add(contender);
                } else if (jvm.waitFor() != 0) {
                    throw new IllegalStateException(main.getSimpleName() + " of [" + contender
                            + "] ended with exit code " + jvm.exitValue() + "; see its output above");
                }
            }
        } finally {
            jvms.values().forEach(Process::destroy);
        }
    }

    private static Process fork(Class<?> main, String contender, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx2g",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=off",
                "-classpath",
                System.getProperty("java.class.path"),
                main.getName(),
                contender));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }
}
