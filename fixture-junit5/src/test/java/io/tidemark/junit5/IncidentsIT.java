package io.tidemark.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.clients.ClientConfig;
import io.tidemark.junit5.internal.bytecode.ClientHooks;
import io.tidemark.settings.Incident;
import io.tidemark.state.NodeState;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an incident means for the result of a test. */
@Isolated
@Tag("slow")
@Timeout(300)
class IncidentsIT {
    private static final Map<String, Object> NO_RETRIES = Map.of("retries", 0, "enable.idempotence", false);

    private static InnerRun run(Incident incident, Class<?> suite) {
        return InnerRun.with(Incident.PROPERTY, incident.toString(), suite);
    }

    /** An inner run has no listener that would do this. */
    @BeforeAll
    static void observeClients() {
        ClientHooks.install();
    }

    private static String cellsOf(InnerRun run) {
        return String.join("\n", run.cells());
    }

    static class AcksOne extends BillingSuite {
        AcksOne() {
            super(Map.of("acks", "1"));
        }

        @Test
        void bills() throws Exception {
            bill().get();
        }
    }

    @KafkaCluster(brokers = 3, topics = @Topic(name = "bills", config = "min.insync.replicas=2"))
    static class AcksOneOnThreeBrokers extends AcksOne {}

    @ParameterizedTest
    @ValueSource(classes = {AcksOne.class, AcksOneOnThreeBrokers.class})
    void lostWriteFailsATestThatHasPassed(Class<?> suite) {
        InnerRun run = run(Incident.UNREPLICATED, suite);

        run.failedAt("bills", "Set acks=all");
        assertThat(cellsOf(run)).contains("unreplicated LOST 1 " + suite.getSimpleName() + ", acks=1");
    }

    static class NoRetries extends BillingSuite {
        NoRetries() {
            super(NO_RETRIES);
        }

        @Test
        void bills() throws Exception {
            bill().get();
        }
    }

    @Test
    void failureHasItsOwnErrorAndTheFactsOfTheIncident() {
        InnerRun run = run(Incident.REFUSED, NoRetries.class);

        run.ended(0, 1, 0);
        assertThat(run.failure())
                .isInstanceOf(ExecutionException.class)
                .hasMessageContaining("NotEnoughReplicasException")
                .hasMessageFindingMatch("The incident \\[refused] began \\d+\\.\\d s after the start of the test")
                .hasMessageFindingMatch("The clients were held up for \\d+\\.\\d s")
                .hasMessageContainingAll("The audit has seen harm", "the record was not sent again", "tidemark.allow=");
        assertThat(cellsOf(run)).contains("refused DROPPED 1").doesNotContain("FAILED");
    }

    /** The record is in the log, although its send fails. */
    @Test
    void failureWithoutHarmHasItsOwnCell() {
        InnerRun run = run(Incident.UNANSWERED, NoRetries.class);

        run.failedAt("bills", "The audit has seen no harm");
        assertThat(cellsOf(run)).contains("unanswered FAILED");
    }

    abstract static class WithNestedTest extends BillingSuite {
        WithNestedTest() {
            super(NO_RETRIES);
        }

        @Nested
        class Inner {
            @Test
            void bills() throws Exception {
                bill().get();
            }
        }
    }

    static class Heir extends WithNestedTest {}

    @Test
    void commandForAnInheritedNestedTestNamesTheHeir() {
        run(Incident.REFUSED, Heir.class).failedAt("bills", "-Dit.test='IncidentsIT$Heir' -Dtidemark.chaos=refused");
    }

    static class AssertsAfterALoss extends AcksOne {
        @Test
        @Override
        void bills() throws Exception {
            bill().get();
            throw new IllegalStateException("a plain bug");
        }
    }

    @Test
    void failureNamesTheHarmThatTheAuditHasSeen() {
        assertThat(run(Incident.UNREPLICATED, AssertsAfterALoss.class).failure())
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("a plain bug", "The audit has seen harm", "Set acks=all")
                .hasMessageNotContainingAny("no harm", "@Incidents");
    }

    static class FailsAfterItsMethod extends BillingSuite {
        FailsAfterItsMethod() {
            super(Map.of());
        }

        @Test
        void bills() throws Exception {
            bill().get();
        }

        @AfterEach
        void check() {
            throw new IllegalStateException("a plain bug");
        }
    }

    @Test
    void failureAfterTheTestMethodGetsTheFactsToo() {
        assertThat(run(Incident.REFUSED, FailsAfterItsMethod.class).failure())
                .hasMessage("a plain bug")
                .hasStackTraceContaining("The incident [refused]");
    }

    static class ExpectsOneBill extends BillingSuite {
        ExpectsOneBill() {
            super(Map.of("enable.idempotence", false));
        }

        @Test
        void bills() throws Exception {
            assertThat(bill().get().offset()).isZero();
        }
    }

    @Test
    void testThatDemandsOneCopyFailsAndNamesTheRepeatedRecord() {
        InnerRun run = run(Incident.UNANSWERED, ExpectsOneBill.class);

        assertThat(run.failure())
                .hasMessageContainingAll(
                        "but was: 1L",
                        "order-1",
                        "is in bills-0 twice",
                        "has seen no harm",
                        "correct the test",
                        "@Incidents({})");
        assertThat(cellsOf(run)).contains("unanswered REPEATED");
    }

    /** A wait by the clock would also run out on a busy machine, so these samples have time for exactly one attempt to write. */
    abstract static class Impatient extends BillingSuite {
        Impatient() {
            super(Map.of());
        }

        boolean isRetried(Future<?> bill) throws InterruptedException {
            while (!bill.isDone() && !hasRetried()) {
                Thread.sleep(5);
            }
            return hasRetried();
        }

        private boolean hasRetried() {
            return application.metrics().entrySet().stream()
                    .anyMatch(metric -> metric.getKey().name().equals("record-retry-total")
                            && (double) metric.getValue().metricValue() > 0);
        }
    }

    static class ShortWait extends Impatient {
        @Test
        void bills() throws Exception {
            assertThat(isRetried(bill())).as("the wait is over").isFalse();
        }
    }

    static class ShortTimeout extends Impatient {
        @Test
        @Timeout(3)
        void bills() throws Exception {
            while (isRetried(bill())) {
                Thread.sleep(100);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {ShortWait.class, ShortTimeout.class})
    void waitThatRunsOutFailsTheTestWithoutAClaimOfHarm(Class<?> suite) {
        run(Incident.REFUSED, suite).failedAt("bills", "The audit has seen no harm");
    }

    static class WithCarelessProducers extends BillingSuite {
        WithCarelessProducers() {
            super(Map.of());
        }

        @Test
        void bills(
                @ClientConfig("acks=1") Producer<String, String> acksOne,
                @ClientConfig({"retries=0", "enable.idempotence=false"}) Producer<String, String> noRetries)
                throws Exception {
            ProducerRecord<String, String> record = new ProducerRecord<>("bills", "of the test");
            acksOne.send(record).get();
            noRetries.send(record).get();
            // The crash may fail these sends or lose their records, and the test does not look.
            Future<?> bill = bill();
            acksOne.send(record);
            noRetries.send(record);
            bill.get();
        }
    }

    @Test
    void producersOfTheTestAreNeitherAimedAtNorBlamed() {
        InnerRun run = run(Incident.UNREPLICATED, WithCarelessProducers.class);

        run.passed(1);
        assertThat(cellsOf(run).lines().filter(line -> line.startsWith("unreplicated ")))
                .contains("unreplicated SURVIVED 0 WithCarelessProducers")
                .allMatch(cell -> cell.endsWith("WithCarelessProducers"));
    }

    /** The application also has a consumer, whose group has the name of the suite. */
    abstract static class Reading extends BillingSuite {
        Consumer<String, String> consumer;

        Reading() {
            super(Map.of());
        }

        void readABill() throws Exception {
            consumer = consumerOf("bills", false);
            bill().get();
            while (!BILLING.poll(consumer, 100)) {}
        }
    }

    static class SeeksBack extends Reading {
        @Test
        void reads() throws Exception {
            readABill();
            consumer.seek(new TopicPartition("bills", 0), 0);
            while (!BILLING.poll(consumer, 100)) {}
            consumer.commitSync();
            consumer.close();
            throw new IllegalStateException("charged twice");
        }
    }

    @Test
    void failureNamesARecordThatTheApplicationHasGoneBackTo() {
        run(Incident.REFUSED, SeeksBack.class).failedAt("reads", "has fetched bills-0 from offset 0 again");
    }

    /**
     * Polls in a thread of its own. It calls for a commit 200 ms after the record, and the request leaves 200 ms after that call. An error of that
     * commit may end its loop.
     */
    abstract static class Polling extends Reading {
        final CountDownLatch hasAnswer = new CountDownLatch(1);
        private volatile boolean isStopped;
        private Thread loop;

        void startLoop(boolean endsAtAnError) throws Exception {
            consumer = consumerOf("bills", false);
            bill().get();
            CountDownLatch hasRecord = new CountDownLatch(1);
            loop = new Thread(() -> {
                try (Consumer<String, String> open = consumer) {
                    while (!BILLING.poll(open, 100)) {}
                    hasRecord.countDown();
                    BILLING.poll(open, 200);
                    // The next commit runs this callback before it sends its request.
                    open.commitAsync(Map.of(), (_, _) -> LockSupport.parkNanos(200_000_000));
                    open.commitAsync((offsets, error) -> {
                        if (error != null && endsAtAnError) {
                            isStopped = true;
                        } else {
                            hasAnswer.countDown();
                        }
                    });
                    while (!isStopped) {
                        BILLING.poll(open, 100);
                    }
                } finally {
                    hasAnswer.countDown();
                }
            });
            loop.start();
            hasRecord.await();
        }

        @AfterEach
        void stopLoop() throws InterruptedException {
            isStopped = true;
            loop.join();
        }
    }

    static class CommitsAfterTheTest extends Polling {
        @Test
        void reads() throws Exception {
            startLoop(false);
        }
    }

    @Test
    void commitThatFollowsTheTestIsStruck() {
        InnerRun run = run(Incident.COMMIT, CommitsAfterTheTest.class);

        run.passed(1);
        assertThat(cellsOf(run)).contains("commit SURVIVED 0 group CommitsAfterTheTest");
    }

    static class EndsItsLoop extends Polling {
        @Test
        void reads() throws Exception {
            startLoop(true);
            hasAnswer.await();
        }
    }

    @Test
    void groupWhoseConsumerHasClosedWithUncommittedInputIsNotChecked() {
        InnerRun run = run(Incident.COMMIT, EndsItsLoop.class);

        run.passed(1);
        assertThat(run.told()).anyMatch(line -> line.contains("has closed with input that is not committed"));
        assertThat(cellsOf(run)).doesNotContain("SURVIVED", "STUCK");
    }

    static class PollsOnlyWhenCalled extends Reading {
        @Test
        void reads() throws Exception {
            readABill();
            consumer.commitSync();
        }

        @AfterEach
        void stopConsumer() {
            consumer.close();
        }
    }

    @Test
    void consumerThatTheThreadOfTheTestDrivesIsNotBlamed() {
        InnerRun run = run(Incident.COMMIT, PollsOnlyWhenCalled.class);

        run.passed(1);
        assertThat(cellsOf(run))
                .contains("commit SURVIVED 0 group PollsOnlyWhenCalled")
                .doesNotContain("STUCK");
    }

    @TestMethodOrder(MethodOrderer.MethodName.class)
    @KafkaCluster(brokers = 3, topics = @Topic(name = "bills", config = "min.insync.replicas=2"))
    static class SharesItsCluster extends BillingSuite {
        SharesItsCluster() {
            super(Map.of());
        }

        @Test
        void endsDuringTheRestart() throws Exception {
            bill().get();
        }

        @Test
        @Incidents({})
        void findsAllBrokers() {
            assertThat(cluster.nodes()).allMatch(node -> node.state() == NodeState.RUNNING);
            assertThat(cluster.partition("bills", 0).snapshot().isr()).hasSize(3);
            assertThat(cluster.topic("bills").committedRecords()).hasSize(1);
        }
    }

    @Test
    void noFaultReachesALaterTest() {
        InnerRun run = run(Incident.RESTART, SharesItsCluster.class);

        run.passed(2);
        assertThat(cellsOf(run)).contains("restart SURVIVED");
    }

    @Incidents({Incident.UNREPLICATED, Incident.REFUSED})
    static class Parallel extends BillingSuite {
        Parallel() {
            super(Map.of("client.id", "parallel-" + UUID.randomUUID()));
        }

        @RepeatedTest(3)
        void bills() throws Exception {
            bill().get();
        }
    }

    @Test
    void parallelTestsOnOneClusterPassAndMeetEachIncident() {
        InnerRun run = InnerRun.inParallel(Parallel.class);

        run.passed(3);
        assertThat(cellsOf(run)).contains("unreplicated SURVIVED", "refused SURVIVED");
    }
}
