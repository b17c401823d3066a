package io.tidemark.internal.nodes.backends.process;

import io.tidemark.internal.content.logged.DivertedConsole;
import io.tidemark.internal.support.waiting.Deadline;
import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a user's program, with all processes that it starts. Its output is logged at DEBUG. Call {@link #kill} at
 * the end, also after an exit. Thread-safe.
 */
public final class RunningProgram {
    private static final Logger LOG = LoggerFactory.getLogger(RunningProgram.class);
    private static final int MOST_LINE_CHARS = 2_000;
    private static final long WATCH_MS = 250;
    private static final long POLL_MS = 10;
    private static final long LAST_OUTPUT_MS = 2_000;
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(30);

    private final Process root;
    private final Process printer;
    private final @Nullable JvmLaunch jvm;
    private final ProcessTree tree;
    private final OrphanGuard guard = OrphanGuard.start();
    private final ProcessOutput output = new ProcessOutput();
    private final Thread reader;
    private final String name;

    private RunningProgram(String name, Process root, Process printer, @Nullable JvmLaunch jvm, Logger log) {
        this.name = name;
        this.root = root;
        this.printer = printer;
        this.jvm = jvm;
        tree = new ProcessTree(root.toHandle());
        reader = new Thread(() -> read(log), "output of " + name);
        reader.setDaemon(true);
    }

    /** Starts a Java program. */
    public static RunningProgram start(JvmCommand command, Logger log) throws IOException {
        JvmLaunch jvm = JvmLaunch.start(command, List.of());
        return new RunningProgram(command.name(), jvm.process(), jvm.process(), jvm, log).watched(false);
    }

    /** Starts a command line with exactly these environment variables. */
    public static RunningProgram start(
            List<String> command, File directory, Map<String, String> environment, Logger log) throws IOException {
        if (!directory.isDirectory()) {
            throw new IOException("its working directory " + directory + " does not exist");
        }
        File program = Executables.find(command.getFirst(), directory, environment)
                .orElseThrow(() -> new IOException("there is no such executable file. A name must be on the PATH, and a"
                        + " relative path starts at " + directory + ". Install the program, and pass each argument as"
                        + " a string of its own"));
        List<String> line = new ArrayList<>(command);
        line.set(0, program.getPath());
        Optional<File> setsid = tool("setsid");
        setsid.ifPresent(tool -> line.add(0, tool.getPath()));
        ProcessBuilder builder = new ProcessBuilder(line).directory(directory).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(environment);
        List<ProcessBuilder> builders = new ArrayList<>(List.of(builder));
        // Java closes the pipe of a process at its exit, so a child that logs its shutdown would die of SIGPIPE.
        tool("cat").ifPresent(cat -> builders.add(new ProcessBuilder(cat.getPath()).redirectError(Redirect.DISCARD)));
        List<Process> started = ProcessBuilder.startPipeline(builders);
        return new RunningProgram(command.getFirst(), started.getFirst(), started.getLast(), null, log)
                .watched(setsid.isPresent());
    }

    private static Optional<File> tool(String name) {
        return Shell.isPresent() ? Executables.find(name, new File("/"), Map.of()) : Optional.empty();
    }

    private RunningProgram watched(boolean leadsGroup) throws IOException {
        reader.start();
        try {
            guard.protect(leadsGroup ? -root.pid() : root.pid());
        } catch (IOException e) {
            kill();
            throw e;
        }
        return this;
    }

    private void read(Logger log) {
        StringBuilder line = new StringBuilder();
        char[] buffer = new char[8_192];
        try (Reader text = printer.inputReader()) {
            for (int count = text.read(buffer); count >= 0; count = text.read(buffer)) {
                for (int i = 0; i < count; i++) {
                    boolean isLineEnd = buffer[i] == '\n' || buffer[i] == '\r';
                    if (isLineEnd || line.append(buffer[i]).length() == MOST_LINE_CHARS) {
                        endLine(line, log);
                    }
                }
            }
        } catch (IOException e) {
            log.debug("The output of {} ends: {}", name, e.toString());
        }
        endLine(line, log);
    }

    private void endLine(StringBuilder line, Logger log) {
        if (!line.isEmpty()) {
            String text = line.toString();
            log.debug("{}: {}", name, text);
            DivertedConsole.offer(name + ": " + text);
            output.add(text);
            line.setLength(0);
        }
    }

    /** Waits until the first process has exited, and keeps track of its descendants meanwhile. */
    public void awaitExit() throws InterruptedException {
        while (!root.waitFor(WATCH_MS, TimeUnit.MILLISECONDS)) {
            tree.rememberDescendants();
        }
    }

    /**
     * Sends SIGTERM to the first process, and to each other one when its parent has exited: a shell does not pass the
     * signal on, and a program may need its children while it shuts down. Returns false if any outlasts the timeout.
     */
    public boolean stop(Duration timeout) throws InterruptedException {
        Deadline deadline = Deadline.after(timeout);
        Set<ProcessHandle> signalled = new HashSet<>();
        while (!tree.running().isEmpty()) {
            if (deadline.hasPassed()) {
                return false;
            }
            tree.topmost().stream().filter(signalled::add).forEach(this::terminate);
            if (root.waitFor(WATCH_MS, TimeUnit.MILLISECONDS)) {
                Thread.sleep(POLL_MS);
            }
        }
        return true;
    }

    private void terminate(ProcessHandle process) {
        if (jvm != null && process.pid() == root.pid()) {
            jvm.terminate();
        } else {
            process.destroy();
        }
    }

    /** Kills all processes that still run, and waits for their exit and their last output. */
    public synchronized void kill() {
        tree.killKnown();
        boolean isInterrupted = Thread.interrupted();
        Deadline deadline = Deadline.after(KILL_TIMEOUT);
        try {
            for (List<ProcessHandle> left = tree.running(); !left.isEmpty(); left = tree.running()) {
                if (deadline.hasPassed()) {
                    LOG.warn("Cannot kill the processes {} of {}. They may belong to another user", left, name);
                    return;
                }
                left.forEach(ProcessHandle::destroyForcibly);
                Thread.sleep(POLL_MS);
            }
            root.waitFor();
            if (jvm != null) {
                jvm.awaitExit();
            }
            reader.join(LAST_OUTPUT_MS);
        } catch (InterruptedException e) {
            isInterrupted = true;
        } finally {
            printer.toHandle().destroyForcibly();
            guard.cancel();
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Returns true if the first process has exited with a code other than 0. */
    public boolean hasFailed() {
        return !root.isAlive() && root.exitValue() != 0;
    }

    /** Returns a sentence with the exit code, if there is one, followed by the last lines of the output. */
    public String lastOutput() {
        return output.appendTo(
                "The program " + name + (root.isAlive() ? " is running" : " exited with code " + root.exitValue()));
    }
}
