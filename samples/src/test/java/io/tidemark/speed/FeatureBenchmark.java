package io.tidemark.speed;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs each {@link Series} in a new JVM with 512 MB of heap, and prints the {@link Summary}. It fails only if a feature does. The system
 * properties are:
 *
 * <ul>
 *   <li>{@code bench.series} and {@code bench.features}: regular expressions for the names of those that run;
 *   <li>{@code bench.percent}: scales all sizes, so that a run can have sizes that nobody has tuned to;
 *   <li>{@code bench.sizes}: how many of the three sizes run.
 * </ul>
 */
public final class FeatureBenchmark {
    private FeatureBenchmark() {}

    private static List<Series> all() {
        List<Series> all = new ArrayList<>();
        // Each class with series has a line here.
        all.addAll(LogSeries.all());
        all.addAll(ClaimSeries.all());
        all.addAll(GroupSeries.all());
        all.addAll(FaultSeries.all());
        all.addAll(RegistrySeries.all());
        all.addAll(ProgramSeries.all());
        all.addAll(CheckSeries.all());
        all.addAll(EvidenceSeries.all());
        return all;
    }

    /** @param arguments none; a JVM for one series gets its name, and the file for its timings */
    public static void main(String[] arguments) throws Exception {
        if (arguments.length > 0) {
            Series series = all().stream()
                    .filter(candidate -> candidate.name().equals(arguments[0]))
                    .findFirst()
                    .orElseThrow();
            try (var out = new ObjectOutputStream(Files.newOutputStream(Path.of(arguments[1])))) {
                out.writeObject(time(series).toArray(Timing[]::new));
            }
            return;
        }
        Summary summary = new Summary();
        List<String> failed = new ArrayList<>();
        for (Series series : all()) {
            if (series.name().matches(System.getProperty("bench.series", ".*")) && !fork(series, summary)) {
                failed.add(series.name());
            }
        }
        summary.print();
        if (!failed.isEmpty()) {
            throw new IllegalStateException("These series have failed: " + failed);
        }
    }

    private static List<Timing> time(Series series) throws Exception {
        int size = Math.max(1, series.usualSize() * Integer.getInteger("bench.percent", 100) / 100);
        List<Timing> timings = new ArrayList<>();
        for (int step = 0; step < Integer.getInteger("bench.sizes", 3); step++, size *= 10) {
            Bench bench = new Bench(series, size);
            series.script().run(bench);
            timings.addAll(bench.timings());
        }
        return timings;
    }

    /** Returns false if the series has failed. */
    private static boolean fork(Series series, Summary summary)
            throws IOException, InterruptedException, ClassNotFoundException {
        Path file = Files.createTempFile("timings", null);
        try {
            Stream<String> java = Stream.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Xmx512m",
                    "-XX:+ExitOnOutOfMemoryError",
                    "-Dorg.slf4j.simpleLogger.defaultLogLevel=error");
            Stream<String> properties = System.getProperties().stringPropertyNames().stream()
                    .filter(name -> name.startsWith("bench."))
                    .map(name -> "-D" + name + "=" + System.getProperty(name));
            Stream<String> main = Stream.of(
                    "-cp",
                    System.getProperty("java.class.path"),
                    FeatureBenchmark.class.getName(),
                    series.name(),
                    file.toString());
            List<String> command =
                    Stream.of(java, properties, main).flatMap(part -> part).toList();
            if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
                return false;
            }
            try (var in = new ObjectInputStream(Files.newInputStream(file))) {
                summary.add(series, List.of((Timing[]) in.readObject()));
            }
            return true;
        } finally {
            Files.delete(file);
        }
    }
}
