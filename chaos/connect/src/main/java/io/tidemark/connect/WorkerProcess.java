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
    void awaitStart() {
        try {
            RestResponse health = Polling.whileComputing(
                    Polling.TIMEOUT, process::cpuTime, this::health, last -> last.isSuccess() || hasFailed());
            if (!health.isSuccess()) {
                throw new ClusterException(log.appendTo(process
                        + (!hasFailed()
                                ? " did not start within " + Polling.TIMEOUT.toSeconds() + " s (" + health + ")"
                                : " refused to start")));
            }
            isStarted = true;
            onStarted.run();
        } finally {
            if (!isStarted) {
                kill();
            }
        }
    }

    private boolean hasFailed() {
        return log.hasFailed() || process.exit().isDone();
    }

    private RestResponse health() {
        return log.url()
                .map(url -> Rest.send(url, "GET", "/health", "", HEALTH_TIMEOUT))
                .orElse(new RestResponse(0, "it has not logged its address; is slf4j-simple among Kafka's jars?"));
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
