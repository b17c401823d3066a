package io.tidemark.gallery;

import static io.tidemark.chaos.exactlyonce.Finding.Kind.ABORTED_VISIBLE;
import static io.tidemark.chaos.exactlyonce.Finding.Kind.DUPLICATED;
import static io.tidemark.chaos.exactlyonce.Finding.Kind.LOST;
import static io.tidemark.chaos.exactlyonce.Finding.Kind.REORDERED;
import static io.tidemark.chaos.exactlyonce.Finding.Kind.WRONG_VALUE;
import static io.tidemark.gallery.Application.plain;
import static io.tidemark.gallery.Promise.BILLS;
import static io.tidemark.gallery.Promise.BILLS_AT_LEAST_ONCE;
import static io.tidemark.gallery.Promise.BILLS_AT_LEAST_ONCE_IN_ANY_ORDER;
import static io.tidemark.gallery.Promise.COUNTS;
import static io.tidemark.gallery.Promise.LEDGER;
import static io.tidemark.gallery.Promise.LEDGER_IN_ANY_ORDER;
import static io.tidemark.requests.ClientFault.ABORTED_TRANSACTION;
import static io.tidemark.requests.ClientFault.ADDED_PARTITIONS;
import static io.tidemark.requests.ClientFault.BROKEN_CONNECTION;
import static io.tidemark.requests.ClientFault.DUPLICATE_INPUT;
import static io.tidemark.requests.ClientFault.FAILED_SEND;
import static io.tidemark.requests.ClientFault.KILL;
import static io.tidemark.requests.ClientFault.LEADER_CRASH;
import static io.tidemark.requests.ClientFault.LOSE_ANSWER;
import static io.tidemark.requests.ClientFault.LOSE_SERVICE_ANSWER;
import static io.tidemark.requests.ClientFault.MOVE_COORDINATOR;
import static io.tidemark.requests.ClientFault.MOVE_LEADER;
import static io.tidemark.requests.ClientFault.NEW_MEMBER;
import static io.tidemark.requests.ClientFault.ORDERLY_STOP;
import static io.tidemark.requests.ClientFault.REBALANCE;
import static io.tidemark.requests.ClientFault.RETRIABLE_ERROR;
import static io.tidemark.requests.ClientFault.SERVICE_ERROR;
import static io.tidemark.requests.ClientFault.SERVICE_OUTAGE;
import static io.tidemark.requests.ClientFault.SLOW_REQUEST;
import static io.tidemark.requests.ClientFault.UNREADABLE_INPUT;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.chaos.exactlyonce.Finding.Kind;
import io.tidemark.gallery.plain.Buffers;
import io.tidemark.gallery.plain.Deduplication;
import io.tidemark.gallery.plain.ErrorHandling;
import io.tidemark.gallery.plain.Inbox;
import io.tidemark.gallery.plain.Outbox;
import io.tidemark.gallery.plain.Pools;
import io.tidemark.gallery.plain.Progress;
import io.tidemark.gallery.plain.Projections;
import io.tidemark.gallery.plain.Sends;
import io.tidemark.gallery.plain.Shapes;
import io.tidemark.gallery.plain.Shop;
import io.tidemark.gallery.plain.StreamsBilling;
import io.tidemark.gallery.plain.Transactions;
import io.tidemark.gallery.plain.Worker;
import io.tidemark.gallery.spring.BatchApplication;
import io.tidemark.gallery.spring.ErrorHandlerApplication;
import io.tidemark.gallery.spring.RetryTopicApplication;
import io.tidemark.gallery.spring.ThreadPoolApplication;
import io.tidemark.gallery.spring.TransactionalApplication;
import io.tidemark.requests.ClientFault;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * The gallery: each application, what it promises, how its wrong form breaks that promise, the kind of fault that should
 * reveal this in a verdict, and the script that shows it without one. The gate runs the first pair of each kind of fault.
 */
enum Pair {
    TRANSACTIONS(plain(Transactions::abort), BILLS, LOST, ABORTED_TRANSACTION, BrokerAccidents::refusedCommit),
    IDEMPOTENT_CONSUMER(plain(Deduplication::withoutTransaction), LEDGER, LOST, KILL, ServiceAccidents::failedBooking),
    OFFSETS_IN_DATABASE(plain(Progress::offsetsInDatabase), LEDGER, DUPLICATED, REBALANCE, InstanceAccidents::zombie),
    SHUTDOWN_COMMIT(plain(Progress::commitAtShutdown), LEDGER, LOST, ORDERLY_STOP, InstanceAccidents::stopWithinPoll),
    RESET_TO_LATEST(
            plain(Progress::resetToLatest),
            LEDGER_IN_ANY_ORDER,
            LOST,
            ADDED_PARTITIONS,
            InputAccidents::addedPartition),
    SHARE_CONSUMER(plain(Progress::shareGroup), LEDGER_IN_ANY_ORDER, LOST, KILL, ServiceAccidents::restartDuringOutage),
    OFF_BY_ONE(plain(Transactions::offByOne), BILLS, DUPLICATED, NEW_MEMBER, InstanceAccidents::restart),
    OFFSETS_OUTSIDE_TRANSACTION(
            plain(Transactions::offsetsOutside), BILLS, DUPLICATED, KILL, BrokerAccidents::refusedCommit),
    UNFENCED_TRANSACTION(plain(Transactions::unfenced), BILLS, DUPLICATED, REBALANCE, InstanceAccidents::zombie),
    READ_UNCOMMITTED(
            plain(Transactions::readUncommitted),
            BILLS,
            ABORTED_VISIBLE,
            ABORTED_TRANSACTION,
            InputAccidents::abortedOrder),
    AMBIGUOUS_COMMIT(
            plain(Deduplication::ambiguousCommit),
            LEDGER,
            DUPLICATED,
            LOSE_SERVICE_ANSWER,
            ServiceAccidents::lostAnswer),
    FRESH_IDEMPOTENCY_KEY(
            plain(Deduplication::freshKey), LEDGER, DUPLICATED, LOSE_SERVICE_ANSWER, ServiceAccidents::lostAnswer),
    UPSERT(plain(Deduplication::upsert), LEDGER, DUPLICATED, KILL, InstanceAccidents::crashBeforeCommit),
    LOCAL_MEMORY(plain(Deduplication::localMemory), LEDGER, DUPLICATED, KILL, InstanceAccidents::crashBeforeCommit),
    CHECK_THEN_ACT(
            plain(Deduplication::checkThenAct), LEDGER, DUPLICATED, REBALANCE, InstanceAccidents::zombieWithinBooking),
    OFFSET_AS_ID(plain(Deduplication::offsetAsId), LEDGER, DUPLICATED, DUPLICATE_INPUT, InputAccidents::repeatedOrder),
    SWALLOWED_ERROR(plain(ErrorHandling::swallow), LEDGER, LOST, SERVICE_ERROR, ServiceAccidents::failedBooking),
    NO_SEEK(plain(ErrorHandling::noSeek), LEDGER, LOST, BROKEN_CONNECTION, ServiceAccidents::failedBooking),
    PARTIAL_SEEK(
            plain(ErrorHandling::partialSeek),
            LEDGER,
            LOST,
            SERVICE_ERROR,
            ServiceAccidents::failedPollOfTwoPartitions),
    FAILED_COMMIT(
            plain(ErrorHandling::failedCommit),
            LEDGER,
            LOST,
            MOVE_COORDINATOR,
            BrokerAccidents::commitAtFormerCoordinator),
    SKIP_TO_END(plain(ErrorHandling::skipToEnd), LEDGER, LOST, UNREADABLE_INPUT, InputAccidents::unreadableRecord),
    UNCHECKED_FLUSH(
            plain(Sends::uncheckedFlush),
            BILLS_AT_LEAST_ONCE_IN_ANY_ORDER,
            LOST,
            FAILED_SEND,
            BrokerAccidents::refusedWrite),
    OVERTAKEN_RETRY(
            plain(Sends::overtakenRetry),
            BILLS_AT_LEAST_ONCE,
            REORDERED,
            RETRIABLE_ERROR,
            BrokerAccidents::retriedWrite),
    ACKS_ZERO(plain(Sends::acksZero), BILLS_AT_LEAST_ONCE, LOST, MOVE_LEADER, BrokerAccidents::writeAtFormerLeader),
    ACKS_ONE(plain(Sends::acksOne), BILLS_AT_LEAST_ONCE, LOST, LEADER_CRASH, BrokerAccidents::leaderCrash),
    DUAL_WRITE(plain(Sends::dualWrite), BILLS_AT_LEAST_ONCE, LOST, KILL, BrokerAccidents::refusedWrite),
    DEAD_LETTER(
            plain(ErrorHandling::deadLetter),
            LEDGER_IN_ANY_ORDER,
            LOST,
            FAILED_SEND,
            BrokerAccidents::refusedDeadLetter),
    HIGHEST_OFFSET(plain(Pools::highestOffset), LEDGER, LOST, SLOW_REQUEST, ServiceAccidents::slowFailure),
    AUTO_COMMIT(plain(Pools::autoCommit), LEDGER, LOST, SERVICE_ERROR, ServiceAccidents::slowFailure),
    UNORDERED_POOL(plain(Pools::unordered), LEDGER, REORDERED, SLOW_REQUEST, ServiceAccidents::slowBooking),
    STALE_BUFFER(plain(Buffers::stale), BILLS, DUPLICATED, NEW_MEMBER, InstanceAccidents::rebalanceWithBuffer),
    DROPPED_BUFFER(plain(Buffers::dropped), LEDGER, LOST, NEW_MEMBER, InstanceAccidents::rebalanceWithBuffer),
    INBOX(plain(Inbox::store, Inbox::book), LEDGER, LOST, KILL, BrokerAccidents::commitThatSeemsToFail),
    OUTBOX(
            plain(Outbox::store, Outbox::deleteEarly),
            BILLS_AT_LEAST_ONCE_IN_ANY_ORDER,
            LOST,
            FAILED_SEND,
            BrokerAccidents::refusedWrite),
    OUTBOX_CURSOR(
            plain(Outbox::store, Outbox::cursor),
            BILLS_AT_LEAST_ONCE,
            LOST,
            SLOW_REQUEST,
            ServiceAccidents::lateCommit),
    OUTBOX_OVERTAKING(
            plain(Outbox::store, Outbox::overtake),
            BILLS_AT_LEAST_ONCE,
            REORDERED,
            FAILED_SEND,
            BrokerAccidents::refusedFirstOfTwoWrites),
    ROW_AND_EVENT(plain(Shapes::rowAndEvent), Promise.LEDGER_AND_BILLS, LOST, KILL, BrokerAccidents::refusedCommit),
    TWO_GROUPS(
            plain(Shapes::billing, Shapes::mailing),
            Promise.LEDGER_OF_TWO_GROUPS,
            LOST,
            KILL,
            BrokerAccidents::commitOfMailingThatSeemsToFail),
    INVOICE(plain(Shapes::invoice), Promise.INVOICES, DUPLICATED, KILL, BrokerAccidents::refusedOffsetCommit),
    SECOND_LISTENER(
            plain(Shapes::replacedProducer, Shapes::news),
            BILLS,
            LOST,
            ABORTED_TRANSACTION,
            run -> BrokerAccidents.fencedProducer(run, "billing-0")),
    JOB(
            environment -> Worker.startJob(environment, Shapes::job),
            BILLS,
            DUPLICATED,
            KILL,
            BrokerAccidents::refusedOffsetCommit),
    RESEND(plain(Transactions::resend), BILLS, DUPLICATED, ClientFault.SLOW_SEND, BrokerAccidents::lateAnswer),
    CALLED_DUAL_WRITE(
            Shop::new, Promise.BILLS_OF_CALLS, Kind.UNPROCESSED, FAILED_SEND, BrokerAccidents::refusedWriteOfACall),
    LAST_VALUE(
            plain(Projections::commitFirst),
            Promise.LATEST,
            WRONG_VALUE,
            KILL,
            BrokerAccidents::lastCommitThatSeemsToFail),
    TIMESTAMP_GUARD(
            plain(Projections::timestampGuard),
            Promise.LATEST,
            WRONG_VALUE,
            ClientFault.UNORDERED_TIMESTAMPS,
            InputAccidents::equalTimestamps),
    IGNORED_TOMBSTONE(
            plain(Projections::ignoreTombstones),
            Promise.LATEST_WITH_DELETIONS,
            WRONG_VALUE,
            KILL,
            InputAccidents::deletion),
    TOMBSTONE_IN_BATCH(
            plain(ErrorHandling::tombstoneEndsBatch),
            LEDGER,
            LOST,
            ClientFault.TOMBSTONES,
            InputAccidents::tombstoneBeforeOrder),
    STREAMS_JOIN(
            StreamsBilling::joining,
            Promise.BILLS_OF_PAID_ORDERS,
            DUPLICATED,
            KILL,
            BrokerAccidents::refusedCommitOfOrders),
    STREAMS_REPARTITION(StreamsBilling::repartitioning, BILLS, DUPLICATED, KILL, BrokerAccidents::refusedCommit),
    STREAMS_STORE(StreamsBilling::counting, COUNTS, WRONG_VALUE, KILL, InstanceAccidents::restartOfStreams),
    SPRING_TRANSACTIONS(
            new Application.SpringBoot(
                    TransactionalApplication.class,
                    "spring.kafka.producer.transaction-id-prefix=billing-${tidemark.instance}-"),
            BILLS,
            DUPLICATED,
            KILL,
            BrokerAccidents::refusedCommit),
    SPRING_BATCH(
            new Application.SpringBoot(BatchApplication.class),
            LEDGER,
            LOST,
            KILL,
            InstanceAccidents::crashBeforeCommit),
    SPRING_RETRY_TOPIC(
            new Application.SpringBoot(RetryTopicApplication.class),
            LEDGER_IN_ANY_ORDER,
            DUPLICATED,
            KILL,
            InstanceAccidents::crashBeforeCommit),
    SPRING_THREAD_POOL(
            new Application.SpringBoot(ThreadPoolApplication.class),
            LEDGER_IN_ANY_ORDER,
            LOST,
            SERVICE_ERROR,
            ServiceAccidents::failedBooking),
    SPRING_ERROR_HANDLER(
            new Application.SpringBoot(ErrorHandlerApplication.class),
            LEDGER,
            LOST,
            SERVICE_OUTAGE,
            ServiceAccidents::tenFailedBookings);

    final Application application;
    final Promise promise;
    final Kind damage;
    final ClientFault fault;
    final Accident.Script accident;

    Pair(Application application, Promise promise, Kind damage, ClientFault fault, Accident.Script accident) {
        this.application = application;
        this.promise = promise;
        this.damage = damage;
        this.fault = fault;
        this.accident = accident;
    }

    /** Returns the pairs whose names match the property {@code io.tidemark.gallery.pairs}. */
    static Stream<Pair> chosen() {
        String names = System.getProperty("io.tidemark.gallery.pairs", ".*");
        return Stream.of(values()).filter(pair -> pair.name().matches(names));
    }

    static Pair firstFor(ClientFault fault) {
        if (fault == LOSE_ANSWER) {
            // To this application, a lost answer is a failed commit too.
            return FAILED_COMMIT;
        }
        return Stream.of(values())
                .filter(pair -> pair.fault == fault)
                .findFirst()
                .orElseThrow(
                        () -> new AssertionError("Add a pair to the gallery whose mistake is revealed by " + fault));
    }

    /** Returns a test of what the application promises, with the default faults and that of this pair. */
    ExactlyOnce test(Cluster cluster, Database database) {
        return promise.test(cluster, database).with(fault);
    }

    /** Returns the same test without a description of the output. */
    ExactlyOnce undescribed(Cluster cluster) {
        return promise.undescribed(cluster).with(fault);
    }

    /** Returns true if the mistake shows only when another broker becomes the leader. */
    boolean needsFollowers() {
        return this == ACKS_ZERO || this == ACKS_ONE;
    }

    String ledgerUrl(Database database) {
        return this == FRESH_IDEMPOTENCY_KEY ? database.apiUrl() : database.url();
    }

    /** Starts a cluster with the topics and the group that the application needs. */
    Cluster start(Cluster.Builder builder, int partitions) throws Exception {
        Cluster cluster = builder.topic("orders", topic -> topic.partitions(partitions))
                .topic("bills", topic -> topic.partitions(partitions))
                .start();
        switch (this) {
            case DEAD_LETTER -> cluster.createTopic("orders-dlt", topic -> topic.partitions(partitions));
            case SECOND_LISTENER, STREAMS_JOIN ->
                cluster.createTopic(this == STREAMS_JOIN ? "payments" : "news", topic -> topic.partitions(partitions));
            case RESET_TO_LATEST ->
                // The group has run before, so only a new partition lacks an offset.
                commitOffsetZero(cluster, partitions);
            case SHARE_CONSUMER -> {
                List<AlterConfigOp> configs = List.of(
                        set("share.auto.offset.reset", "earliest"),
                        set("share.isolation.level", "read_committed"),
                        set("share.delivery.count.limit", "10"));
                cluster.clients()
                        .admin()
                        .incrementalAlterConfigs(
                                Map.of(new ConfigResource(ConfigResource.Type.GROUP, "billing"), configs))
                        .all()
                        .get();
            }
            default -> {}
        }
        return cluster;
    }

    static void commitOffsetZero(Cluster cluster, int partitions) throws Exception {
        commitOffsetZero(cluster, "billing", partitions);
    }

    static void commitOffsetZero(Cluster cluster, String group, int partitions) throws Exception {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (int partition = 0; partition < partitions; partition++) {
            offsets.put(new TopicPartition("orders", partition), new OffsetAndMetadata(0));
        }
        cluster.clients()
                .admin()
                .alterConsumerGroupOffsets(group, offsets)
                .all()
                .get();
    }

    private static AlterConfigOp set(String name, String value) {
        return new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    }
}
