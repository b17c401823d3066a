package io.tidemark.chaos.exactlyonce;

import io.tidemark.Cluster;
import io.tidemark.chaos.gateway.Gateway;
import io.tidemark.chaos.gateway.Gateways;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * An instance of the application that is started again after a kill, or when it has ended by itself. The test's thread
 * starts and stops it, and another thread restarts it. Thread-safe.
 */
final class RestartablePipeline {
    /** Longer than Kafka's clients wait for an answer or for their own end by default, which is 30 seconds. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final long LOOK_MS = 50;

    private final Cluster cluster;
    private final Gateways gateways;
    private final int number;
    private final Pipeline.Factory factory;
    private @Nullable Life life;
    private @Nullable Throwable failedRestart;
    private boolean isStopped;

    RestartablePipeline(Cluster cluster, Gateways gateways, int number, Pipeline.Factory factory) {
        this.cluster = cluster;
        this.gateways = gateways;
        this.number = number;
        this.factory = factory;
    }

    synchronized void start() {
        Life next = Life.open(cluster, gateways, number, Life.Work.UNKNOWN, factory);
        life = next;
        try {
            next.start();
            KillRun.inThread(() -> supervise(next));
        } catch (RuntimeException e) {
            // An application that was killed while it starts fails here. Its restart follows.
            if (!next.isCut()) {
                throw e;
            }
        }
    }

    private synchronized void supervise(Life watched) {
        try {
            while (!isStopped && life == watched) {
                if (watched.pipeline().hasEnded() && !watched.isCut()) {
                    restart(watched.gateway());
                } else {
                    wait(LOOK_MS);
                }
            }
        } catch (InterruptedException | RuntimeException | Error e) {
            failedRestart = e;
        }
    }

    /** Ends the killed instance and starts a new one, unless the instance was stopped meanwhile. */
    synchronized void restart(Gateway cut) {
        Life killed = life;
        if (isStopped || killed == null || killed.gateway() != cut) {
            return;
        }
        killed.finishKill(killed.pipeline()::kill, PATIENCE, () -> {});
        start();
    }

    /** Starts an instance again that was killed while it was stopped. */
    synchronized void startAgain() {
        Life stopped = life;
        if (isStopped && stopped != null) {
            isStopped = false;
            stopped.finishKill(() -> {}, PATIENCE, () -> {});
            start();
        }
    }

    /** Stops the instance cleanly. Calling it again has no effect. */
    synchronized void stop() {
        Life ending = life;
        if (!isStopped && ending != null) {
            isStopped = true;
            notifyAll();
            ending.end("stop", ending.pipeline()::stop, PATIENCE);
            if (failedRestart != null) {
                throw new IllegalStateException(
                        "Instance " + number + " has ended and did not start again", failedRestart);
            }
        }
    }

    synchronized boolean isProcess() {
        return life != null && life.pipeline().isProcess();
    }
}
