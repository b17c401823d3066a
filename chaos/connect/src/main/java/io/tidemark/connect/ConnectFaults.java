package io.tidemark.connect;

import io.tidemark.ServiceFault;
import io.tidemark.broker.types.ApiStatus;
import java.util.function.Consumer;

/**
 * The faults of workers, which are numbered from 0. Each lasts until it is healed, alone or with all other faults. Each
 * method throws {@link IllegalArgumentException} if there is no such worker, and {@link IllegalStateException} if its
 * process has ended. Thread-safe.
 *
 * <p>After {@link #kill} or {@link #stop}, the other workers take over at once. After {@link #pause} or
 * {@link #cutFromBrokers}, they wait until the sessions have expired. By default, that takes 10 s for the worker
 * ({@code session.timeout.ms}), and 45 s for the consumer of a sink task ({@code consumer.session.timeout.ms}).
 * {@link ConnectorHandle#snapshot()} shows which worker runs a task.
 *
 * <pre>{@code
 * ServiceFault crash = chaos.service(ConnectHandle.class).kill(0);
 * crash.heal(); // the worker runs again
 * }</pre>
 */
@ApiStatus.Stable
public final class ConnectFaults {
    private final Deployment deployment;
    private final Consumer<ServiceFault> listener;

    ConnectFaults(Deployment deployment, Consumer<ServiceFault> listener) {
        this.deployment = deployment;
        this.listener = listener;
    }

    /**
     * Kills a worker with SIGKILL. Its group memberships and open transactions end as if they had timed out, so other
     * workers take over at once. The heal starts it again, with another port.
     */
    public ServiceFault kill(int worker) {
        running(worker).kill();
        return ended(worker, "is killed");
    }

    /** Shuts a worker down with SIGTERM, so that its tasks flush and commit. The heal starts it again. */
    public ServiceFault stop(int worker) {
        running(worker).stop();
        return ended(worker, "is stopped");
    }

    /**
     * Pauses a worker with SIGSTOP, like a long garbage collection. Others take over when its sessions have expired.
     *
     * @throws UnsupportedOperationException on Windows
     */
    public ServiceFault pause(int worker) {
        WorkerProcess process = running(worker);
        process.pause();
        return injected(worker, "is paused", process::resume);
    }

    /** Resets all connections of a worker and its tasks to the brokers, also new ones. It still reaches other systems. */
    public ServiceFault cutFromBrokers(int worker) {
        WorkerProcess process = running(worker);
        deployment.cut(worker, true);
        return injected(worker, "is cut from the brokers", () -> {
            if (process.isRunning()) {
                deployment.cut(worker, false);
            }
        });
    }

    private WorkerProcess running(int worker) {
        WorkerProcess process = deployment.workers().get(worker);
        if (!process.isRunning()) {
            throw new IllegalStateException("A fault needs a running worker, so heal it first: " + process.describe());
        }
        return process;
    }

    private ServiceFault ended(int worker, String text) {
        deployment.endSessions(worker);
        return injected(worker, text, () -> deployment.restart(worker));
    }

    private ServiceFault injected(int worker, String text, Runnable heal) {
        ServiceFault fault = ServiceFault.immediate("worker " + worker + " " + text, heal);
        listener.accept(fault);
        return fault;
    }
}
