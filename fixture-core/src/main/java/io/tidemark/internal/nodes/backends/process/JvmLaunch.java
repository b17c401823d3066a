package io.tidemark.internal.nodes.backends.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a JVM with any arguments, and stops it cleanly, on every system. Thread-safe.
 *
 * <p>Windows limits a command line to 32,767 characters, drops quotes from it, and has no SIGTERM. There, the arguments
 * are in a file, and an {@link ExitAgent} stands in for the signal. Other systems get the file for a long command line.
 *
 * <pre>{@code
 * JvmLaunch launch = JvmLaunch.start(command, List.of());
 * launch.terminate();
 * int code = launch.awaitExit();
 * }</pre>
 */
public final class JvmLaunch {
    private static final Logger LOG = LoggerFactory.getLogger(JvmLaunch.class);

    /** Linux allows 128 KiB for one argument, and a character has up to four bytes. */
    private static final int MAX_COMMAND_LINE_CHARS = 30_000;

    private final String name;
    private final Process process;
    private final boolean hasSignals;
    private final @Nullable LaunchFiles files;

    private JvmLaunch(String name, Process process, boolean hasSignals, @Nullable LaunchFiles files) {
        this.name = name;
        this.process = process;
        this.hasSignals = hasSignals;
        this.files = files;
    }

    /**
     * Starts a JVM with the same Java as this one. Its errors are part of its output. Call {@link #awaitExit()} later.
     *
     * @param hiddenVariables the environment variables that the process does not inherit
     */
    public static JvmLaunch start(JvmCommand command, List<String> hiddenVariables) throws IOException {
        return start(command, hiddenVariables, ProcessHandle.current().supportsNormalTermination());
    }

    static JvmLaunch start(JvmCommand command, List<String> hiddenVariables, boolean hasSignals) throws IOException {
        List<String> arguments = command.javaArguments();
        if (hasSignals && String.join(" ", arguments).length() <= MAX_COMMAND_LINE_CHARS) {
            return new JvmLaunch(command.name(), run(command, arguments, hiddenVariables), true, null);
        }
        LaunchFiles files = new LaunchFiles();
        try {
            JvmCommand whole = hasSignals ? command : command.withOptions(files.writeAgent());
            Process process = run(command, List.of(files.writeArguments(whole.javaArguments())), hiddenVariables);
            return new JvmLaunch(command.name(), process, hasSignals, files);
        } catch (IOException | RuntimeException e) {
            files.close();
            throw e;
        }
    }

    private static Process run(JvmCommand command, List<String> arguments, List<String> hiddenVariables)
            throws IOException {
        List<String> line = new ArrayList<>(List.of(JvmCommand.java()));
        line.addAll(arguments);
        ProcessBuilder builder =
                new ProcessBuilder(line).directory(command.folder().toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeAll(hiddenVariables);
        return builder.start();
    }

    public Process process() {
        return process;
    }

    /** Asks the JVM to run its shutdown hooks and to exit, as SIGTERM does. Does not wait. */
    public synchronized void terminate() {
        if (hasSignals) {
            // Unlike the process, its handle leaves the streams open, so the output of the shutdown is read.
            process.toHandle().destroy();
        } else if (files != null && process.isAlive()) {
            try {
                files.requestExit();
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot ask " + name + " to exit", e);
            }
        }
    }

    /** Waits until the JVM has exited, deletes the files of its start, and returns its exit code. */
    public int awaitExit() {
        int code = process.onExit().join().exitValue();
        deleteFiles();
        return code;
    }

    private synchronized void deleteFiles() {
        if (files != null) {
            try {
                files.close();
            } catch (IOException e) {
                LOG.debug("The files that started {} stay until a later test run deletes them", name, e);
            }
        }
    }
}
