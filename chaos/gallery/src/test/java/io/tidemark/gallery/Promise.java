package io.tidemark.gallery;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.chaos.exactlyonce.ExpectedOutput;
import io.tidemark.gallery.plain.Shop;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Where the output of an application is, and what holds for it. By default: exactly once, in the order of each key. */
enum Promise {
    BILLS,
    /** The first bills for the orders of a key are in order. Repeats may come at any time. */
    BILLS_AT_LEAST_ONCE,
    BILLS_AT_LEAST_ONCE_IN_ANY_ORDER,
    /** Each order has a payment, and both have the order as their key. */
    BILLS_OF_PAID_ORDERS,
    /** A call that has left its row needs its bill, at least once. */
    BILLS_OF_CALLS,
    /** One record lists several orders. */
    INVOICES,
    COUNTS,
    /** A table has the last order of each customer. */
    LATEST,
    /** Every fifth order is a tombstone. */
    LATEST_WITH_DELETIONS,
    LEDGER,
    LEDGER_IN_ANY_ORDER,
    LEDGER_AND_BILLS,
    /** Two groups write a row for each order, each group in order. */
    LEDGER_OF_TWO_GROUPS;

    /** No later record can show that an output is lost, so the verdict waits for this time. */
    private static final Duration SHORT_PATIENCE = Duration.ofSeconds(25);

    /** Answers the questions about what an application writes for itself, which the description of its output leaves out. */
    static final List<String> OWN_WRITES = List.of(
            "writes to seen at ledger-db",
            "writes to ledger, seen at ledger-db",
            "writes to ledger, seen at database",
            "writes to ledger, offsets at ledger-db",
            "writes to inbox, ledger at ledger-db",
            "writes to ledger, outbox at ledger-db",
            "writes to outbox, seen at ledger-db",
            "writes to the topic orders-retry",
            "dead letters in orders-dlt",
            "dead letters in orders-dlt for inputs that have their output");

    boolean isOrdered() {
        return this != BILLS_AT_LEAST_ONCE_IN_ANY_ORDER
                && this != LEDGER_IN_ANY_ORDER
                && this != BILLS_OF_CALLS
                && this != BILLS_OF_PAID_ORDERS;
    }

    boolean repeatsBills() {
        return this == BILLS_AT_LEAST_ONCE || this == BILLS_AT_LEAST_ONCE_IN_ANY_ORDER || this == BILLS_OF_CALLS;
    }

    /** Returns a test that has the input, and says nothing of the output. */
    ExactlyOnce input(Cluster cluster) {
        ExactlyOnce test = ExactlyOnce.on(cluster);
        return switch (this) {
            case BILLS_OF_CALLS ->
                test.fromCalls(
                        (number, application) -> application.bean(Shop.class).order("" + number));
            case BILLS_OF_PAID_ORDERS ->
                test.from("orders", "payments")
                        .inputRecords(
                                number -> List.of(
                                        new ProducerRecord<>("orders", "" + number, "" + number),
                                        new ProducerRecord<>("payments", "" + number, "paid")),
                                new StringSerializer(),
                                new StringSerializer());
            case LATEST_WITH_DELETIONS ->
                test.from("orders")
                        .inputRecord(
                                number -> new ProducerRecord<>(
                                        "orders", "customer-" + number % 7, isDeletion(number) ? null : "" + number),
                                new StringSerializer(),
                                new StringSerializer());
            default -> test.from("orders");
        };
    }

    /** Returns a test that finds the effects by itself. */
    ExactlyOnce undescribed(Cluster cluster) {
        return repeatsBills() ? input(cluster).atLeastOnce() : input(cluster);
    }

    ExactlyOnce test(Cluster cluster, Database database) {
        ExactlyOnce test =
                this == BILLS_OF_CALLS ? input(cluster) : input(cluster).group("billing");
        test.allowing(OWN_WRITES.toArray(String[]::new));
        return switch (this) {
            case BILLS, BILLS_OF_PAID_ORDERS -> test.to("bills");
            case BILLS_AT_LEAST_ONCE -> test.to("bills").atLeastOnce();
            case BILLS_AT_LEAST_ONCE_IN_ANY_ORDER ->
                test.to("bills").atLeastOnce().inAnyOrder();
            case BILLS_OF_CALLS ->
                test.expect(ExpectedOutput.inSink("ledger", database::ledger))
                        .expect(ExpectedOutput.inTopic("bills").atLeastOnce())
                        .patience(SHORT_PATIENCE);
            case INVOICES ->
                test.expect(ExpectedOutput.inTopic("bills")
                        .numbers(invoice ->
                                Stream.of(invoice.split(" ")).map(Long::valueOf).toList()));
            case COUNTS ->
                test.to("bills")
                        .finalValues(orders -> orders.stream()
                                .collect(Collectors.groupingBy(ExactlyOnce.Input::key, Collectors.counting())));
            case LATEST, LATEST_WITH_DELETIONS ->
                test.finalValues(this::lastOrders, () -> database.latest("id")).patience(SHORT_PATIENCE);
            case LEDGER -> test.toSink(database::ledger);
            case LEDGER_IN_ANY_ORDER -> test.toSink(database::ledger).inAnyOrder();
            case LEDGER_AND_BILLS -> test.toSink(database::ledger).to("bills");
            case LEDGER_OF_TWO_GROUPS ->
                test.toSink(database::ledger).outputs(number -> List.of(number + " billed", number + " mailed"));
        };
    }

    private static boolean isDeletion(long number) {
        return number % 5 == 4;
    }

    private Map<String, ?> lastOrders(List<ExactlyOnce.Input> orders) {
        Map<String, Long> last = new HashMap<>();
        orders.forEach(order -> last.compute(
                order.key(),
                (key, old) -> this == LATEST_WITH_DELETIONS && isDeletion(order.number()) ? null : order.number()));
        return last;
    }
}
