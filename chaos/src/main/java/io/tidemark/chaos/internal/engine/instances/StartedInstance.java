package io.tidemark.chaos.internal.engine.instances;

import io.tidemark.chaos.internal.engine.run.Program;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import io.tidemark.chaos.internal.proxy.Gateway;
import io.tidemark.internal.support.waiting.Wait;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One instance of the application from its start to its end, with the gateway through which it reaches the cluster. */
public record StartedInstance(int instance, Program pipeline, Gateway gateway) {
    private static final Logger LOG = LoggerFactory.getLogger(StartedInstance.class);

    /** Creates an instance, not started yet, with a new gateway. */
    public static StartedInstance open(Traffic traffic, int stage, int instance, Program.Factory factory) {
        Gateway gateway = traffic.gateways().open(instance);
        traffic.watch(gateway, stage);
        Program pipeline = gateway.threads().call(() -> factory.behind(gateway));
        if (!pipeline.isProcess()) {
            gateway.failRequestsAtCut();
        }
        return new StartedInstance(instance, pipeline, gateway);
    }

    public void start(Program.Factory factory) {
        try {
            run(() -> factory.start(pipeline, gateway));
        } catch (RuntimeException e) {
            // An application that was killed while it starts fails here. Its restart follows.
            if (!isCut()) {
                throw e;
            }
        }
    }

    /** Runs code of the application. If the instance is cut, that code does not wait for a connection of its pool. */
    void run(Runnable code) {
        gateway.threads().call(() -> {
            code.run();
            return "";
        });
    }

    /** Returns true if one of its threads creates, uses or closes a client of Kafka. It is alive then, even without a connection. */
    boolean isInClient() {
        return gateway.threads().members().stream().map(Thread::getStackTrace).anyMatch(InstanceShutdown::isInClient);
    }

    /** Returns true if it runs in this JVM, and neither has a thread of a Kafka client nor uses one. */
    public boolean hasNoClient() {
        return !pipeline.isProcess()
                && gateway.threads().members().stream()
                        .noneMatch(thread -> thread.getName().startsWith("kafka-"))
                && !isInClient();
    }

    /** Returns its living platform threads, without those of Kafka's clients. */
    public List<Thread> ownThreads() {
        return gateway.threads().members().stream()
                .filter(thread -> !thread.getName().startsWith("kafka-"))
                .toList();
    }

    /** Cuts the connections of the instance, if this has not happened yet. */
    public void cut() {
        gateway.all().run(gateway::cut);
    }

    public void expireClosedMembers() {
        gateway.all().run(gateway::expireClosedMembers);
    }

    public boolean isCut() {
        return gateway.all().call(gateway::isCut);
    }

    /**
     * Ends an instance as a crash does: nothing that it does from now on reaches the cluster.
     *
     * @param kill ends the process, or closes the application in this JVM
     * @param onDead called when the instance can do nothing more, before its sessions end
     */
    public void finishKill(Runnable kill, Duration patience, Runnable onDead) {
        cut();
        if (pipeline.isProcess()) {
            end(kill, patience);
        }
        onDead.run();
        gateway.all().call(gateway::endSessions);
        if (!pipeline.isProcess()) {
            end(kill, patience);
        }
    }

    /** Calls a method that ends the application, and fails if it does not return in time. */
    void end(Runnable call, Duration patience) {
        InstanceShutdown ending = new InstanceShutdown("kill", instance, () -> {
            try {
                run(call);
            } catch (RuntimeException e) {
                // A killed application may rethrow the errors with which its gateway answers.
                if (pipeline.isProcess() || !isCut()) {
                    throw e;
                }
                LOG.debug("The killed instance {} failed to close", instance, e);
            }
        });
        if (!ending.isOverWithin(patience)) {
            throw ending.timeout(patience);
        }
        onClosed();
    }

    /**
     * Fails the poll of a thread that the stop has left to the end of the process. Without its gateway, it would try to connect for ever.
     * An interrupt would let a loop spin that catches all exceptions.
     */
    void endLeftConsumers() {
        if (!pipeline.isProcess() && isInClient() && !isCut()) {
            cut();
            Wait.upTo(Duration.ofMillis(500), "the consumers of a stopped instance")
                    .until(() -> !isInClient());
        }
    }

    void onClosed() {
        gateway.threads().onClosed(gateway.all().call(gateway::groups));
    }
}
