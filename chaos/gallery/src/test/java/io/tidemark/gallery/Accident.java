package io.tidemark.gallery;

import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.gallery.plain.Environment;
import io.tidemark.gallery.plain.Shop;
import io.tidemark.requests.RequestFault;
import io.tidemark.requests.RequestRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * An application with its cluster and database, to which a script does one fault without {@code ExactlyOnce}. A script
 * ends when the last order of each partition has come out, so an earlier one that is missing then is lost.
 */
final class Accident implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(90);
    static final String CUSTOMER = "customer-1";
    static final String OTHER_CUSTOMER = "customer-2";

    final Pair pair;
    final Cluster cluster;
    final Database database = new Database();
    private final Application application;
    private final boolean hasMistake;
    private final Producer<String, String> producer;
    private final List<AutoCloseable> instances = new ArrayList<>();
    private final Map<String, String> customerByOrder = new LinkedHashMap<>();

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
        cluster = pair.start(Cluster.builder().brokers(pair.needsFollowers() ? 3 : 1), 1);
        producer = cluster.clients().producer(String.class, String.class);
    }

    /** Nothing goes wrong, as in an ordinary test. */
    void none() throws Exception {
        start();
        processOrder();
        processOrder();
    }

    void start() {
        start(Map.of());
    }

    void start(Map<String, String> settings) {
        start(settings, pair.ledgerUrl(database));
    }

    void start(Map<String, String> settings, String ledgerUrl) {
        Map<String, String> config = new HashMap<>(cluster.clientConfig());
        config.putAll(settings);
        instances.add(application.start(new Environment(instances.size(), config, ledgerUrl, hasMistake)));
    }

    void stop() throws Exception {
        while (!instances.isEmpty()) {
            instances.remove(0).close();
        }
    }

    void restartAndProcessOrder() throws Exception {
        stop();
        start();
        processOrder();
    }

    /** The numbers are even, so that all orders take the same way through an application with a retry topic. */
    String newOrder(String customer) {
        String order = Integer.toString(2 * customerByOrder.size());
        customerByOrder.put(order, customer);
        return order;
    }

    void send(int partition, String customer, String value) throws Exception {
        if (pair.promise == Promise.BILLS_OF_CALLS) {
            // A call may fail, and its row counts as the order.
            Throwable _ = catchThrowable(() -> ((Shop) instances.get(0)).order(value));
        } else if (pair.promise == Promise.BILLS_OF_PAID_ORDERS) {
            send(new ProducerRecord<>("payments", partition, value, "paid"));
            send(new ProducerRecord<>("orders", partition, value, value));
        } else {
            send(new ProducerRecord<>("orders", partition, customer, value));
        }
    }

    void send(ProducerRecord<String, String> record) throws Exception {
        producer.send(record).get();
    }

    String sendOrder(int partition, String customer) throws Exception {
        String order = newOrder(customer);
        send(partition, customer, order);
        return order;
    }

    void sendOrders(int count) throws Exception {
        for (int i = 0; i < count; i++) {
            sendOrder(0, CUSTOMER);
        }
    }

    void processOrder() throws Exception {
        processOrder(0, CUSTOMER);
    }

    void processOrder(int partition, String customer) throws Exception {
        if (pair == Pair.JOB) {
            stop();
            start();
        }
        String order = sendOrder(partition, customer);
        until("the output of order " + order, () -> processed().contains(order));
    }

    void addPartition() throws Exception {
        cluster.clients()
                .admin()
                .createPartitions(Map.of("orders", NewPartitions.increaseTo(2)))
                .all()
                .get();
    }

    static void until(String alias, Callable<Boolean> condition) {
        await(alias).dontCatchUncaughtExceptions().atMost(PATIENCE).until(condition);
    }

    void awaitAllOutputs() {
        until("all outputs", () -> processed().containsAll(orders()));
    }

    void awaitCommit() {
        cluster.group("billing").awaitCommitted("orders", 0, orders().size(), PATIENCE);
    }

    /** Waits for a step that only the wrong application takes. The correct one gets some heartbeats in which it could. */
    void awaitWrongStep(Runnable wait) {
        if (hasMistake) {
            wait.run();
        } else {
            awaitRequests(requests("HEARTBEAT"), 2);
        }
    }

    /** Matches these requests of the first instance of a plain application. */
    RequestRule requests(String api) {
        return cluster.requests().fromClient("billing-0").on(api);
    }

    static void awaitRequests(RequestRule requests, int count) {
        try (RequestFault counter = requests.delay(Duration.ofMillis(1))) {
            counter.awaitTriggered(count, PATIENCE);
        }
    }

    List<String> orders() {
        return List.copyOf(customerByOrder.keySet());
    }

    Map<String, List<String>> byCustomer(List<String> orders) {
        return orders.stream().collect(Collectors.groupingBy(customerByOrder::get));
    }

    /** Returns the orders that have come out. A count stands for that many orders, and a last value for all before it. */
    List<String> processed() {
        List<String> bills = cluster.topic("bills").readCommittedRecords().stream()
                .map(bill -> bill.valueText())
                .toList();
        return switch (pair.promise) {
            case BILLS,
                    BILLS_AT_LEAST_ONCE,
                    BILLS_AT_LEAST_ONCE_IN_ANY_ORDER,
                    BILLS_OF_PAID_ORDERS,
                    BILLS_OF_CALLS,
                    LEDGER_AND_BILLS -> bills;
            case INVOICES ->
                bills.stream().flatMap(invoice -> Stream.of(invoice.split(" "))).toList();
            case LEDGER_OF_TWO_GROUPS ->
                database.ledger().stream()
                        .filter(row -> row.endsWith("mailed"))
                        .map(row -> row.split(" ")[0])
                        .toList();
            case LATEST, LATEST_WITH_DELETIONS -> {
                // Order 2n has the offset n.
                Map<String, String> offsets = database.latest("last_offset");
                yield orders().stream()
                        .filter(order -> Long.parseLong(order) / 2
                                <= Long.parseLong(offsets.getOrDefault(customerByOrder.get(order), "-1")))
                        .toList();
            }
            case LEDGER, LEDGER_IN_ANY_ORDER -> database.ledger();
            case COUNTS -> orders().subList(0, bills.isEmpty() ? 0 : Integer.parseInt(bills.get(bills.size() - 1)));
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
