package io.tidemark.chaos.exactlyonce;

import io.tidemark.Cluster;
import io.tidemark.TestMistakes;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.internal.engine.report.ReportFiles;
import io.tidemark.chaos.internal.killtests.KillSequence;
import io.tidemark.chaos.internal.killtests.KillSequence.Settings;
import io.tidemark.chaos.internal.killtests.TestRun;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs a test once for each request with which an application changes something in the cluster, and kills the
 * application there. It is started again and must pass the same test. With JUnit, {@code @KillEverywhere} does this for
 * a test method.
 *
 * <pre>{@code
 * KillTest.on(cluster)
 *         .client("billing")
 *         .verdict(application -> {
 *             send("order-0", "order-1");
 *             application.start(servers -> new Billing(servers));
 *             assertThat(cluster.topic("bills")).eventually().hasValues("order-0", "order-1");
 *         })
 *         .assertHolds();
 * }</pre>
 *
 * <p>An assertion on a topic that one more record can make false, such as {@code hasValues}, is checked again when the restarted
 * application has finished its work.
 *
 * <p>The first run has no kill, and records the requests. A later run has to recognize its request again, here and with
 * {@code @KillEverywhere}:
 *
 * <ul>
 *   <li>A request to Kafka is recognized by its API and its number, as in {@code PRODUCE 2}. The number of commits
 *       after an empty poll differs from run to run, so these are counted separately, as in {@code OFFSET_COMMIT 1
 *       without progress}.
 *   <li>A statement to a database is recognized by its text. The application is killed once after each distinct query.
 *       A poller repeats its statements without end, so it is killed at most three times between a statement and the
 *       same next write. That limit also applies to commits without progress.
 *   <li>A run in which the application does not send its request is skipped.
 * </ul>
 *
 * <p>Not thread-safe.
 */
@ApiStatus.Stable
public final class KillTest {
    private final List<Cluster> clusters;
    private final Runnable onEnd;
    private String clientId = "";
    private Set<ClientFault> faults = Set.of(ClientFault.KILL);
    private Set<String> sameRecords = Set.of();
    private Duration timeLimit = ChronoUnit.FOREVER.getDuration();

    private KillTest(List<Cluster> clusters) {
        this.clusters = clusters;
        this.onEnd = TestMistakes.of(clusters.getFirst()).expectFinalCall("verdict(test)", KillTest.class);
    }

    /** The test that is repeated. */
    @FunctionalInterface
    public interface Body {
        /**
         * Writes the input, starts the application, and checks the result. The cluster has the state after its start.
         */
        void run(TestedApplication application) throws Exception;
    }

    /** Starts a test. The cluster is {@linkplain Cluster#reset() reset} before each run. */
    public static KillTest on(Cluster cluster) {
        return new KillTest(List.of(cluster));
    }

    /**
     * Starts a test that kills the application on several equal clusters at a time, which takes less time if the
     * application mostly waits. The test must use {@link TestedApplication#cluster()}.
     */
    public static KillTest onEach(List<Cluster> clusters) {
        if (clusters.isEmpty()) {
            throw new IllegalArgumentException("A test needs at least one cluster, but the list is empty");
        }
        return new KillTest(List.copyOf(clusters));
    }

    /**
     * Kills the application only at requests of clients whose {@code client.id} begins with this text. By default it is
     * killed at the requests of all its clients.
     */
    public KillTest client(String clientId) {
        this.clientId = clientId;
        return this;
    }

    /**
     * Sets the faults to try at each request; {@link ClientFault#KILL} by default. All others need {@link #client}.
     */
    public KillTest faults(ClientFault... types) {
        faults = Set.of(types);
        return this;
    }

    /**
     * Requires that these topics have the same records at the end as without a kill, none lost and none repeated. By
     * default only the test itself has to pass, and its exact assertions on topics have to stay true.
     */
    public KillTest sameRecordsIn(String... topics) {
        sameRecords = Set.of(topics);
        return this;
    }

    /** Sets the time after which no further run starts. The verdict does not hold if that leaves out a kill. By default there is no limit. */
    public KillTest timeLimit(Duration limit) {
        timeLimit = limit;
        return this;
    }

    /**
     * Repeats the test with all kills, and returns what they led to. A test that never looks at the result fails at its end.
     *
     * @throws Exception if the test fails without a kill
     */
    public KillVerdict verdict(Body test) throws Exception {
        onEnd.run();
        KillSequence runs = new KillSequence(
                new Settings(clientId, faults, sameRecords, timeLimit),
                ReportFiles.currentTest(),
                TestedApplication::in);
        play(runs.next(), test, clusters.getFirst());
        Map<Integer, AssertionError> findings = new ConcurrentSkipListMap<>();
        AtomicInteger begun = new AtomicInteger();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<Future<?>> others = new ArrayList<>();
            for (Cluster cluster : clusters.size() == 1 ? List.<Cluster>of() : clusters) {
                others.add(threads.submit(() -> playAll(runs, test, cluster, begun, findings)));
            }
            for (Future<?> other : others) {
                other.get();
            }
            playAll(runs, test, clusters.getFirst(), begun, findings);
        } finally {
            threads.shutdownNow();
        }
        return UnreadVerdicts.watch(
                clusters.getFirst(), new KillVerdict(runs.publish(), findings.values()), KillVerdict::wasRead);
    }

    /** Plays the runs that no other thread has taken, and returns the findings by the order in which their runs began. */
    private static Map<Integer, AssertionError> playAll(
            KillSequence runs, Body test, Cluster cluster, AtomicInteger begun, Map<Integer, AssertionError> findings)
            throws Exception {
        while (true) {
            TestRun run;
            int number;
            synchronized (runs) {
                if (!runs.hasNext()) {
                    return findings;
                }
                run = runs.next();
                number = begun.incrementAndGet();
            }
            try {
                if (run.reasonToSkip().isEmpty() && !KillSequence.isConclusion(run)) {
                    play(run, test, cluster);
                }
            } catch (AssertionError e) {
                findings.put(number, e);
            }
        }
    }

    private static void play(TestRun run, Body test, Cluster cluster) throws Exception {
        cluster.reset();
        try (TestedApplication application = TestedApplication.on(cluster)) {
            run.play(List.of(application), () -> test.run(application));
        } catch (Exception | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
