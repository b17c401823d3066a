package io.tidemark.junit5;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.chaos.exactlyonce.TestedApplication;
import io.tidemark.requests.FaultKind;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** Replays tests of plain applications, with the property and with the annotation. It changes system properties, and counts threads. */
@Isolated
@Timeout(600)
class ReplayIT {
    private static final String EVIDENCE = "tidemark.evidence.directory";
    private static final String FAULT = "tidemark.replay.fault";
    private static final String KINDS = "tidemark.replay.faults";
    private static final String PATIENCE = "tidemark.replay.patience.seconds";
    private static final String TEMPORARY = "java.io.tmpdir";

    /** The instances that have been started for the current inner run. */
    private static final AtomicInteger STARTS = new AtomicInteger();

    private final Properties before = (Properties) System.getProperties().clone();

    @TempDir
    Path evidence;

    @BeforeEach
    void keepReportsApart() {
        STARTS.set(0);
        System.setProperty(EVIDENCE, evidence.toString());
    }

    @AfterEach
    void restoreProperties() {
        System.clearProperty(EVIDENCE);
        System.clearProperty(FAULT);
        System.clearProperty(KINDS);
        Stream.of(EVIDENCE, FAULT, TEMPORARY)
                .filter(before::containsKey)
                .forEach(name -> System.setProperty(name, before.getProperty(name)));
    }

    private String report() throws IOException {
        return Files.readString(evidence.resolve("replay.txt"));
    }

    @Retention(RetentionPolicy.RUNTIME)
    @KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills")})
    @interface Shop {}

    private static void start(TestedApplication application, OrderWorker.Work work) {
        application.start(servers -> counted(servers, work));
    }

    private static AutoCloseable counted(String servers, OrderWorker.Work work) {
        STARTS.incrementAndGet();
        return OrderWorker.start(servers, work);
    }

    private static void bill(String text, Producer<String, String> producer) throws Exception {
        producer.send(new ProducerRecord<>("bills", text)).get();
    }

    private static void order(String order, Cluster cluster, Producer<String, String> producer) throws Exception {
        producer.send(new ProducerRecord<>("orders", order)).get();
        assertThat(cluster.group("billing")).eventually().hasCommitted("orders", 0, 1);
    }

    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class Suite {
        /** For each test: how often its method has run, and how many instances had been started at its end. */
        static final List<List<Integer>> COUNTS = new CopyOnWriteArrayList<>();

        private int runs;

        private void bills(
                String order, Cluster cluster, Producer<String, String> producer, TestedApplication application)
                throws Exception {
            runs++;
            application.start(servers -> counted(servers, ReplayIT::bill));
            order(order, cluster, producer);
            assertThat(cluster.topic("bills")).hasValues(order);
        }

        @Test
        @Shop
        void billsAnOrder(Cluster cluster, Producer<String, String> producer, TestedApplication application)
                throws Exception {
            bills("order-1", cluster, producer, application);
        }

        @Test
        @Shop
        void billsAnother(Cluster cluster, Producer<String, String> producer, TestedApplication application)
                throws Exception {
            bills("order-2", cluster, producer, application);
        }

        @Test
        @Shop
        void fails(Producer<String, String> producer) throws Exception {
            bill("by the test", producer);
            throw new AssertionError("its own failure");
        }

        @Test
        @Shop
        void hasNoApplication(Producer<String, String> producer) throws Exception {
            bill("by the test", producer);
        }

        @Test
        @Shop
        void sendsNothing() {}

        @AfterEach
        void count() {
            COUNTS.add(List.of(runs, STARTS.getAndSet(0)));
        }
    }

    @Test
    @Tag("slow")
    void thePropertyFailsNoTestAndGivesOneReport() throws IOException {
        Suite.COUNTS.clear();

        InnerRun run = InnerRun.with("tidemark.replay", "true", Suite.class);

        run.failedAt("fails", "its own failure");
        run.ended(4, 1, 0);
        assertThat(report())
                .containsPattern("Suite.billsAnOrder: 1 record to orders, \\d\\d faults\n")
                .contains("topic bills at least once: an equal record is repeated\n")
                .contains(
                        "Suite.billsAnother: 1 record to orders, with the same steps as ReplayIT.Suite.billsAnOrder",
                        "Suite.hasNoApplication: not replayed: no application of it can be started again",
                        "Suite.sendsNothing: not replayed: it sends no record")
                .contains("The send to bills comes from ", "Tidemark has replayed 1 of 4 tests")
                .containsPattern("bills .* at least once \\(1\\) +exactly once +does not apply +at least once")
                .doesNotContain("Suite.fails", "NOT SEEN");
        assertThat(evidence.resolve(Suite.class.getCanonicalName() + ".billsAnOrder/verdict.md"))
                .content()
                .contains("| topic bills | at least once | at least once (1) |")
                .doesNotContain("BROKEN after", "DUPLICATED");
        assertThat(Suite.COUNTS.get(0).get(0)).as("runs of the method").isOne();
        assertThat(Suite.COUNTS.get(0).get(1)).as("starts before @AfterEach").isGreaterThan(10);
        assertThat(Suite.COUNTS.get(1))
                .as("one run, with its own start and two replays without a fault")
                .containsExactly(1, 3);
    }

    @Shop
    @Replay(atLeastOnce = "bills")
    static class EqualBills {
        @Test
        void bills(Cluster cluster, Producer<String, String> producer, TestedApplication application) throws Exception {
            start(application, ReplayIT::bill);
            order("order-1", cluster, producer);
        }

        @AfterEach
        void replaysHaveWrittenNothingToTheCluster(Cluster cluster) {
            assertThat(cluster.topic("orders")).hasValues("order-1");
            assertThat(cluster.topic("bills")).hasValues("order-1");
            assertThat(cluster.group("billing")).hasCommitted("orders", 0, 1);
        }
    }

    @Shop
    static class BillsWithNewIds {
        @Test
        @Replay(atLeastOnce = "bills")
        void bills(Cluster cluster, Producer<String, String> producer, TestedApplication application) throws Exception {
            start(application, (order, bills) -> bill("{\"id\": \"" + UUID.randomUUID() + "\"}", bills));
            order("order-1", cluster, producer);
        }
    }

    /** The first run also starts the threads that the JVM and the libraries start only once. */
    @Test
    @Tag("slow")
    void atLeastOnceAllowsOnlyEqualRepeatsAndNothingIsLeftBehind(@TempDir Path temporary) throws IOException {
        assertThat(InnerRun.of(BillsWithNewIds.class).failure())
                .isInstanceOf(AssertionError.class)
                .message()
                .containsPattern("topic bills CHANGED: a record is repeated with another value.id")
                .contains("Usual cure: write the output and the offsets in one Kafka transaction.");
        Set<String> threads = ManyClustersAtOnceIT.threads();
        Set<String> sockets = ManyClustersAtOnceIT.sockets();
        System.setProperty(TEMPORARY, temporary.toString());

        InnerRun.of(EqualBills.class).passed(1);

        assertThat(report()).contains("topic bills  at least once");
        assertThat(temporary).isEmptyDirectory();
        await("no more threads and sockets than before")
                .pollInSameThread()
                .atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> {
                    assertThat(ManyClustersAtOnceIT.threads()).isSubsetOf(threads);
                    assertThat(ManyClustersAtOnceIT.sockets()).isSubsetOf(sockets);
                });
    }

    @Shop
    static class NothingAllowed {
        @Test
        @Replay
        void bills(Cluster cluster, Producer<String, String> producer, TestedApplication application) throws Exception {
            start(application, ReplayIT::bill);
            order("order-1", cluster, producer);
        }
    }

    @Test
    @Tag("long")
    void anEqualRepeatFailsUntilItIsAllowed() {
        assertThat(InnerRun.of(NothingAllowed.class).failure())
                .hasMessageContaining("topic bills at least once: an equal record is repeated")
                .hasMessageEndingWith("say so in @Replay: atLeastOnce = \"bills\"");
    }

    /** It loses a bill whose send fails. The method adds an allowance, and keeps the kinds of its class. */
    @Shop
    @Replay(faults = FaultKind.CRASH)
    static class GuardsCrashes {
        @Test
        @Replay(atLeastOnce = "bills")
        void bills(Cluster cluster, Producer<String, String> producer, TestedApplication application) throws Exception {
            start(application, (order, bills) -> {
                bills.send(new ProducerRecord<>("bills", order));
                bills.flush();
            });
            order("order-1", cluster, producer);
        }
    }

    @Test
    @Tag("long")
    void aTestGetsAndGuardsOnlyItsKindsAndARunCanTryTheOthers() throws IOException {
        InnerRun.of(GuardsCrashes.class).passed(1);
        assertThat(report()).containsPattern("bills .* at least once \\(1\\) +not tried +not tried +not tried");

        System.setProperty(KINDS, "crash,error");
        InnerRun.of(GuardsCrashes.class).passed(1);
        assertThat(report()).containsPattern("bills .* at least once \\(2\\) +LOST \\(1\\) +not tried +not tried");
    }

    @KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills"), @Topic(name = "orders-dlt")})
    @Replay(atLeastOnce = "bills", deadLetters = true)
    static class SetsAside {
        /** True if the application also drops the order after one that it has set aside. */
        static volatile boolean dropsNext;

        @Test
        void bills(Cluster cluster, TestedApplication application) throws Exception {
            try (Producer<String, String> producer =
                    cluster.clients().producer(String.class, String.class, Map.of("linger.ms", "10000"))) {
                application.start(servers -> OrderWorker.start(servers, settingAside()));
                Stream.of("order-1", "order-2").forEach(order -> producer.send(new ProducerRecord<>("orders", order)));
            }
            assertThat(cluster.group("billing")).eventually().hasCommitted("orders", 0, 2);
        }

        private static OrderWorker.Work settingAside() {
            AtomicBoolean hasFailed = new AtomicBoolean();
            return (order, producer) -> {
                try {
                    if (!hasFailed.getAndSet(false) || !dropsNext) {
                        bill("bill of " + order, producer);
                    }
                } catch (ExecutionException e) {
                    producer.send(new ProducerRecord<>("orders-dlt", order)).get();
                    hasFailed.set(true);
                }
            };
        }
    }

    @Test
    @Tag("long")
    void aDeadLetterExplainsOnlyTheOutputOfItsOwnOrder() throws IOException {
        SetsAside.dropsNext = false;
        InnerRun.of(SetsAside.class).passed(1);
        assertThat(report()).containsPattern("topic bills dead letter: ");

        SetsAside.dropsNext = true;
        assertThat(InnerRun.of(SetsAside.class).failure())
                .message()
                .containsPattern("topic bills LOST: .*bill of order-2");
    }

    static class NoCluster {
        @Test
        @Replay
        void passes() {}
    }

    @Shop
    static class NoInput {
        @Test
        @Replay
        void passes() {}
    }

    @Shop
    @Replay
    static class NoInputInAnAnnotatedClass {
        @Test
        void passes() {}
    }

    @Shop
    @Replay
    static class NoApplication {
        @Test
        void passes(Producer<String, String> producer) throws Exception {
            producer.send(new ProducerRecord<>("orders", "order-1")).get();
        }
    }

    @Shop
    @Replay
    static class TooMuchInput {
        @Test
        void passes(Cluster cluster, Producer<String, String> producer, TestedApplication application) {
            for (int i = 0; i < 101; i++) {
                producer.send(new ProducerRecord<>("orders", "order-" + i));
            }
            producer.flush();
            start(application, (order, bills) -> {});
            assertThat(cluster.group("billing")).eventually().hasCommitted("orders", 0, 101);
        }
    }

    @Test
    void anAnnotatedTestThatCannotBeReplayedFailsAtOnce() {
        InnerRun run = InnerRun.of(
                NoCluster.class,
                NoInput.class,
                NoInputInAnAnnotatedClass.class,
                NoApplication.class,
                TooMuchInput.class);

        run.in(NoCluster.class).failedAt("passes", "@Replay needs a cluster");
        run.in(NoInput.class).failedAt("passes", "not replayed: it sends no record");
        run.in(NoInputInAnAnnotatedClass.class).passed(1);
        run.in(NoApplication.class).failedAt("passes", "not replayed: no application of it can be started again");
        run.in(TooMuchInput.class).failedAt("passes", "it sends 101 records at a time, and the limit is 100");
        assertThat(STARTS).as("only the instance of the test itself").hasValue(1);
    }

    @Shop
    @Replay(strict = false)
    static class WithKills {
        @KillEverywhere
        void passes() {}
    }

    @Shop
    @Replay
    static class TwoClusters {
        @KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills")})
        Cluster other;

        @Test
        void sendsNothing() {}

        @Test
        void sendsToTheSecond() throws Exception {
            billOn(other);
        }
    }

    private static void billOn(Cluster cluster) throws Exception {
        try (AutoCloseable _ = OrderWorker.start(cluster.bootstrapServers(), ReplayIT::bill)) {
            order("order-1", cluster, cluster.clients().producer(String.class, String.class));
        }
    }

    @Shop
    @Replay
    static class OwnCluster {
        @Test
        void sends() throws Exception {
            try (Cluster own = Cluster.builder().topic("orders").topic("bills").start()) {
                billOn(own);
            }
        }
    }

    @Shop
    @Replay
    static class InputInTheSetUp {
        @BeforeEach
        void send(Cluster cluster) throws Exception {
            billOn(cluster);
        }

        @Test
        void checks() {}
    }

    @Shop
    @Replay
    static class UnreadRecordInTheSetUp {
        @BeforeEach
        void send(Producer<String, String> producer) throws Exception {
            bill("an old one", producer);
        }

        @Test
        void checks() {}
    }

    @Test
    void anAnnotatedClassSparesOnlyATestThatHasSentNoInput() {
        String unrecorded = "because it was sent in @BeforeEach or to a second cluster";

        InnerRun run = InnerRun.of(
                WithKills.class,
                TwoClusters.class,
                OwnCluster.class,
                InputInTheSetUp.class,
                UnreadRecordInTheSetUp.class);

        run.in(WithKills.class).failedAt("[1]", "cannot replay passes, because it has @KillEverywhere");
        run.in(TwoClusters.class).failedAt("sendsToTheSecond", unrecorded);
        run.in(TwoClusters.class).ended(1, 1, 0);
        run.in(OwnCluster.class).failedAt("sends", unrecorded);
        run.in(InputInTheSetUp.class).failedAt("checks", unrecorded);
        run.in(UnreadRecordInTheSetUp.class).passed(1);
    }

    @Shop
    @Replay(faults = FaultKind.CRASH, notSeen = "application")
    static class NothingToCompare {
        @Test
        void skips(Cluster cluster, Producer<String, String> producer, TestedApplication application) throws Exception {
            start(application, (order, bills) -> {});
            order("order-1", cluster, producer);
        }
    }

    @Test
    void notSeenLetsNoTestPassWithoutAFault() {
        assertThat(InnerRun.with(PATIENCE, "6", NothingToCompare.class).failure())
                .hasMessageContainingAll("1 record to orders, 0 faults", "No crash was injected");
    }

    /** Each instance sends one update more than the one before, so a repeat cannot be counted. It has no step for an outage. */
    @Shop
    abstract static class WithADoubt {
        @Test
        void bills(Cluster cluster, Producer<String, String> producer, TestedApplication application) throws Exception {
            start(application, (order, bills) -> {
                for (int left = STARTS.get(); left > 0; left--) {
                    bills.send(new ProducerRecord<>("bills", order, "left " + left))
                            .get();
                }
            });
            order("order-1", cluster, producer);
        }
    }

    @Replay(faults = FaultKind.OUTAGE)
    static class StrictByDefault extends WithADoubt {}

    @Replay(faults = FaultKind.OUTAGE, strict = false)
    static class NotStrict extends WithADoubt {}

    @Test
    @Tag("slow")
    void aDoubtFailsByDefaultAndAKindThatDoesNotApplyNever() {
        InnerRun run = InnerRun.with(PATIENCE, "6", StrictByDefault.class);

        assertThat(run.failure())
                .hasMessageContaining("This is a doubt")
                .hasMessageEndingWith("say so in @Replay: atLeastOnce = \"bills\"");
        InnerRun.with(PATIENCE, "6", NotStrict.class).passed(1);
    }

    @Shop
    static class RepeatsWhereAFieldVaries {
        @Test
        @Replay(strict = false, notSeen = "bills")
        void bills(Cluster cluster, Producer<String, String> producer, TestedApplication application) throws Exception {
            AtomicInteger attempts = new AtomicInteger();
            start(application, (order, bills) -> bill("{\"attempt\": " + attempts.incrementAndGet() + "}", bills));
            order("order-1", cluster, producer);
        }
    }

    @Test
    @Tag("long")
    void notSeenHidesNeitherARepeatNorTheFaultsThatWereLeftOut() {
        System.setProperty(FAULT, "a kill after PRODUCE");

        assertThat(InnerRun.with(PATIENCE, "6", RepeatsWhereAFieldVaries.class).failure())
                .hasMessageContainingAll("an equal record is repeated", "Not each crash")
                .hasMessageEndingWith("say so in @Replay: atLeastOnce = \"bills\"");
    }

    @Shop
    static class Plain {
        @Test
        void passes() {}
    }

    @Test
    void aSettingWithAWrongValueIsNamed() {
        InnerRun.with("tidemark.replay", "yes", Plain.class)
                .failedAt("passes", "tidemark.replay is [yes]. Set it to true or false");
        InnerRun.with("tidemark.replay.patience.seconds", "0", NoInput.class)
                .failedAt("passes", "tidemark.replay.patience.seconds is [0]");
    }

    @Shop
    @Replay
    static class Together {
        private static final CyclicBarrier BOTH = new CyclicBarrier(2);

        @Test
        void one(Producer<String, String> producer, TestedApplication application) throws Exception {
            BOTH.await(60, SECONDS);
            start(application, ReplayIT::bill);
            producer.send(new ProducerRecord<>("orders", "order-1")).get();
            BOTH.await(60, SECONDS);
        }

        @Test
        void other(Producer<String, String> producer, TestedApplication application) throws Exception {
            one(producer, application);
        }
    }

    @Test
    void testsThatUseOneClusterAtTheSameTimeAreNotReplayed() {
        assertThat(InnerRun.inParallel(2, Together.class).failures())
                .hasSize(2)
                .allSatisfy(failure -> assertThat(failure)
                        .hasMessageContaining("not replayed: another test has used its cluster at the same time"));
        assertThat(STARTS).hasValue(2);
    }

    @Shop
    static class RemembersInAStaticField {
        static final String SECRET = "madeUp" + UUID.randomUUID();
        static final Set<String> BILLED = ConcurrentHashMap.newKeySet();

        @Test
        @Replay
        void bills(Cluster cluster, Producer<String, String> producer, TestedApplication application) throws Exception {
            BILLED.clear();
            start(application, (order, bills) -> {
                if (BILLED.add(order)) {
                    bill(order, bills);
                }
            });
            order("{\"order\": \"order-1\", \"password\": \"" + SECRET + "\"}", cluster, producer);
        }
    }

    @Test
    @Tag("slow")
    void stateThatIsNotUndoneIsNotSeenAndItsSecretIsNotPrinted() throws IOException {
        Throwable failure = InnerRun.with("tidemark.replay.patience.seconds", "30", RemembersInAStaticField.class)
                .failure();

        assertThat(failure)
                .hasMessageContainingAll("topic bills NOT SEEN: the test's own run differs", "order-1", "password")
                .hasMessageNotContaining(RemembersInAStaticField.SECRET);
        assertThat(report()).contains("order-1");
        try (Stream<Path> files = Files.walk(evidence)) {
            assertThat(files.filter(Files::isRegularFile))
                    .anyMatch(file -> file.endsWith("verdict.html"))
                    .allSatisfy(file -> assertThat(new String(Files.readAllBytes(file), UTF_8))
                            .as("%s", file)
                            .doesNotContain(RemembersInAStaticField.SECRET));
        }
    }

    /** Its application appends each order to a store with a protocol of its own. */
    @Shop
    abstract static class WithALedger {
        final List<String> entries = new CopyOnWriteArrayList<>();

        ServerSocket ledger;
        private Thread server;

        @BeforeEach
        void serve() throws IOException {
            ledger = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
            server = new Thread(() -> {
                while (!ledger.isClosed()) {
                    try (Socket client = ledger.accept()) {
                        client.setSoTimeout(10_000);
                        entries.add(new DataInputStream(client.getInputStream()).readUTF());
                        client.getOutputStream().write(1);
                    } catch (IOException e) {
                        LoggerFactory.getLogger(ReplayIT.class).debug("A connection has broken", e);
                    }
                }
            });
            server.start();
        }

        @AfterEach
        void stop() throws Exception {
            ledger.close();
            server.join();
        }

        @Test
        void books(Cluster cluster, Producer<String, String> producer, TestedApplication application) throws Exception {
            application.startPipeline(instance -> {
                InetSocketAddress address =
                        instance.addressOf("ledger", ledger.getInetAddress().getHostAddress(), ledger.getLocalPort());
                return Pipeline.of(() -> counted(instance.bootstrapServers(), (order, bills) -> book(order, address)));
            });
            order("order-1", cluster, producer);
            assertThat(entries).containsExactly("order-1");
        }

        static void book(String order, InetSocketAddress address) throws IOException {
            try (Socket socket = new Socket(address.getHostString(), address.getPort())) {
                DataOutputStream out = new DataOutputStream(socket.getOutputStream());
                out.writeUTF(order);
                new DataInputStream(socket.getInputStream()).readByte();
            }
        }
    }

    @Replay
    static class UnknownLedger extends WithALedger {}

    @Replay(notSeen = "ledger")
    static class AllowedLedger extends WithALedger {}

    @Test
    @Tag("slow")
    void anApplicationThatWritesOnlyToAnUnknownProtocolFailsEvenWithNotSeen() {
        InnerRun run = InnerRun.of(UnknownLedger.class, AllowedLedger.class);

        assertThat(run.in(UnknownLedger.class).failure())
                .hasMessageContainingAll("ledger NOT SEEN: its protocol is unknown", "ReplayedStore.of(\"ledger\"")
                .hasMessageNotContaining("say so in @Replay");
        assertThat(run.in(AllowedLedger.class).failure())
                .hasMessageContainingAll("0 faults", "@Replay passes only after its faults were injected");
    }

    /** It connects to the ledger past the proxy. Its fourth start fails, which ends the replays as the time limit does. */
    @Replay(notSeen = "connections past the proxy to a port of localhost")
    static class EndsEarly extends WithALedger {
        @Test
        @Override
        void books(Cluster cluster, Producer<String, String> producer, TestedApplication application) throws Exception {
            application.start(servers -> {
                if (STARTS.get() == 3) {
                    throw new IllegalStateException("it has no licence left");
                }
                return counted(servers, (order, bills) -> {
                    book(order, (InetSocketAddress) ledger.getLocalSocketAddress());
                    bill(order, bills);
                });
            });
            order("order-1", cluster, producer);
        }
    }

    @Test
    @Tag("slow")
    void replaysThatEndEarlyStillNameWhatBypassesTheProxy() {
        assertThat(InnerRun.with(PATIENCE, "6", EndsEarly.class).failure())
                .hasMessageContainingAll("not replayed to its end", "no licence left", "localhost NOT SEEN");
    }

    @Replay
    static class ReadLedger extends WithALedger {
        final ReplayedStore store = ReplayedStore.of(
                "ledger.entries",
                () -> entries.stream().map(order -> Map.of("order", order)).toList(),
                entries::clear);

        @AfterEach
        void storeIsAsTheTestHasLeftIt() {
            assertThat(entries).containsExactly("order-1");
        }
    }

    @Test
    @Tag("long")
    void aStoreOfTheTestIsComparedLikeATable() {
        Throwable failure = InnerRun.of(ReadLedger.class).failure();

        assertThat(failure)
                .hasMessageContaining("table ledger.entries at least once: an equal row is repeated")
                .hasMessageNotContainingAny("NOT SEEN", "CHANGED", "LOST", "not replayed");
        assertThat(failure.getSuppressed()).noneMatch(AssertionError.class::isInstance);
    }
}
