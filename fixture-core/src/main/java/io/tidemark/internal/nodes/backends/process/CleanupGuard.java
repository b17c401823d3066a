package io.tidemark.internal.nodes.backends.process;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a program if this JVM ends before the guard is closed, also if it is killed. The program can remove what is not a
 * process of this machine, for example containers. Until then only a shell waits, as for processes. Windows has no shell,
 * so there the program starts at once and waits itself.
 *
 * <pre>{@code
 * try (CleanupGuard guard = CleanupGuard.start(RemoveContainers.class, "unix:///var/run/docker.sock", "cluster-7")) {
 *     runContainers();
 * }
 * }</pre>
 */
public final class CleanupGuard implements Closeable {
    /** As for {@link OrphanGuard}, signals are ignored, and the program inherits this. */
    private static final String SCRIPT = "trap '' HUP INT TERM; unset " + String.join(" ", JvmCommand.JVM_VARIABLES)
            + "; read -r closed || exec \"$@\"";

    private final Process waiting;

    private CleanupGuard(Process waiting) {
        this.waiting = waiting;
    }

    /**
     * Starts a guard.
     *
     * @param program a class with a {@code main} method, which needs no class of another jar. It must first read its
     *     input: a byte means that the guard was closed, and the end of the input that this JVM has ended
     * @throws IllegalStateException if the class is not in a jar or folder
     */
    public static CleanupGuard start(Class<?> program, String... arguments) {
        Path location = NodeClassPath.locationOf(program.getName());
        if (location == null) {
            throw new IllegalStateException("The class " + program.getName() + " is not loaded from a jar or folder");
        }
        List<String> command = new ArrayList<>(List.of(
                JvmCommand.java(),
                "-Xmx32m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                location.toString()));
        command.add(program.getName());
        command.addAll(List.of(arguments));
        return new CleanupGuard(Shell.isPresent() ? Shell.start(SCRIPT, command) : startAtOnce(command));
    }

    private static Process startAtOnce(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().keySet().removeAll(JvmCommand.JVM_VARIABLES);
        try {
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot start " + command + ", which cleans up after a killed test", e);
        }
    }

    /** Ends the guard without cleaning up. */
    @Override
    public void close() throws IOException {
        try (OutputStream pipe = waiting.getOutputStream()) {
            pipe.write("closed\n".getBytes(StandardCharsets.US_ASCII));
        }
    }
}
