package io.tidemark.beside.bench;

import io.tidemark.beside.logbench.LogBenchmark;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures all clusters in turn, each in JVMs of its own, prints a table and writes a page with plots. Arguments: the
 * number of JVMs for each cluster, the number of warm rounds in each JVM, a description of the other cluster, and the
 * megabytes that each round under load writes. With 0, only starts are measured; below 100, the measurements of a fixed
 * large size are left out.
 */
final class Benchmark {
    /** The test kit is measured with the settings of Tidemark's fixture that make a test shorter, and as it comes. */
    private static final List<String> CONTENDERS = List.of("tidemark", "same-settings", "kafka-test-kit");

    private static final int FULL_MEGABYTES = 100;

    private Benchmark() {}

    public static void main(String[] args) throws Exception {
        Results results = new Results();
        for (int fork = 0; fork < Integer.parseInt(args[0]); fork++) {
            for (String contender : CONTENDERS) {
                runInOwnJvm(results, StartMeasurement.class, contender, contender, args[1]);
                runInOwnJvm(results, JUnitMeasurement.class, contender, contender);
            }
        }
        int megabytes = Integer.parseInt(args[3]);
        if (megabytes > 0) {
            // The settings are those of groups, and make no difference here.
            for (String contender : CONTENDERS.subList(0, 2)) {
                runInOwnJvm(results, LoadMeasurement.class, contender, contender, args[1], args[3]);
            }
        }
        if (megabytes >= FULL_MEGABYTES) {
            runInOwnJvm(results, ScaleMeasurement.class, CONTENDERS.get(0), args[1]);
            LogBenchmark.recoveries(
                    Integer.parseInt(args[0]),
                    (isOurs, ms) -> results.add(CONTENDERS.get(isOurs ? 0 : 1), Figure.RECOVERY, ms));
        }
        String conditions = String.format(
                "Nodes and clients in one JVM, beside %s; Java %s, %d cores, %s.",
                args[2],
                System.getProperty("java.version"),
                Runtime.getRuntime().availableProcessors(),
                LocalDate.now(ZoneOffset.UTC));
        Path page = Files.writeString(Path.of("target", "benchmark.html"), results.page(conditions));
        System.out.println(conditions + "\n" + results.table(CONTENDERS) + "\n" + Target.summary(results) + "Plots: "
                + page.toUri());
    }

    private static void runInOwnJvm(Results results, Class<?> main, String contender, String... arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx2g",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=off",
                "-classpath",
                System.getProperty("java.class.path"),
                main.getName()));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader out = process.inputReader()) {
            out.lines().forEach(line -> Figure.read(line, (figure, value) -> results.add(contender, figure, value)));
        }
        if (process.waitFor() != 0) {
            throw new IllegalStateException(main.getSimpleName() + " of [" + contender + "] ended with exit code "
                    + process.exitValue() + "; see its output above");
        }
    }
}
