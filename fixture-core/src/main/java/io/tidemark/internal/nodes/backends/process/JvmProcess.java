package io.tidemark.internal.nodes.backends.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A running JVM that this JVM has started, and which ends with it. Thread-safe.
 *
 * <pre>{@code
 * JvmProcess process = JvmProcess.start(command, line -> {});
 * process.pause();
 * process.resume();
 * process.kill();
 * }</pre>
 */
public final class JvmProcess implements NodeProcess {
    private final String name;
    private final Process process;
    private final JvmLaunch launch;
    private final OrphanGuard guard;
    private final Consumer<String> lineListener;
    private final ProcessOutput output = new ProcessOutput();
    private final CompletableFuture<Integer> exit = new CompletableFuture<>();

    private JvmProcess(String name, JvmLaunch launch, OrphanGuard guard, Consumer<String> lineListener) {
        this.name = name;
        this.process = launch.process();
        this.launch = launch;
        this.guard = guard;
        this.lineListener = lineListener;
    }

    /**
     * Starts a JVM without waiting for it.
     *
     * @param lineListener receives each line of its output, on a thread of its own
     * @throws UncheckedIOException if the operating system cannot start it
     */
    public static JvmProcess start(JvmCommand command, Consumer<String> lineListener) {
        OrphanGuard guard = OrphanGuard.start();
        JvmLaunch launch = null;
        try {
            launch = JvmLaunch.start(command, JvmCommand.JVM_VARIABLES);
            guard.protect(launch.process());
        } catch (IOException e) {
            guard.cancel();
            if (launch != null) {
                launch.process().destroyForcibly();
                launch.awaitExit();
            }
            throw new UncheckedIOException("Cannot start the process of " + command.name(), e);
        }
        JvmProcess started = new JvmProcess(command.name(), launch, guard, lineListener);
        // The thread also keeps the pipes to the process and to its guard reachable. The process ends with either.
        Thread reader = new Thread(started::readOutput, "output of " + command.name());
        reader.setDaemon(true);
        reader.start();
        return started;
    }

    private void readOutput() {
        try (BufferedReader lines = process.inputReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                output.add(line);
                lineListener.accept(line);
            }
        } catch (IOException e) {
            output.add("(the output could not be read further: " + e + ")");
        } finally {
            int code = launch.awaitExit();
            guard.release();
            exit.complete(code);
        }
    }

    /** Returns the last lines of its output, at most 50. */
    public List<String> lastLines() {
        return output.lines();
    }

    /** Returns the stream to the standard input of the process. The process reads its end when this JVM ends. */
    public OutputStream input() {
        return process.getOutputStream();
    }

    public long pid() {
        return process.pid();
    }

    public boolean isRunning() {
        return process.isAlive();
    }

    /** Returns the CPU time that the process has used; zero if the system does not tell. */
    public Duration cpuTime() {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /** Returns the exit code, which is complete when the process has exited and its output is read. */
    @Override
    public CompletableFuture<Integer> exit() {
        return exit.copy();
    }

    /**
     * Fails a result with the exit code and the last output if the process exits before the result is complete.
     *
     * <pre>{@code
     * process.failAtExit(started).get();
     * }</pre>
     *
     * @return the same result
     */
    public <T> CompletableFuture<T> failAtExit(CompletableFuture<T> result) {
        exit.thenRun(() -> result.completeExceptionally(new IllegalStateException(describeExit())));
        return result;
    }

    /** Describes the exit of the process: its code, and its last output. */
    @Override
    public String describeExit() {
        return output.appendTo("The process of " + name + " exited unexpectedly with code " + exit.join());
    }

    /** Asks the process to exit, as SIGTERM does. A JVM then runs its shutdown hooks, on Windows too. */
    public void terminate() {
        launch.terminate();
    }

    /** Kills the process with SIGKILL, also if it is paused. On return it has ended and its sockets are closed. */
    @Override
    public void kill() {
        NodeProcess.awaitEnd(process.destroyForcibly().onExit(), "the killed " + this + " to exit");
    }

    /** Returns whether a process can be paused. Windows has no signal for that. */
    public static boolean canPause() {
        return Shell.isPresent();
    }

    /**
     * Pauses all threads of the process with SIGSTOP. Its sockets stay open. On Linux, a system call that has begun ends
     * before this method returns, for example a write to a socket.
     *
     * @throws UnsupportedOperationException on Windows, which has no such signal
     */
    @Override
    public synchronized void pause() {
        signal("STOP");
        StoppedThreads.await(this);
    }

    /** Resumes the paused process with SIGCONT. */
    @Override
    public synchronized void resume() {
        signal("CONT");
    }

    private void signal(String signal) {
        // Without this check, the id could belong to a later process.
        if (process.isAlive()) {
            Shell.requirePresent("SIG" + signal + " to " + name);
            Shell.run("kill -" + signal + " " + process.pid());
        }
    }

    @Override
    public String toString() {
        return name + " (process " + process.pid() + ")";
    }
}
