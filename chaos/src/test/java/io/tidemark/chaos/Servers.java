package io.tidemark.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Starts PostgreSQL, MariaDB and Redis with {@code .ci/services} before the first test that {@linkplain NeedsServers needs
 * them}, and stops them after the last. If Maven itself runs under that script, the tests use its servers.
 */
public final class Servers implements BeforeAllCallback, BeforeEachCallback {
    private static final String READY = "The servers are ready";

    /**
     * Returns the value of a variable that {@code .ci/services} exports, such as {@code TIDEMARK_REDIS_URL}, and lets replays change
     * the servers of that script.
     */
    public static String variable(String name) {
        String value = exported(name);
        System.setProperty("tidemark.replay.hosts", exported("TIDEMARK_SERVER_ADDRESSES"));
        return value;
    }

    private static String exported(String name) {
        return Objects.requireNonNull(
                System.getProperty(name, System.getenv(name)),
                name + " is not set. Annotate the test with @NeedsServers, or run it under .ci/services");
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        if (System.getenv("TIDEMARK_REDIS_URL") == null) {
            context.getRoot()
                    .getStore(ExtensionContext.Namespace.GLOBAL)
                    .getOrComputeIfAbsent(Script.class, type -> start(), Script.class);
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        beforeAll(context);
    }

    /** The script ends when its input is closed, so also when this JVM is killed. */
    private static Script start() {
        String script = Path.of("..", ".ci", "services").toAbsolutePath().toString();
        String report = "env | grep ^TIDEMARK_; echo " + READY + "; cat";
        StringBuilder output = new StringBuilder();
        try {
            Process process = new ProcessBuilder(script, "sh", "-c", report)
                    .redirectErrorStream(true)
                    .start();
            BufferedReader lines = process.inputReader(UTF_8);
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.equals(READY)) {
                    return new Script(process);
                } else if (line.matches("TIDEMARK_\\w+=.*")) {
                    // The class loader of a mutant has its own static fields, but the same properties.
                    String[] variable = line.split("=", 2);
                    System.setProperty(variable[0], variable[1]);
                } else {
                    output.append('\n').append(line);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot run " + script + ", which needs Linux", e);
        }
        throw new IllegalStateException(script + " has not started the servers:" + output);
    }

    private record Script(Process process) implements AutoCloseable {
        @Override
        public void close() throws IOException, InterruptedException {
            process.getOutputStream().close();
            if (!process.waitFor(60, TimeUnit.SECONDS)) {
                throw new IllegalStateException(
                        "The servers of process " + process.pid() + " have not stopped in 60 s");
            }
        }
    }
}
