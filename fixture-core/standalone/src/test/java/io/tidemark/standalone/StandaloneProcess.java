package io.tidemark.standalone;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The program as a process of its own, started from the file that the build has made. */
final class StandaloneProcess implements AutoCloseable {
    private static final String JAR = System.getProperty("io.tidemark.jar", "target/tidemark.jar");
    private static final int STOP_SECONDS = 60;

    private final Process process;
    private final BufferedReader output;
    private final Map<String, String> lines = new TreeMap<>();
    private final HttpClient http = HttpClient.newHttpClient();

    private StandaloneProcess(Process process) {
        this.process = process;
        this.output = process.inputReader();
    }

    /** Starts the program without waiting for it. */
    static StandaloneProcess start(Path temporaryFolder, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djava.io.tmpdir=" + temporaryFolder,
                "-XX:TieredStopAtLevel=1",
                "-jar",
                JAR));
        command.addAll(List.of(options));
        return new StandaloneProcess(new ProcessBuilder(command).start());
    }

    /** Waits for the line with the address, and returns the address. */
    String awaitBootstrapServers() throws IOException {
        while (!lines.containsKey("bootstrap.servers")) {
            String line = output.readLine();
            if (line == null) {
                throw new IOException("The program has ended: " + errors());
            }
            String[] parts = line.split("=", 2);
            lines.put(parts[0], parts[1]);
        }
        return lines.get("bootstrap.servers");
    }

    /** Returns the names and values that the program has printed until it was ready. */
    Map<String, String> printed() {
        return Map.copyOf(lines);
    }

    /** Sends a request to the HTTP control interface. */
    HttpResponse<String> send(String httpMethod, String path) throws IOException, InterruptedException {
        return send(httpMethod, path, BodyPublishers.noBody());
    }

    HttpResponse<String> send(String httpMethod, String path, HttpRequest.BodyPublisher body)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(lines.get("control.url") + path));
        request.method(httpMethod, body);
        return http.send(request.build(), BodyHandlers.ofString());
    }

    /** Returns everything that the program has written to its standard error. It must have ended. */
    String errors() throws IOException {
        try (InputStream errors = process.getErrorStream()) {
            return new String(errors.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    void terminate() {
        // The process itself would also close the streams from which its output is read.
        process.toHandle().destroy();
    }

    void endInput() throws IOException {
        process.getOutputStream().close();
    }

    /** Waits for the end of the process and returns its exit code. */
    int awaitExit() throws InterruptedException {
        if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
            throw new AssertionError("The program still runs after " + STOP_SECONDS + " s");
        }
        return process.exitValue();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
