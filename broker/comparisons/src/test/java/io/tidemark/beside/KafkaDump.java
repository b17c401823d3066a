package io.tidemark.beside;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.tools.DumpLogSegments;

/**
 * Runs Apache Kafka's tool {@code DumpLogSegments} in a separate JVM, because it prints to the console of its process.
 */
final class KafkaDump {
    private KafkaDump() {}

    /**
     * Returns the output of the tool for several files, one after the other.
     *
     * @throws IllegalStateException if the tool cannot read one of them
     */
    static List<String> ofAll(List<Path> files, String... options) throws IOException, InterruptedException {
        return dump(files.stream().map(Path::toString).collect(Collectors.joining(",")), options);
    }

    /**
     * Returns the output of the tool for one file.
     *
     * @param options additional options of the tool, such as {@code --print-data-log}
     * @throws IllegalStateException if the tool cannot read the file
     */
    static List<String> of(Path file, String... options) throws IOException, InterruptedException {
        return dump(file.toString(), options);
    }

    private static List<String> dump(String files, String... options) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
                "-cp",
                System.getProperty("java.class.path"),
                DumpLogSegments.class.getName(),
                "--files",
                files));
        command.addAll(List.of(options));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int exit = process.waitFor();
        if (exit != 0) {
            throw new IllegalStateException("DumpLogSegments failed with " + exit + " on " + files + ":\n" + output);
        }
        return output.lines().collect(Collectors.toList());
    }

    /** Returns true if a line of the output reports an error in a file. */
    static boolean isComplaint(String line) {
        return line.contains("isvalid: false")
                || line.contains("ismatch")
                || line.contains("out of order")
                || line.contains("Non-consecutive")
                || line.contains("Exception");
    }

    /** Returns the batches of a segment, one line each. */
    static Stream<String> batches(List<String> dump) {
        return dump.stream().filter(line -> line.startsWith("baseOffset:"));
    }

    /** Returns the records of a segment, one line each. */
    static Stream<String> records(List<String> dump) {
        return dump.stream().filter(line -> line.startsWith("|"));
    }
}
