package io.tidemark.chaos.exactlyonce;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.PartitionHandle;
import io.tidemark.chaos.Chaos;
import io.tidemark.chaos.exactlyonce.Application.Body;
import io.tidemark.chaos.exactlyonce.Finding.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Tests that the exactly-once check finds the right fault in each of these wrong pipelines, with every seed. The build
 * tries one seed; {@code -Dio.tidemark.wrong.seeds} sets another number, and {@code -Dio.tidemark.wrong.seed} the first one.
 * These runs have a script. The gallery has the common mistakes, which it judges without one.
 */
@Timeout(600)
@Order(1)
@Execution(ExecutionMode.CONCURRENT)
class WrongPipelinesIT {
    private static final int SEEDS = Integer.getInteger("io.tidemark.wrong.seeds", 1);
    private static final long FIRST_SEED = Long.getLong("io.tidemark.wrong.seed", 1);
    private static final int RECORDS = 60;
    private static final int KILLS = 2;
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final int PARTS = 3;

    private final AtomicInteger runs = new AtomicInteger();
    private Cluster cluster;

    @BeforeEach
    void startCluster() {
        cluster = newCluster("20000");
    }

    private static Cluster newCluster(String sessionTimeoutMs) {
        return Cluster.builder()
                .brokers(3)
                .config("broker.session.timeout.ms", sessionTimeoutMs)
                .config("group.min.session.timeout.ms", "500")
                .start();
    }

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    @Test
    void commitBeforeProcessingLoses() throws Exception {
        convict(1, WrongLoops::commitsBeforeProcessing, Kind.LOST);
    }

    @Test
    void commitBeforeProcessingLosesOnTheConsumerProtocol() throws Exception {
        convict(1, () -> onConsumerProtocol(WrongLoops.commitsBeforeProcessing()), Kind.LOST);
    }

    @Test
    @Tag("slow")
    void noFencingDuplicatesOnTheConsumerProtocol() throws Exception {
        convictTransactional(2, () -> onConsumerProtocol(WrongPipelines.isNeverFenced()), Kind.DUPLICATED);
    }

    @Test
    void oldOffsetThatIsCommittedAgainDuplicatesAndIsNamed() throws Exception {
        ExactlyOnceVerdict verdict = convict(1, WrongLoops::commitsAnOldOffsetAgain, Kind.DUPLICATED);

        assertThat(verdict.findings(Kind.DUPLICATED))
                .as(verdict.report())
                .anySatisfy(finding -> assertThat(finding.evidence())
                        .anySatisfy(line -> assertThat(line).startsWith("the group went back to before it")));
    }

    @Test
    @Tag("slow")
    void retryWithoutIdempotenceDuplicates() throws Exception {
        try (Chaos chaos = Chaos.on(cluster)) {
            AtomicInteger leader = new AtomicInteger();
            convict(
                    cluster,
                    1,
                    output -> WrongLoops.retriesWithoutIdempotence(
                            () -> pauseLeader(chaos, output, leader), () -> chaos.resume(leader.get())),
                    chaos::heal,
                    Kind.DUPLICATED);
        }
    }

    @Test
    void unorderedRetriesReorder() throws Exception {
        try (Cluster own = newCluster("1000");
                Chaos chaos = Chaos.on(own)) {
            AtomicInteger leader = new AtomicInteger();
            convict(
                    own,
                    1,
                    output -> WrongLoops.retriesOutOfOrder(() -> pauseLeader(chaos, output, leader), () -> {
                        chaos.kill(leader.get());
                        assertThat(output).eventually().hasLeaderEpoch(1);
                    }),
                    chaos::heal,
                    Kind.REORDERED,
                    // Without idempotence, retries may also cause duplicates.
                    Kind.DUPLICATED);
        }
    }

    @Test
    void noFencingDuplicates() throws Exception {
        convictTransactional(2, WrongPipelines::isNeverFenced, Kind.DUPLICATED);
    }

    @Test
    @Tag("long")
    void ownOutputWithoutIsolationLoses() throws Exception {
        convictTransactional(1, WrongPipelines::readsItsOwnOutputUncommitted, Kind.LOST);
    }

    // ---- helpers

    private static Body onConsumerProtocol(Body body) {
        return started -> body.live(started.onConsumerProtocol());
    }

    /**
     * Sends the input in parts, optionally with records of other producers in between. The pipelines show their faults
     * during this, before any kill.
     */
    private static void send(ExactlyOnceRun run, String topic, int parts, boolean isBesideOthers) {
        Producer<String, String> others = run.cluster().clients().producer(String.class, String.class);
        for (int part = 0; part < parts; part++) {
            run.sendCommitted(RECORDS / parts / 2);
            for (int i = 0; i < RECORDS / parts && isBesideOthers; i++) {
                others.send(new ProducerRecord<>(topic, "key-" + i, "of others " + i));
            }
            others.flush();
        }
        others.close();
    }

    private static void pauseLeader(Chaos chaos, PartitionHandle output, AtomicInteger leader) {
        leader.set(output.leader());
        chaos.pause(leader.get());
    }

    private void convictTransactional(int instances, Supplier<Body> making, Kind... kinds) throws Exception {
        // With several instances, one waits for another: a kill would disturb that.
        int kills = instances == 1 ? KILLS : 0;
        convict(
                cluster,
                check -> check.kills(kills),
                PARTS,
                instances,
                output -> making.get(),
                () -> {},
                List.of(kinds));
    }

    /** Without transactions, a kill can also cause duplicates. */
    private ExactlyOnceVerdict convict(int instances, Supplier<Body> making, Kind... kinds) throws Exception {
        List<Kind> expected = new ArrayList<>(List.of(kinds));
        expected.add(Kind.DUPLICATED);
        return convict(
                cluster,
                check -> check.withoutTransactions().kills(KILLS),
                PARTS,
                instances,
                output -> making.get(),
                () -> {},
                expected);
    }

    /** Tests a pipeline that fails together with a broker, in the middle of a batch, and is not killed. */
    private void convict(
            Cluster on, int instances, Function<PartitionHandle, Body> making, Runnable afterwards, Kind... kinds)
            throws Exception {
        convict(on, check -> check.withoutTransactions().kills(0), 1, instances, making, afterwards, List.of(kinds));
    }

    /**
     * Runs a wrong pipeline with each seed and checks that its fault is found.
     *
     * @param parts the number of parts of the input, between which other producers write
     * @param making creates the pipeline for each seed, with its output partition
     * @param afterwards heals what the pipeline did to the cluster
     * @param kinds the first kind must be found; the others may be found too
     * @return the last verdict
     */
    private ExactlyOnceVerdict convict(
            Cluster on,
            UnaryOperator<ExactlyOnce> settings,
            int parts,
            int instances,
            Function<PartitionHandle, Body> making,
            Runnable afterwards,
            List<Kind> kinds)
            throws Exception {
        ExactlyOnceVerdict verdict = null;
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            String name = "run-" + runs.incrementAndGet();
            on.createTopic(name + "-in", topic -> topic.partitions(2));
            on.createTopic(name + "-out", topic -> topic.partitions(1));
            Body body = making.apply(on.partition(name + "-out", 0));
            // Every second seed makes the fault harder to find: other producers write too, and instances never crash.
            boolean isHarder = seed % 2 == 1;
            verdict = settings.apply(ExactlyOnce.on(on))
                    .from(name + "-in")
                    .to(name + "-out")
                    .group(name)
                    .records(RECORDS)
                    .keys(2)
                    .seed(seed)
                    .patience(PATIENCE)
                    .stopAtFirstFinding()
                    .pipeline(instances, instance -> {
                        Application application = new Application(instance, body);
                        return isHarder ? application.politely() : application;
                    })
                    .during(run -> send(run, name + "-in", parts, isHarder))
                    .verdict();
            afterwards.run();
            if (Boolean.getBoolean("io.tidemark.wrong.print")) {
                System.out.println(verdict.report());
            }
            assertThat(verdict.kinds())
                    .as("with seed %d:\n%s", seed, verdict.report())
                    .contains(kinds.get(0))
                    .isSubsetOf(kinds);
        }
        return verdict;
    }
}
