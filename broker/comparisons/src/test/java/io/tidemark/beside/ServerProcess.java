package io.tidemark.beside;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;

/** A broker of Tidemark or Apache Kafka in a separate JVM, which is killed when this object is closed. */
public final class ServerProcess implements AutoCloseable {
    private static final String CLASS_PATH = System.getProperty("java.class.path");
    private static final int START_SECONDS = 180;
    private static final int STOP_SECONDS = 60;

    /** JVM options of each process. A short test needs a quick compiler; a benchmark needs the optimizing one. */
    private static final List<String> OPTIONS =
            List.of(System.getProperty("io.tidemark.server.options", "-Xmx512m -XX:TieredStopAtLevel=1")
                    .split(" "));

    private final Process process;
    private final Path output;

    private ServerProcess(Process process, Path output) {
        this.process = process;
        this.output = output;
    }

    /** Starts a main class and waits until the broker's metadata contains its own address. */
    static ServerProcess start(String mainClass, Path properties, String bootstrapServers) throws Exception {
        return start(CLASS_PATH, mainClass, properties, bootstrapServers);
    }

    static ServerProcess start(String classPath, String mainClass, Path properties, String bootstrapServers)
            throws Exception {
        ServerProcess server = begin(classPath, mainClass, properties);
        String limitMs = String.valueOf(TimeUnit.SECONDS.toMillis(START_SECONDS));
        Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers, "default.api.timeout.ms", limitMs));
        try {
            // Metadata contains a broker only after it is registered and unfenced.
            CompletableFuture<?> serving = admin.listTopics()
                    .names()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .thenCompose(names ->
                            admin.describeCluster().nodes().toCompletionStage().toCompletableFuture());
            CompletableFuture.anyOf(serving, server.process.onExit().thenApply(ended -> {
                        throw new IllegalStateException(mainClass + " exited with " + ended.exitValue()
                                + " during its start. Output:\n" + server.output());
                    }))
                    .get(START_SECONDS, TimeUnit.SECONDS);
            return server;
        } catch (Exception e) {
            server.close();
            throw new IllegalStateException(mainClass + " did not start. Output:\n" + server.output(), e);
        } finally {
            // Without a limit, it would wait for the answer of a server that has exited.
            admin.close(Duration.ZERO);
        }
    }

    /** Starts a main class without waiting. */
    public static ServerProcess begin(String mainClass, Path properties) throws IOException {
        return begin(CLASS_PATH, mainClass, properties);
    }

    private static ServerProcess begin(String classPath, String mainClass, Path properties) throws IOException {
        Path output = Files.createTempFile(properties.getParent(), mainClass, ".out");
        return new ServerProcess(fork(classPath, output, mainClass, properties.toString()), output);
    }

    /** Runs a main class and waits until it has ended. */
    public static void run(Path folder, String mainClass, String... arguments) throws Exception {
        run(CLASS_PATH, folder, mainClass, arguments);
    }

    static void run(String classPath, Path folder, String mainClass, String... arguments) throws Exception {
        Path output = Files.createTempFile(folder, mainClass, ".out");
        ServerProcess run = new ServerProcess(fork(classPath, output, mainClass, arguments), output);
        try (run) {
            if (!run.process.waitFor(STOP_SECONDS, TimeUnit.SECONDS) || run.process.exitValue() != 0) {
                throw new IllegalStateException(mainClass + " " + List.of(arguments) + " failed:\n" + run.output());
            }
        }
    }

    private static Process fork(String classPath, Path output, String mainClass, String... arguments)
            throws IOException {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(OPTIONS);
        command.addAll(List.of(
                "-XX:+UseSerialGC", "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn", "-cp", classPath, mainClass));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    /** Returns the output of the process: warnings and errors. */
    public String output() {
        try {
            return Files.readString(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the CPU time that the process has used. */
    Duration cpuTime() {
        return process.info().totalCpuDuration().orElseThrow();
    }

    /** Shuts the broker down cleanly. */
    void stop() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException("The server did not stop in " + STOP_SECONDS + " s. Output:\n" + output());
        }
    }

    /** Kills the process. */
    @Override
    public void close() {
        process.destroyForcibly();
        process.onExit().join();
    }
}
