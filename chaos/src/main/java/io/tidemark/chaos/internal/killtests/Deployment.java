package io.tidemark.chaos.internal.killtests;

import io.tidemark.Cluster;
import io.tidemark.chaos.internal.engine.instances.Instances;
import io.tidemark.chaos.internal.engine.instances.SupervisedWaits;
import io.tidemark.chaos.internal.engine.run.Program;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import io.tidemark.chaos.internal.engine.traffic.WorkFilter;
import io.tidemark.chaos.internal.engine.waiting.Timeouts;
import io.tidemark.chaos.internal.proxy.Gateways;
import io.tidemark.internal.support.failures.Closing;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The applications that a repeated test starts. Until {@link #connect} is called, they connect directly. Thread-safe. */
public final class Deployment implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Deployment.class);

    final Cluster cluster;
    private final List<Program> plain = new ArrayList<>();
    private @Nullable Instances instances;
    private volatile @Nullable Object supervision;
    private volatile @Nullable Throwable failedRestart;

    public Deployment(Cluster cluster) {
        this.cluster = cluster;
    }

    /** @param direct creates the instance with a number for a test without faults */
    public synchronized void start(Program.Factory behindGateway, IntFunction<Program> direct) {
        if (instances == null) {
            Program program = direct.apply(plain.size());
            plain.add(program);
            program.start();
        } else {
            startAgain(instances.add(1, behindGateway));
        }
    }

    /**
     * Makes all instances that are started from now on connect through gateways, so that they can be killed. Returns their traffic, whose
     * gateways the caller closes.
     */
    synchronized Traffic connect(String clientId) {
        if (!plain.isEmpty()) {
            throw new IllegalStateException("The application was started before the test method, for example in"
                    + " @BeforeEach, so it cannot be killed: start it in the test method");
        }
        Gateways gateways = new Gateways(cluster);
        Traffic traffic = new Traffic(gateways, new WorkFilter(false, List.of(), clientId));
        instances = new Instances(
                new Instances.Setup(0, Timeouts.DEFAULT_PATIENCE, false, false, true),
                traffic,
                text -> LOG.debug("{}", text));
        gateways.intercept(traffic);
        return traffic;
    }

    /** Returns the instances behind the gateways, after {@link #connect}. */
    synchronized Instances instances() {
        return Objects.requireNonNull(instances);
    }

    /** Starts an instance, also after {@link #close}. */
    synchronized void startAgain(int instance) {
        Instances all = Objects.requireNonNull(instances);
        all.startAgain(instance);
        if (supervision == null) {
            Object own = new Object();
            supervision = own;
            inThread(() -> {
                try {
                    new SupervisedWaits(all::restartEnded).until(() -> !own.equals(supervision));
                } catch (RuntimeException | Error e) {
                    failedRestart = e;
                }
            });
        }
    }

    /** Runs a task beside the test. */
    static void inThread(Runnable task) {
        Thread thread = new Thread(task, "fault of the application");
        thread.setDaemon(true);
        thread.start();
    }

    /** Stops all instances cleanly, the newest first. Calling it again has no effect. */
    @Override
    public synchronized void close() {
        Closing closing = new Closing();
        supervision = null;
        if (instances != null) {
            instances.shutDown(closing);
        }
        for (int i = plain.size() - 1; i >= 0; i--) {
            closing.run(plain.get(i)::stop);
        }
        plain.clear();
        closing.rethrow("stop the application");
        Throwable failure = failedRestart;
        failedRestart = null;
        if (failure != null) {
            throw new IllegalStateException("An instance has ended and did not start again", failure);
        }
    }
}
