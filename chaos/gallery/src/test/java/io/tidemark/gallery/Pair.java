package io.tidemark.gallery;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.chaos.exactlyonce.Finding.Kind;
import io.tidemark.gallery.plain.IdempotentLedger;
import io.tidemark.gallery.plain.InboxLedger;
import io.tidemark.gallery.plain.OffsetsLedger;
import io.tidemark.gallery.plain.OutboxBilling;
import io.tidemark.gallery.plain.ShareLedger;
import io.tidemark.gallery.plain.StreamsBilling;
import io.tidemark.gallery.plain.TransactionalBilling;
import io.tidemark.gallery.spring.BatchApplication;
import io.tidemark.gallery.spring.RetryTopicApplication;
import io.tidemark.gallery.spring.ThreadPoolApplication;
import io.tidemark.gallery.spring.TransactionalApplication;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** The gallery: each application, what it promises, and how its wrong twin breaks that promise. */
enum Pair {
    TRANSACTIONS(TransactionalBilling::new, Promise.BILLS, Kind.LOST, Accident::refusedCommit),
    IDEMPOTENT_CONSUMER(IdempotentLedger::new, Promise.LEDGER, Kind.LOST, Accident::failedBooking),
    INBOX(InboxLedger::new, Promise.LEDGER, Kind.LOST, Accident::commitThatSeemsToFail),
    OUTBOX(OutboxBilling::new, Promise.BILLS_AT_LEAST_ONCE, Kind.LOST, Accident::refusedWrite),
    OFFSETS_IN_DATABASE(OffsetsLedger::new, Promise.LEDGER, Kind.DUPLICATED, Accident::zombie),
    SHARE_CONSUMER(ShareLedger::new, Promise.LEDGER_IN_ANY_ORDER, Kind.LOST, Accident::failedBooking),
    STREAMS_REPARTITION(StreamsBilling::repartitioning, Promise.BILLS, Kind.DUPLICATED, Accident::refusedCommit),
    STREAMS_STORE(StreamsBilling::counting, Promise.COUNTS, Kind.WRONG_VALUE, Accident::restart),
    SPRING_TRANSACTIONS(
            new Application.SpringBoot(
                    TransactionalApplication.class,
                    "spring.kafka.producer.transaction-id-prefix=billing-${tidemark.instance}-"),
            Promise.BILLS,
            Kind.DUPLICATED,
            Accident::refusedCommit),
    SPRING_BATCH(
            new Application.SpringBoot(BatchApplication.class), Promise.LEDGER, Kind.LOST, Accident::crashBeforeCommit),
    SPRING_RETRY_TOPIC(
            new Application.SpringBoot(RetryTopicApplication.class),
            Promise.LEDGER_IN_ANY_ORDER,
            Kind.DUPLICATED,
            Accident::crashBeforeCommit),
    SPRING_THREAD_POOL(
            new Application.SpringBoot(ThreadPoolApplication.class),
            Promise.LEDGER_IN_ANY_ORDER,
            Kind.LOST,
            Accident::failedBooking);

    enum Promise {
        BILLS,
        BILLS_AT_LEAST_ONCE,
        COUNTS,
        LEDGER,
        LEDGER_IN_ANY_ORDER
    }

    final Application application;
    final Promise promise;
    final Kind damage;
    final Accident.Script accident;

    Pair(Application application, Promise promise, Kind damage, Accident.Script accident) {
        this.application = application;
        this.promise = promise;
        this.damage = damage;
        this.accident = accident;
    }

    /** Returns a test with default settings of what the application promises. */
    ExactlyOnce test(Cluster cluster, Database database) {
        ExactlyOnce test = ExactlyOnce.on(cluster).from("orders").group("billing");
        return switch (promise) {
            case BILLS -> test.to("bills");
            case BILLS_AT_LEAST_ONCE -> test.to("bills").atLeastOnce().inAnyOrder();
            case COUNTS ->
                test.to("bills").finalValues(orders -> orders.stream()
                        .collect(Collectors.groupingBy(ExactlyOnce.Input::key, Collectors.counting())));
            case LEDGER -> test.toSink(database::ledger);
            case LEDGER_IN_ANY_ORDER -> test.toSink(database::ledger).inAnyOrder();
        };
    }

    /** Starts a cluster with the topics and the group config that the application needs. */
    Cluster start(Cluster.Builder builder, int partitions) throws Exception {
        Cluster cluster = builder.topic("orders", topic -> topic.partitions(partitions))
                .topic("bills", topic -> topic.partitions(partitions))
                .start();
        if (this == SHARE_CONSUMER) {
            List<AlterConfigOp> configs =
                    List.of(set("share.auto.offset.reset", "earliest"), set("share.isolation.level", "read_committed"));
            cluster.clients()
                    .admin()
                    .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, "billing"), configs))
                    .all()
                    .get();
        }
        return cluster;
    }

    private static AlterConfigOp set(String name, String value) {
        return new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    }
}
