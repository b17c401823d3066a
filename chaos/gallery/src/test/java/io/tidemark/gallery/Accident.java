package io.tidemark.gallery;

import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.gallery.plain.Environment;
import io.tidemark.requests.RequestFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * One fault at a fixed point of an application's work, without {@code ExactlyOnce}. All orders are in one partition, and
 * a script ends when the last one has come out, so an earlier one that is missing then is lost.
 */
final class Accident implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final Pair pair;
    private final Application application;
    private final boolean hasMistake;
    private final Cluster cluster;
    private final Database database = new Database();
    private final Producer<String, String> producer;
    private final List<AutoCloseable> instances = new ArrayList<>();
    private final List<String> orders = new ArrayList<>();

    interface Script {
        void play(Accident accident) throws Exception;
    }

    Accident(Pair pair, boolean hasMistake) throws Exception {
        this(pair, pair.application, hasMistake);
    }

    Accident(Pair pair, Application application, boolean hasMistake) throws Exception {
        this.pair = pair;
        this.application = application;
        this.hasMistake = hasMistake;
        cluster = pair.start(Cluster.builder().brokers(1), 1);
        producer = cluster.clients().producer(String.class, String.class);
    }

    /** Nothing goes wrong, as in an ordinary test. */
    void none() throws Exception {
        sendOrder();
        start();
        processOrder();
    }

    void refusedCommit() throws Exception {
        meet(cluster.requests().on("OFFSET_COMMIT", "TXN_OFFSET_COMMIT").once().answer(ErrorCode.ILLEGAL_GENERATION));
    }

    void commitThatSeemsToFail() throws Exception {
        meet(cluster.requests().on("OFFSET_COMMIT").once().answerAfterwards(ErrorCode.UNKNOWN_SERVER_ERROR));
    }

    void refusedWrite() throws Exception {
        meet(cluster.requests().on("PRODUCE").topic("bills").once().answer(ErrorCode.UNKNOWN_SERVER_ERROR));
    }

    private void meet(RequestFault fault) throws Exception {
        sendOrder();
        start();
        fault.awaitTriggered(PATIENCE);
        processOrder();
    }

    /** The coordinator aborts the first transaction just before its commit. */
    void fencedProducer(String transactionalId) throws Exception {
        try (RequestFault commit = cluster.requests().on("END_TXN").hold()) {
            sendOrder();
            start();
            commit.awaitTriggered(PATIENCE);
            cluster.clients()
                    .admin()
                    .fenceProducers(List.of(transactionalId))
                    .all()
                    .get();
        }
        processOrder();
    }

    void failedBooking() throws Exception {
        database.failFirstBooking();
        sendOrder();
        start();
        await("the failed booking").atMost(PATIENCE).until(database::hasFailed);
        processOrder();
    }

    /** Puts the offset back to where a crash before the first commit would have left it. */
    void crashBeforeCommit() throws Exception {
        start();
        processOrder();
        stop();
        cluster.clients()
                .admin()
                .alterConsumerGroupOffsets("billing", Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0)))
                .all()
                .get();
        sendOrder();
        start();
        awaitCommit();
        processOrder();
    }

    void restart() throws Exception {
        for (int life = 0; life < 2; life++) {
            sendOrder();
            start();
            await("the count")
                    .atMost(PATIENCE)
                    .until(() -> cluster.topic("bills").readCommittedRecords().size() == orders.size());
            stop();
            // Kafka Streams does not leave its group when it is closed.
            await("an empty group")
                    .atMost(PATIENCE)
                    .until(() -> cluster.groups().expireDisconnectedMembers() > 0);
        }
    }

    /** The first instance gets an order after the second has taken over its partition and booked that order. */
    void zombie() throws Exception {
        var first = cluster.requests().fromClient("billing-0");
        RequestFault heartbeats = first.on("HEARTBEAT").hold().maybe();
        RequestFault fetch = first.on("FETCH").hold();
        start();
        fetch.awaitTriggered(PATIENCE);
        cluster.groups().expireMember("billing", "billing-0");
        start();
        processOrder();
        fetch.releaseOne();
        // A consumer sends its next fetch when poll returns the records.
        fetch.awaitTriggered(2, PATIENCE);
        fetch.heal();
        heartbeats.heal();
    }

    private void start() {
        instances.add(application.start(
                new Environment(instances.size(), cluster.clientConfig(), database.url(), hasMistake)));
    }

    void stop() throws Exception {
        while (!instances.isEmpty()) {
            instances.remove(0).close();
        }
    }

    /** The numbers are even, so that all orders take the same way through an application with a retry topic. */
    private void sendOrder() throws Exception {
        String order = Integer.toString(2 * orders.size());
        producer.send(new ProducerRecord<>("orders", "customer", order)).get();
        orders.add(order);
    }

    private void processOrder() throws Exception {
        sendOrder();
        String last = orders.get(orders.size() - 1);
        await("the output of order " + last).atMost(PATIENCE).until(this::processed, all -> all.contains(last));
    }

    private void awaitCommit() {
        cluster.group("billing").awaitCommitted("orders", 0, orders.size(), PATIENCE);
    }

    List<String> orders() {
        return orders;
    }

    /** Returns the orders that have come out. A count stands for that many orders. */
    List<String> processed() {
        List<String> bills = cluster.topic("bills").readCommittedRecords().stream()
                .map(bill -> bill.valueText())
                .toList();
        return switch (pair.promise) {
            case BILLS, BILLS_AT_LEAST_ONCE -> bills;
            case LEDGER, LEDGER_IN_ANY_ORDER -> database.ledger();
            case COUNTS -> orders.subList(0, bills.isEmpty() ? 0 : Integer.parseInt(bills.get(bills.size() - 1)));
        };
    }

    @Override
    public void close() throws Exception {
        try (cluster;
                database) {
            stop();
        }
    }
}
