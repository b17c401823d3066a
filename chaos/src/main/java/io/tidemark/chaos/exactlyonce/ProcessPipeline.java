package io.tidemark.chaos.exactlyonce;

import io.tidemark.backend.process.JvmCommand;
import io.tidemark.backend.process.JvmLaunch;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an instance as a separate Java process. A supervisor thread reads the output of the process, and restarts it if
 * it exits without being stopped or killed.
 */
final class ProcessPipeline implements Pipeline {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessPipeline.class);
    private static final int MOST_LINES = 20;
    private static final int MOST_QUICK_ENDS = 5;
    private static final long QUICK_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long STOP_SECONDS = 30;

    private final String mainClass;
    private final List<String> arguments;
    private final Deque<String> lastLines = new ArrayDeque<>();
    /** Kills the process when this JVM exits. */
    private final Thread atExit = new Thread(this::destroy, "exactly-once-process-end");

    private @Nullable Thread supervisor;
    private @Nullable JvmLaunch process;
    private boolean isEnding;
    private @Nullable String failure;

    ProcessPipeline(Class<?> mainClass, List<String> arguments) {
        this.mainClass = mainClass.getName();
        this.arguments = arguments;
    }

    @Override
    public boolean isProcess() {
        return true;
    }

    @Override
    public void start() {
        Runtime.getRuntime().addShutdownHook(atExit);
        Thread supervising = new Thread(this::supervise, "exactly-once-process " + mainClass);
        supervising.setDaemon(true);
        supervisor = supervising;
        begin();
        supervising.start();
    }

    /** Starts the process; returns null if the pipeline is stopped or killed. */
    private synchronized @Nullable JvmLaunch begin() {
        if (isEnding) {
            return null;
        }
        JvmCommand command = new JvmCommand(
                mainClass,
                Path.of("").toAbsolutePath(),
                JvmCommand.pathsOfThisJvm(),
                // The process runs only for seconds: the quick compiler is faster overall.
                List.of("-XX:TieredStopAtLevel=1"),
                mainClass,
                arguments);
        try {
            JvmLaunch begun = JvmLaunch.start(command, List.of());
            process = begun;
            return begun;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot run " + mainClass + ": " + e.getMessage(), e);
        }
    }

    private synchronized @Nullable JvmLaunch current() {
        return process;
    }

    private void supervise() {
        int quickEnds = 0;
        JvmLaunch running = current();
        while (running != null && quickEnds < MOST_QUICK_ENDS) {
            long begunNanos = System.nanoTime();
            log(running);
            quickEnds = System.nanoTime() - begunNanos < QUICK_NANOS ? quickEnds + 1 : 0;
            running = quickEnds < MOST_QUICK_ENDS ? begin() : null;
        }
        synchronized (this) {
            if (!isEnding) {
                failure = "The program " + mainClass + " exited " + quickEnds
                        + " times in a row soon after its start. Its main method must not return before the program is"
                        + " stopped. Last output:\n  "
                        + String.join("\n  ", lastLines);
                LOG.warn(failure);
            }
        }
    }

    /** Logs the output of the process until it has ended. */
    private void log(JvmLaunch running) {
        try (BufferedReader lines = running.process().inputReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                LOG.debug("{}: {}", mainClass, line);
                synchronized (this) {
                    lastLines.add(line);
                    if (lastLines.size() > MOST_LINES) {
                        lastLines.remove();
                    }
                }
            }
        } catch (IOException e) {
            LOG.debug("The output of {} ends: {}", mainClass, e.toString());
        }
        running.awaitExit();
    }

    /** @throws IllegalStateException if the program does not end */
    @Override
    public void stop() {
        end(false);
    }

    @Override
    public void kill() {
        end(true);
    }

    private void end(boolean isHard) {
        JvmLaunch ending;
        synchronized (this) {
            isEnding = true;
            ending = process;
        }
        if (ending != null) {
            if (isHard) {
                ending.process().destroyForcibly();
            } else {
                ending.terminate();
            }
            await(ending.process());
        }
        Runtime.getRuntime().removeShutdownHook(atExit);
    }

    /** @throws IllegalStateException if the program exited too often and is not restarted any more */
    synchronized void requireRunning() {
        if (failure != null) {
            throw new IllegalStateException(failure);
        }
    }

    private void await(Process ending) {
        try {
            if (!ending.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                ending.destroyForcibly().waitFor();
                throw new IllegalStateException("The program " + mainClass + " did not exit within " + STOP_SECONDS
                        + " s after SIGTERM and was killed");
            }
            Thread supervising = supervisor;
            if (supervising != null) {
                supervising.join();
            }
        } catch (InterruptedException e) {
            ending.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void destroy() {
        isEnding = true;
        JvmLaunch ending = process;
        if (ending != null) {
            ending.process().destroyForcibly();
        }
    }
}
