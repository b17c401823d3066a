package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.chaos.internal.engine.instances.StartedInstance;
import io.tidemark.chaos.internal.engine.run.DatabaseLogins;
import io.tidemark.chaos.internal.engine.run.Program;
import io.tidemark.chaos.internal.engine.run.RunScope;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import io.tidemark.chaos.internal.engine.traffic.WorkFilter;
import io.tidemark.chaos.internal.proxy.Gateways;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Applications start in the test's thread, and a kill ends their waits for a pool. */
@Timeout(120)
class InstanceStartIT {
    private static final ThreadLocal<String> TENANT = ThreadLocal.withInitial(() -> "none");

    private final Cluster cluster = Cluster.builder()
            .topic("orders")
            .topic("bills")
            .config("group.min.session.timeout.ms", "500")
            .start();

    @AfterEach
    void close() {
        TENANT.remove();
        cluster.close();
    }

    @Test
    void eachStartOfAVerdictSeesTheThreadLocalsOfTheTest() throws Exception {
        List<String> tenants = new CopyOnWriteArrayList<>();
        TENANT.set("north");

        ExactlyOnce.on(cluster)
                .from("orders")
                .to("bills")
                .group("billing")
                .records(40)
                .kills(1)
                .withoutDisturbances()
                .pipeline(1, instance -> {
                    tenants.add(TENANT.get());
                    return new Application(instance, RightPipelines.plainTransactionalLoop());
                })
                .verdict()
                .assertHolds();

        assertThat(tenants).hasSizeGreaterThan(1).containsOnly("north");
    }

    /** Spring Boot switches Docker Compose and its DevTools off if it finds this package in the stack. */
    @Test
    void startHasJUnitInItsStack() {
        try (Gateways gateways = new Gateways(cluster)) {
            start(
                    gateways,
                    () -> assertThat(Thread.currentThread().getStackTrace())
                            .anyMatch(frame -> frame.getClassName().startsWith("org.junit.platform.")));
        }
    }

    @Test
    void killEndsAStartThatWaitsForAPoolAndLeavesNoInterrupt() {
        try (Gateways gateways = new Gateways(cluster)) {
            StartedInstance started = lifeOf(gateways, () -> {});

            assertThatThrownBy(() -> started.gateway().threads().call(() -> {
                        started.cut();
                        getConnection();
                        throw new IllegalStateException("no connection");
                    }))
                    .hasMessage("no connection");

            assertThat(Thread.interrupted()).isFalse();
        }
    }

    @Test
    void killInterruptsOnlyTheThreadsOfItsInstance() throws Exception {
        List<Thread> waiting = new CopyOnWriteArrayList<>();
        Runnable worker = () -> {
            Thread thread = new Thread(InstanceStartIT::getConnection);
            waiting.add(thread);
            thread.start();
        };
        try (Gateways gateways = new Gateways(cluster)) {
            StartedInstance killed = lifeOf(gateways, () -> {});
            start(gateways, worker);
            Thread parent = killed.gateway().threads().call(() -> new Thread(worker));
            parent.start();
            parent.join();

            killed.cut();

            waiting.get(1).join();
            assertThat(waiting.get(0).isInterrupted()).isFalse();
        } finally {
            waiting.forEach(Thread::interrupt);
        }
    }

    private void start(Gateways gateways, Runnable start) {
        lifeOf(gateways, start).start(factoryOf(start));
    }

    private StartedInstance lifeOf(Gateways gateways, Runnable start) {
        return StartedInstance.open(new Traffic(gateways, WorkFilter.ALL), 0, 0, factoryOf(start));
    }

    private Program.Factory factoryOf(Runnable start) {
        return PipelineProgram.factory(
                new RunScope(cluster, false), PipelineProgram.Work.UNKNOWN, new DatabaseLogins(Map.of()), instance -> {
                    // Nothing connects to it.
                    instance.addressOf("ledger-db", "127.0.0.1", 1);
                    return Pipeline.of(() -> {
                        start.run();
                        return () -> {};
                    });
                });
    }

    /** Waits like an empty pool. */
    private static void getConnection() {
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.park();
        }
    }
}
