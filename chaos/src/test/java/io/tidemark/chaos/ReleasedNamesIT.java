package io.tidemark.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.IsolationLevel;
import io.tidemark.LinkFault;
import io.tidemark.PartitionHandle;
import io.tidemark.TransactionFate;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.chaos.history.Allowances;
import io.tidemark.chaos.history.AllowedAnomalies;
import io.tidemark.chaos.history.History;
import io.tidemark.chaos.history.HistoryChecker;
import io.tidemark.chaos.schedule.Deed;
import io.tidemark.chaos.schedule.FaultSeverity;
import io.tidemark.chaos.schedule.Harm;
import io.tidemark.chaos.schedule.RandomSchedule;
import io.tidemark.chaos.schedule.Schedule;
import io.tidemark.chaos.schedule.ScheduleResult;
import io.tidemark.requests.RequestFault;
import io.tidemark.spi.InjectionPoint;
import io.tidemark.state.OffsetCommit;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TransactionOutcome;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The deprecated names of commit 2053e3af do what their replacements do. */
@Timeout(120)
@SuppressWarnings("deprecation")
class ReleasedNamesIT {
    private static final Duration SOON = Duration.ofSeconds(30);

    @Test
    void recordsAndTheirFates() throws Exception {
        try (Cluster cluster = Cluster.builder().topic("orders").start()) {
            Producer<String, String> producer =
                    cluster.clients().producer(String.class, String.class, Map.of("transactional.id", "shop"));
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "open")).get();
            PartitionHandle orders = cluster.partition("orders", 0);

            assertThat(orders.records(IsolationLevel.READ_COMMITTED)).isEmpty();
            assertThat(orders.records(IsolationLevel.READ_UNCOMMITTED))
                    .extracting(ReplicaRecord::fate)
                    .containsExactly(TransactionFate.OPEN);
            assertThat(cluster.topic("orders").records(IsolationLevel.READ_COMMITTED))
                    .isEmpty();
            assertThat(cluster.topic("orders").records(IsolationLevel.READ_UNCOMMITTED))
                    .hasSize(1);
            assertThat(orders.producersIfLed().orElseThrow()).hasSize(1);
        }
        assertThat(new OffsetCommit("orders-0", 1, 2, "here", 3, 4, (short) 5, TransactionOutcome.ABORTED).fate())
                .isEqualTo(TransactionFate.ABORTED);
    }

    @Test
    void faultsCountTheirStrikes() throws Exception {
        try (Cluster cluster = Cluster.builder().brokers(2).topic("orders").start();
                Chaos chaos = Chaos.on(cluster)) {
            RequestFault delayed = chaos.requests().on(ApiKey.PRODUCE).once().delay(Duration.ofMillis(1));
            chaos.disk(1).slow(Duration.ofMillis(1));
            cluster.clients()
                    .producer(String.class, String.class)
                    .send(new ProducerRecord<>("orders", "30"))
                    .get();

            assertThat(delayed.awaitStruck(SOON).awaitStruck(1, SOON).struck()).isEqualTo(1);
            assertThat(delayed.strikes())
                    .singleElement()
                    .hasToString(delayed.affectedRequests().get(0).toString());
            assertThat(chaos.declared().get(0).struck()).isEqualTo(1);
            assertThat(cluster.broker(1).disk().strikes()).isPositive();
            assertThat(cluster.timeline()).extracting(TimelineEvent::kind).contains(TimelineEvent.Kind.STRIKE);
            try (LinkFault cut = cluster.links().cut(List.of(1), List.of(2))) {
                assertThat(cut.awaitStruck(SOON).strikes()).isPositive();
            }
        }
    }

    @Test
    void schedules() throws Exception {
        assertThat(random().beyond().brokersAtOnce(2).passingAtOnce(1).build())
                .isEqualTo(random().allowDataLoss()
                        .maxDisabledBrokers(2)
                        .maxPassingFaults(1)
                        .build())
                .isNotEqualTo(random().build());
        Schedule schedule = Schedule.parse("at 0 ms kill 1\nat 1 ms kill 2");
        Schedule.Step first = schedule.steps().get(0);
        assertThat(schedule.excesses()).isNotEmpty().isEqualTo(schedule.stepsBeyondSurvivable());
        assertThat(first.deed()).isEqualTo(Deed.KILL);
        assertThat(first.deed().verb()).isEqualTo("kill");
        assertThat(first.deed().harm()).isEqualTo(Harm.BROKER);
        assertThat(Harm.BEYOND).isEqualTo(FaultSeverity.DATA_LOSS);
        for (Field constant : Deed.class.getFields()) {
            assertThat(((Enum<?>) constant.get(null)).name()).isEqualTo(constant.getName());
        }

        ScheduleResult result = new ScheduleResult(List.of(new ScheduleResult.PlayedStep(0, first, "", List.of())));
        assertThat(result.done().get(0).struck()).isEqualTo(1);
        assertThat(result.strikes()).containsExactly(Map.entry(Deed.KILL, 1L));
    }

    private static RandomSchedule random() {
        return Schedule.random(7, 1, 2, 3).topic("orders", 1).withAll().lasting(Duration.ofMinutes(1));
    }

    @Test
    void histories() {
        History.Send send = new History.Send(
                1, 2, "shop", "main", History.NO_TRANSACTION, "orders-0", 0, null, "30", History.Told.OK, "");
        assertThat(send.told()).isEqualTo(History.SendOutcome.OK);
        assertThat(send.toldStep()).isEqualTo(2);

        Allowances allowances = Allowances.none()
                .transactionsVersion(1)
                .compacted("a-0")
                .compacted(List.of("b-0"))
                .withOtherWriters();
        assertThat(new HistoryChecker(allowances))
                .usingRecursiveComparison()
                .isEqualTo(new HistoryChecker(new AllowedAnomalies(1, Set.of("b-0"), true)));
    }

    @Test
    void injectionPointsAndInstances() {
        InjectionPoint point = new InjectionPoint(String.class, String.class, ReleasedNamesIT.class, "this class");
        assertThat(point.allOf(Timeout.class)).extracting(Timeout::value).containsExactly(120L);
        assertThat(new Pipeline.Instance(1, "host:1", "in", "out", "group").clientConfig())
                .containsEntry("bootstrap.servers", "host:1");
    }
}
