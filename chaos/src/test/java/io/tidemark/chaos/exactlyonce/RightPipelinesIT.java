package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.LinkFault;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.chaos.Chaos;
import io.tidemark.chaos.Conclusion;
import io.tidemark.chaos.exactlyonce.Application.Body;
import io.tidemark.chaos.exactlyonce.RightPipelines.Sink;
import io.tidemark.requests.ClientFault;
import io.tidemark.requests.RequestFault;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Tests that the exactly-once check finds no fault in correct pipelines, whatever faults happen. The build tries one
 * seed for each pipeline; {@code .ci/soak verdict} tries fresh ones, with all pipelines in parallel.
 */
@Execution(ExecutionMode.CONCURRENT)
@Order(2)
class RightPipelinesIT {
    private static final int SEEDS = Integer.getInteger("io.tidemark.right.seeds", 1);
    private static final long FIRST_SEED = Long.getLong("io.tidemark.right.seed", 1);
    private static final int RECORDS = 90;
    private static final int ROUNDS = 2;
    private static final int KILLS = 2;
    private static final long LATE_MS = 200;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final AtomicInteger runs = new AtomicInteger();
    private boolean hasHitAWrite;
    private Cluster cluster;

    @BeforeEach
    void startCluster() {
        cluster = Cluster.builder()
                .brokers(3)
                .config("group.min.session.timeout.ms", "500")
                .config("min.insync.replicas", "2")
                .start();
    }

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    @Test
    void plainTransactionalLoop() throws Exception {
        int kills = acquit(
                2,
                // The next test has the 10 s of the outage.
                name -> check(name).to(name + "-out").without(ClientFault.BROKER_OUTAGE),
                RightPipelines.plainTransactionalLoop(),
                this::injectAllFaults);

        assertThat(kills).as("kills").isPositive();
    }

    @Test
    @Tag("slow")
    void plainTransactionalLoopOnTheConsumerProtocol() throws Exception {
        Body loop = RightPipelines.plainTransactionalLoop();
        int kills = acquit(
                2,
                name -> check(name).to(name + "-out"),
                started -> loop.live(started.onConsumerProtocol()),
                this::injectAllFaults);

        assertThat(kills).as("kills").isPositive();
    }

    @Test
    @Tag("long")
    void zombieThatIsFenced() throws Exception {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            acquit(seed, 2, name -> check(name).to(name + "-out"), RightPipelines.fencedZombie(), (run, random) -> {});
        }
    }

    @Test
    @Tag("long")
    void atLeastOnceWithASinkThatLeavesOutWhatItHas() throws Exception {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            Sink sink = new Sink();
            acquit(
                    seed,
                    2,
                    name -> check(name).toSink(sink::rows),
                    RightPipelines.atLeastOnceInto(sink),
                    this::injectAllFaults);
        }
    }

    @Test
    @Tag("long")
    void offsetsThatAreKeptWithTheResults() throws Exception {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            Sink sink = new Sink();
            acquit(
                    seed,
                    2,
                    name -> check(name).group("").toSink(sink::rows),
                    RightPipelines.offsetsWithResultsIn(sink),
                    this::injectAllFaults);
        }
    }

    @Test
    @Tag("long")
    void idempotentLoopWhileBrokersDie() throws Exception {
        acquit(
                1,
                name -> check(name).to(name + "-out").withoutTransactions().kills(0),
                RightPipelines.carefulLoopThatNobodyKills(),
                this::injectBrokerFaults);
    }

    @Test
    @Tag("slow")
    void inputOfWhichThePartitionsHearLateIsNotLost() throws Exception {
        Sink sink = new Sink();
        acquit(
                2,
                1,
                name -> check(name).toSink(sink::rows).withoutAbortedInput(),
                RightPipelines.atLeastOnceInto(sink),
                (run, random) -> {
                    run.send(RECORDS - 1).awaitBacklog(0);
                    List<LinkFault> held = cluster.brokers().stream()
                            .map(broker -> cluster.transactions().holdMarkers(broker.id()))
                            .toList();
                    run.send(1);
                    CompletableFuture.delayedExecutor(LATE_MS, TimeUnit.MILLISECONDS)
                            .execute(() -> held.forEach(LinkFault::heal));
                });
    }

    // ---- helpers

    private interface Settings {
        ExactlyOnce of(String name);
    }

    private interface FaultInjection {
        void inject(ExactlyOnceRun run, SplittableRandom random) throws Exception;
    }

    private ExactlyOnce check(String name) {
        return ExactlyOnce.on(cluster).from(name + "-in").group(name).kills(KILLS);
    }

    /** Returns the number of kills in all seeds. */
    private int acquit(int instances, Settings settings, Body body, FaultInjection injection) throws Exception {
        int kills = 0;
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            kills += acquit(seed, instances, settings, body, injection);
        }
        return kills;
    }

    private int acquit(long seed, int instances, Settings settings, Body body, FaultInjection injection)
            throws Exception {
        String name = "run-" + runs.incrementAndGet();
        cluster.createTopic(name + "-in", topic -> topic.partitions(2));
        cluster.createTopic(name + "-out", topic -> topic.partitions(2));
        SplittableRandom random = new SplittableRandom(seed);
        // The check knows no group here, but the application's consumers still need one.
        ExactlyOnceVerdict verdict = settings.of(name)
                .records(RECORDS)
                .seed(seed)
                .patience(PATIENCE)
                .pipeline(
                        instances,
                        instance -> new Application(
                                new Pipeline.Instance(
                                        instance.number(),
                                        instance.bootstrapServers(),
                                        instance.input(),
                                        instance.output(),
                                        name,
                                        instance.clientConfig()),
                                body))
                .during(run -> injection.inject(run, random))
                .verdict();
        assertThat(verdict.findings())
                .as("with seed %d:\n%s", seed, verdict.report())
                .isEmpty();
        // Instances in this JVM that write to a sink are never killed, and neither are pipelines that fail after a
        // crash.
        boolean isDisturbed = verdict.kills() > 0 || hasHitAWrite;
        assertThat(verdict.conclusion() == Conclusion.SHOWN_NOTHING)
                .as("with seed %d:\n%s", seed, verdict.report())
                .isNotEqualTo(isDisturbed);
        if (SEEDS > 1) {
            // Hundreds of topics would slow the test down.
            cluster.reset();
        }
        return verdict.kills();
    }

    private void injectAllFaults(ExactlyOnceRun run, SplittableRandom random) throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            run.send(RECORDS / (ROUNDS + 1)).awaitOutputs(1 + random.nextInt(5));
            int instance = random.nextInt(2);
            int broker = 1 + random.nextInt(3);
            try (Chaos chaos = Chaos.on(cluster)) {
                switch (random.nextInt(5)) {
                    case 0 -> run.killBroker(broker);
                    case 1 -> chaos.stop(broker);
                    case 2 -> chaos.pause(broker);
                    default -> run.note("no broker is disabled");
                }
                if (random.nextBoolean()) {
                    run.kill(instance);
                } else {
                    run.stop(instance);
                }
                run.send(5);
                run.start(instance).restartBroker(broker);
            }
        }
    }

    private void injectBrokerFaults(ExactlyOnceRun run, SplittableRandom random) throws Exception {
        // The later faults meet the pipeline at work only by chance.
        String output = "run-" + runs.get() + "-out";
        try (RequestFault held =
                cluster.requests().on(ApiKey.PRODUCE).topic(output).once().holdAnswer()) {
            run.sendCommitted(1);
            held.awaitTriggered(PATIENCE);
            hasHitAWrite = true;
        }
        for (int round = 0; round < ROUNDS; round++) {
            run.send(RECORDS / (ROUNDS + 1)).awaitOutputs(1 + random.nextInt(5));
            int broker = 1 + random.nextInt(3);
            try (Chaos chaos = Chaos.on(cluster)) {
                if (random.nextBoolean()) {
                    run.killBroker(broker);
                } else {
                    chaos.stop(broker);
                }
                run.send(5).restartBroker(broker);
            }
        }
    }
}
