package io.tidemark.chaos.exactlyonce;

import io.tidemark.Cluster;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.internal.numbered.VerdictRun;

/**
 * Controls a running test from the script of {@link ExactlyOnce#during}: sends input, and starts, stops and kills
 * instances and brokers. Each method returns when its action is complete. Not thread-safe.
 *
 * <pre>{@code
 * run.send(50).awaitOutputs(20).kill(0).start(0);
 * }</pre>
 */
@ApiStatus.Stable
public final class ExactlyOnceRun implements AutoCloseable {
    private final Cluster cluster;
    private final VerdictRun run;

    ExactlyOnceRun(Cluster cluster, VerdictRun run) {
        this.cluster = cluster;
        this.run = run;
    }

    /** Returns the cluster of this run. */
    public Cluster cluster() {
        return cluster;
    }

    /** Sends the next input records, this many at most. */
    public ExactlyOnceRun send(int count) {
        run.send(count);
        return this;
    }

    /** Sends input records until this many more are committed; records of aborted transactions do not count. */
    void sendCommitted(int count) {
        run.sendCommitted(count);
    }

    /**
     * Waits until the output has at least this many records.
     *
     * @throws IllegalStateException if it has fewer after the time of {@link ExactlyOnce#patience}
     */
    public ExactlyOnceRun awaitOutputs(int count) {
        run.awaitOutputs(count);
        return this;
    }

    /**
     * Waits until the output is complete except for this many records, at most, of the input committed so far.
     *
     * @param most the greatest number of input records that may still be unprocessed
     * @throws IllegalStateException if more are unprocessed after the time of {@link ExactlyOnce#patience}
     */
    public ExactlyOnceRun awaitBacklog(int most) {
        run.awaitBacklog(most);
        return this;
    }

    /** Starts an instance again. Has no effect if it is running. */
    public ExactlyOnceRun start(int instance) {
        run.instances.start(instance);
        return this;
    }

    /**
     * Shuts an instance down cleanly. An instance that has not ended within the time of {@link ExactlyOnce#patience}, for
     * example because a paused broker does not answer its clients, is killed, as orchestrators do.
     */
    public ExactlyOnceRun stop(int instance) {
        run.stop(instance);
        return this;
    }

    /**
     * Kills an instance: cuts all its connections, if possible at its next write, and only then closes it. Its group
     * memberships and open transactions are ended as if they had timed out, except for transactions with a timeout
     * above 60 seconds, which the next start may resume. While the instance closes, its clients log
     * authorization errors, because every request of a killed instance fails with one.
     *
     * <p>An instance that runs in this JVM and reaches its sink directly is stopped instead: see
     * {@link ExactlyOnce#toSink}.
     *
     * <p>If the next start neither commits nor fences a transaction with a timeout above 60 seconds, that transaction
     * is aborted 5 seconds after the new instance has initialized a transactional producer.
     */
    public ExactlyOnceRun kill(int instance) {
        run.kill(instance);
        return this;
    }

    /**
     * Kills a broker, which is restarted after the script or by {@link #restartBroker}. Every second kill is noticed at
     * once, so that new leaders are elected quickly. The others are noticed only when the broker's session expires, so
     * that the application meets a leader that does not respond, as with Kafka. The seed decides which kind is first.
     *
     * <pre>{@code
     * run.killBroker(cluster.partition("bills", 0).leader()).kill(0).start(0);
     * }</pre>
     */
    public ExactlyOnceRun killBroker(int brokerId) {
        run.killBroker(brokerId);
        return this;
    }

    /** Restarts a broker that {@link #killBroker} has killed. On return it is running. */
    public ExactlyOnceRun restartBroker(int brokerId) {
        run.restartBroker(brokerId);
        return this;
    }

    /** Adds a line to the timeline of events that findings show. */
    public ExactlyOnceRun note(String text) {
        run.note(text);
        return this;
    }

    /** Kills the instances that are still running, and restarts the brokers that this run has killed. */
    @Override
    public void close() {
        run.close();
    }
}
