package io.tidemark.chaos.killtests;

import io.tidemark.Cluster;
import io.tidemark.chaos.engine.instances.Instances;
import io.tidemark.chaos.engine.instances.Session;
import io.tidemark.chaos.engine.instances.SupervisedWaits;
import io.tidemark.chaos.engine.traffic.WorkFilter;
import io.tidemark.chaos.engine.waiting.Timeouts;
import io.tidemark.chaos.judge.run.Program;
import io.tidemark.errors.Closing;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The applications that a repeated test starts. Without a session, they connect directly. Thread-safe. */
public final class Deployment implements AutoCloseable {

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

    /** Makes all instances that are started from now on connect through gateways, so that they can be killed. */
    synchronized Session connect(String clientId) {
        if (!plain.isEmpty()) {
            throw new IllegalStateException("The application was started before the test method, for example in"
                    + " @BeforeEach, so it cannot be killed: start it in the test method");
        }
        Session session = new Session(
                cluster,
                new Instances.Setup(0, Timeouts.DEFAULT_PATIENCE, false, false, true),
                new WorkFilter(false, List.of(), clientId));
        instances = session.instances;
        return session;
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
