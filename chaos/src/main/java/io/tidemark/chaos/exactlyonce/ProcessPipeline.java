package io.tidemark.chaos.exactlyonce;

import io.tidemark.chaos.internal.engine.run.Program;
import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.internal.content.secrets.KnownSecrets;
import io.tidemark.internal.nodes.backends.process.JvmCommand;
import io.tidemark.internal.nodes.backends.process.RunningProgram;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an instance as a separate process. A supervisor thread restarts it if it exits without being stopped or killed,
 * unless that is {@linkplain #leaveRestartsToCaller left to the caller}.
 */
final class ProcessPipeline implements Pipeline {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessPipeline.class);
    private static final int MOST_QUICK_ENDS = 5;
    private static final long QUICK_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

    private interface Launcher {
        RunningProgram launch() throws IOException;
    }

    private final String name;
    private final Launcher launcher;
    /** Kills the program when this JVM exits. */
    private final Thread atExit = new Thread(this::destroy, "exactly-once-process-end");

    private final Thread supervisor;
    private @Nullable RunningProgram program;
    private boolean restarts = true;
    private boolean isEnding;
    private boolean hasEnded;
    private boolean isFailureThrown;
    private @Nullable String failure;
    private volatile Optional<Program.Crash> crash = Optional.empty();

    private ProcessPipeline(String name, Launcher launcher) {
        this.name = name;
        this.launcher = launcher;
        supervisor = new Thread(this::supervise, "exactly-once-process " + name);
        supervisor.setDaemon(true);
    }

    static ProcessPipeline ofMainClass(Class<?> mainClass, List<String> arguments) {
        JvmCommand command = new JvmCommand(
                mainClass.getName(),
                Path.of("").toAbsolutePath(),
                JvmCommand.pathsOfThisJvm(),
                // The process runs only for seconds: the quick compiler is faster overall.
                List.of("-XX:TieredStopAtLevel=1"),
                mainClass.getName(),
                arguments);
        return new ProcessPipeline(command.name(), () -> RunningProgram.start(command, LOG));
    }

    static ProcessPipeline ofCommand(ProcessBuilder builder) {
        List<String> command = List.copyOf(builder.command());
        if (command.isEmpty() || command.getFirst().isBlank()) {
            throw new IllegalArgumentException("A command must begin with a program, for example \"node\", \"app.js\"");
        }
        File directory =
                Objects.requireNonNullElse(builder.directory(), new File("")).getAbsoluteFile();
        Map<String, String> environment = Map.copyOf(builder.environment());
        environment.forEach(KnownSecrets::noteSetting);
        KnownSecrets.noteText(String.join(" ", command));
        // Messages leave out the arguments, which may contain a password.
        return new ProcessPipeline(
                command.getFirst(), () -> RunningProgram.start(command, directory, environment, LOG));
    }

    /** Makes an exit show in {@link #hasEnded} instead of causing a restart. */
    synchronized void leaveRestartsToCaller() {
        restarts = false;
    }

    @Override
    public boolean isProcess() {
        return true;
    }

    @Override
    public synchronized boolean hasEnded() {
        return hasEnded;
    }

    /** Returns a sentence with the name and the exit code of the program, followed by the last lines of its output. */
    synchronized String lastOutput() {
        return program == null ? "The program " + name + " has not started" : program.lastOutput();
    }

    /** See {@link Program#crash}. */
    Optional<Program.Crash> crash() {
        return crash;
    }

    synchronized boolean isGivenUp() {
        return failure != null;
    }

    /** @throws IllegalStateException if the program exited too often and is not restarted any more */
    synchronized void requireRunning() {
        if (failure != null) {
            isFailureThrown = true;
            throw new IllegalStateException(failure);
        }
    }

    @Override
    public synchronized void start() {
        if (!isEnding) {
            launch();
            Runtime.getRuntime().addShutdownHook(atExit);
            supervisor.start();
        }
    }

    private synchronized void launch() {
        try {
            program = launcher.launch();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot run " + name + ": " + e.getMessage(), e);
        }
    }

    private synchronized @Nullable RunningProgram supervised() {
        return isEnding || hasEnded || isGivenUp() ? null : program;
    }

    private void supervise() {
        int quickEnds = 0;
        try {
            for (RunningProgram running = supervised(); running != null; running = supervised()) {
                long begunNanos = SystemTime.nanos();
                running.awaitExit();
                quickEnds = SystemTime.nanos() - begunNanos < QUICK_NANOS ? quickEnds + 1 : 0;
                afterExit(running, quickEnds);
            }
        } catch (InterruptedException | UncheckedIOException e) {
            fail("Cannot restart the program " + name + ": " + e);
        }
    }

    private synchronized void afterExit(RunningProgram exited, int quickEnds) {
        if (isEnding) {
            return;
        }
        exited.kill();
        if (crash.isEmpty() && exited.hasFailed()) {
            crash = Optional.of(new Program.Crash(exited.lastOutput(), SystemTime.nanos()));
        }
        if (!restarts) {
            LOG.info("{}", lastOutput());
            hasEnded = true;
        } else if (quickEnds < MOST_QUICK_ENDS) {
            launch();
        } else {
            fail("The program " + name + " exited " + quickEnds + " times in a row soon after its start. It must run"
                    + " in the foreground until it is stopped. " + exited.lastOutput());
        }
    }

    private synchronized void fail(String message) {
        failure = message;
        LOG.warn(message);
    }

    /** @throws IllegalStateException if the program does not end, or was given up and no caller has learned of that */
    @Override
    public void stop() {
        RunningProgram ending = endSupervision();
        try {
            if (ending != null && !ending.stop(STOP_TIMEOUT)) {
                throw new IllegalStateException("The program " + name + " did not exit within "
                        + STOP_TIMEOUT.toSeconds() + " s after SIGTERM and was killed");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            kill();
        }
        requireNoUnknownFailure();
    }

    /** A test that expects no output would pass without its application. */
    private synchronized void requireNoUnknownFailure() {
        if (!isFailureThrown) {
            requireRunning();
        }
    }

    @Override
    public void kill() {
        destroy();
        try {
            supervisor.join(STOP_TIMEOUT.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Runtime.getRuntime().removeShutdownHook(atExit);
    }

    private void destroy() {
        RunningProgram ending = endSupervision();
        if (ending != null) {
            ending.kill();
        }
    }

    private synchronized @Nullable RunningProgram endSupervision() {
        isEnding = true;
        return program;
    }
}
