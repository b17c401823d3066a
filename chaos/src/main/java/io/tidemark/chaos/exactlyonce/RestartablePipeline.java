package io.tidemark.chaos.exactlyonce;

import io.tidemark.Cluster;
import io.tidemark.chaos.gateway.Gateways;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * An instance of the application that is started again after a kill. The test's thread starts and stops it, and another
 * thread restarts it. Thread-safe.
 */
final class RestartablePipeline {
    private final Cluster cluster;
    private final Gateways gateways;
    private final int number;
    private final Pipeline.Factory factory;
    private @Nullable Life life;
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
        } catch (RuntimeException e) {
            // An application that was killed while it starts fails here. Its restart follows.
            if (!next.isCut()) {
                throw e;
            }
        }
    }

    /** Ends the killed instance and starts a new one, unless the instance was stopped meanwhile. */
    synchronized void restart(Duration patience) {
        Life killed = life;
        if (isStopped || killed == null) {
            return;
        }
        killed.finishKill(killed.pipeline()::kill, patience, () -> {});
        start();
    }

    /** Starts an instance again that was killed while it was stopped. */
    synchronized void startAgain(Duration patience) {
        Life stopped = life;
        if (isStopped && stopped != null) {
            isStopped = false;
            stopped.finishKill(() -> {}, patience, () -> {});
            start();
        }
    }

    /** Stops the instance cleanly. Calling it again has no effect. */
    synchronized void stop(Duration patience) {
        Life ending = life;
        if (!isStopped && ending != null) {
            isStopped = true;
            ending.end("stop", ending.pipeline()::stop, patience);
        }
    }

    synchronized boolean isProcess() {
        return life != null && life.pipeline().isProcess();
    }
}
