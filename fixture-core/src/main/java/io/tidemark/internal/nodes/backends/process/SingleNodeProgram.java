package io.tidemark.internal.nodes.backends.process;

import io.tidemark.broker.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * Runs a node in a container that is not controlled by a test. Its properties file is copied into the container after the
 * start, because the engine chooses the published ports only then.
 *
 * <pre>{@code
 * JvmCommand command = JvmCommand.ofNode("a node", folder, SingleNodeProgram.class, "/tmp/node.properties");
 * }</pre>
 */
public final class SingleNodeProgram {
    /** The last line of the file, so that it is not read while it is written. */
    public static final String END = "# end of the properties";

    private static final int POLL_MS = 10;

    private SingleNodeProgram() {}

    /** @param arguments the properties file */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path file = Path.of(arguments[0]);
        while (!Files.exists(file) || !Files.readString(file).endsWith(END)) {
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
        Main.main(arguments);
    }
}
