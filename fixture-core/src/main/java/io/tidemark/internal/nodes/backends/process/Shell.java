package io.tidemark.internal.nodes.backends.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The POSIX shell of this system. Java itself cannot send signals such as SIGSTOP. The shell's own {@code kill} is
 * there on every system, also where the program {@code kill} is not installed.
 */
final class Shell {
    private static final Path PROGRAM = Path.of("/bin/sh");

    private Shell() {}

    /** Returns false on Windows, and in images of containers that only have a JRE. */
    static boolean isPresent() {
        return Files.isExecutable(PROGRAM);
    }

    /** @throws UnsupportedOperationException on Windows */
    static void requirePresent(String purpose) {
        if (!isPresent()) {
            throw new UnsupportedOperationException("Windows has no signals, so there is no " + purpose
                    + ". Run this test on Linux or macOS, or with nodes in the JVM of the test");
        }
    }

    /** Starts a script. Its input is a pipe from this JVM, and its output is discarded. */
    static Process start(String script) {
        return start(script, List.of());
    }

    /** Starts a script like {@link #start(String)}, with arguments. */
    static Process start(String script, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(PROGRAM.toString(), "-c", script, "tidemark"));
        command.addAll(arguments);
        try {
            return new ProcessBuilder(command)
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot run /bin/sh, which controls the processes of nodes", e);
        }
    }

    /** Runs a script and waits until it has ended. Its failure is ignored, because its process may have ended. */
    static void run(String script) {
        NodeProcess.awaitEnd(start(script).onExit(), "/bin/sh to run [" + script + "]");
    }
}
