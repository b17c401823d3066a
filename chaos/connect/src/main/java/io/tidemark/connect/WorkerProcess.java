package io.tidemark.connect;

import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.backends.process.JvmCommand;
import io.tidemark.internal.nodes.backends.process.JvmProcess;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/** The process of a worker, from one start to its end. Thread-safe. */
final class WorkerProcess {
    private static final Duration HEALTH_TIMEOUT = Duration.ofSeconds(2);
    private static final String NO_ADDRESS =
            "it has not logged its address. Either the machine is overloaded, or Kafka's jars lack slf4j-simple";

    private final WorkerLog log;
    private final JvmProcess process;
    private final Runnable onStarted;
    private volatile boolean isStarted;
    private volatile boolean isPaused;
    private volatile boolean isCut;

    WorkerProcess(JvmCommand command, Runnable onStarted) {
        this.log = new WorkerLog(command.name());
        this.process = JvmProcess.start(command, log::onLine);
        this.onStarted = onStarted;
    }

    /** Waits until the worker is healthy (KIP-1017), which it is after it has joined its group. Kills it otherwise. */
    void awaitStart(Duration timeout) {
        long startNanos = System.nanoTime();
        try {
            RestResponse health = Polling.whileComputing(
                    timeout, process::cpuTime, this::health, last -> last.isSuccess() || hasFailed());
            if (!health.isSuccess()) {
                Duration waited = Duration.ofNanos(System.nanoTime() - startNanos);
                String reason = hasFailed() ? "refused to start" : describeLateStart(waited, health);
                throw new ClusterException(log.appendTo(process + " " + reason));
            }
            isStarted = true;
            onStarted.run();
        } finally {
            if (!isStarted) {
                kill();
            }
        }
    }

    private String describeLateStart(Duration waited, RestResponse health) {
        return "did not start within " + waited.toSeconds() + " s, and has used "
                + process.cpuTime().toSeconds() + " s of CPU time (" + health + ")";
    }

    private boolean hasFailed() {
        return log.hasFailed() || process.exit().isDone();
    }

    private RestResponse health() {
        return log.url()
                .map(url -> Rest.send(url, "GET", "/health", "", HEALTH_TIMEOUT))
                .orElse(new RestResponse(0, NO_ADDRESS));
    }

    URI url() {
        return log.url().orElseThrow();
    }

    /** Returns true if the worker runs and has this id. The id is its address, so each start has another one. */
    boolean hasId(String workerId) {
        return isRunning()
                && log.url().filter(url -> workerId.equals(url.getAuthority())).isPresent();
    }

    boolean isRunning() {
        return process.isRunning();
    }

    /** Returns true if the worker has no fault, so that it answers with the current state. */
    boolean isAvailable() {
        return isStarted && isRunning() && !isPaused && !isCut;
    }

    void onCut(boolean cut) {
        isCut = cut;
    }

    void pause() {
        process.pause();
        isPaused = true;
    }

    void resume() {
        if (isPaused) {
            process.resume();
            isPaused = false;
        }
    }

    void kill() {
        process.kill();
    }

    /** Shuts the worker down cleanly. If that takes too long, it is killed, as orchestrators do. */
    void stop() {
        try {
            resume();
            process.terminate();
            Polling.until(Polling.TIMEOUT, process::isRunning, isRunning -> !isRunning);
        } finally {
            kill();
        }
    }

    /** Returns the state and the last output. */
    String describe() {
        String state = isPaused ? " is paused" : isCut ? " is cut from the brokers" : " runs";
        return log.appendTo(process + (isRunning() ? state : " has ended"));
    }

    List<String> lastLines() {
        return log.lastLines();
    }
}
