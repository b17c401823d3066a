package io.tidemark.chaos.generated;

import io.tidemark.chaos.generated.Application.Extra;
import io.tidemark.chaos.generated.Application.Flush;
import io.tidemark.chaos.generated.Application.Handling;
import io.tidemark.chaos.generated.Application.Store;
import io.tidemark.chaos.generated.Application.Work;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts the harm that an application has done. It knows what the application is for, and uses no code of the judge. */
final class Oracle {
    /** No fault comes before so many orders of a partition are finished, so there is no reason to reject one of them. */
    private static final int UNDISTURBED = 6;

    private final Application application;
    private final Truth truth;
    private final Table table;
    private final Optional<Table> marks;
    private final Set<Order> finished = new HashSet<>();

    /** Losses that a later order may have overwritten, or that a restart by the judge may have mended. */
    private final Set<Harm> earlier = new LinkedHashSet<>();

    /** @param of an order, or a customer */
    record Harm(Kind kind, String of) {}

    /** The kinds of harm. */
    enum Kind {
        LOST,
        DOUBLED,
        TWO_OUTCOMES,
        WRONG_VALUE
    }

    /** Follows one instance. What it drops counts only if no crash comes before its next commit. */
    final class Witness {
        private final Set<Order> dropped = new LinkedHashSet<>();
        private final Set<Harm> losses = new LinkedHashSet<>();

        void onFinished(List<Order> orders) {
            synchronized (Oracle.this) {
                finished.addAll(orders);
            }
        }

        void onDropped(List<Order> orders) {
            dropped.addAll(orders);
            lookForLosses();
        }

        void onCommit() {
            if (application.work() == Work.OVERWRITE || application.work() == Work.LAST_VALUE) {
                lookForLosses();
            }
            onStop();
        }

        private void lookForLosses() {
            synchronized (Oracle.this) {
                List<Order> all = expected().stream()
                        .filter(order -> finished.contains(order) || dropped.contains(order))
                        .toList();
                count(all).stream().filter(harm -> harm.kind() == Kind.LOST).forEach(losses::add);
            }
        }

        /** Called if the instance ends without a fault. */
        void onStop() {
            synchronized (Oracle.this) {
                finished.addAll(dropped);
                earlier.addAll(losses);
            }
            dropped.clear();
            losses.clear();
        }
    }

    Oracle(Application application, Truth truth) {
        this.application = application;
        this.truth = truth;
        this.table = Table.allOf(application).get(application.target());
        this.marks = Optional.ofNullable(Table.allOf(application).get(Naming.INBOX));
    }

    Witness witness() {
        return new Witness();
    }

    /**
     * Returns the harm when the application has stopped.
     *
     * @param isComplete false if the run has failed, and so may have ended before the application had its turn
     */
    synchronized List<Harm> harm(boolean isComplete) {
        List<Order> sent = expected();
        Set<Harm> all = new LinkedHashSet<>(earlier);
        all.addAll(count(isComplete ? sent : ended(sent)));
        return List.copyOf(all);
    }

    /** Returns what is to be booked, in the order of each partition. The last window of a partition is still open. */
    private List<Order> expected() {
        List<Order> sent = truth.orders();
        if (application.flush() != Flush.WINDOW) {
            return sent;
        }
        long sizeMs = Flush.WINDOW.periodMs;
        Map<Integer, TreeMap<Long, List<Order>>> partitions = sent.stream()
                .collect(Collectors.groupingBy(
                        order -> order.origin().partition(),
                        Collectors.groupingBy(
                                order -> order.origin().timeMs() / sizeMs * sizeMs,
                                TreeMap::new,
                                Collectors.toList())));
        List<Order> all = new ArrayList<>();
        partitions
                .values()
                .forEach(windows -> windows.headMap(windows.lastKey())
                        .forEach((startMs, orders) ->
                                all.addAll(application.sumsWindows() ? sumsOf(startMs, orders) : orders)));
        return all;
    }

    private static List<Order> sumsOf(long startMs, List<Order> window) {
        Order.Origin last = window.get(window.size() - 1).origin();
        return window.stream()
                .map(Order::customer)
                .distinct()
                .sorted()
                .map(customer -> new Order(
                        customer + "@" + startMs,
                        customer,
                        window.stream()
                                .filter(order -> order.customer().equals(customer))
                                .mapToLong(Order::amount)
                                .sum(),
                        new Order.Origin(last.partition(), last.offset(), startMs)))
                .toList();
    }

    /** What a kill has taken out of a buffer is never finished, but the application has passed it. */
    private List<Order> ended(List<Order> all) {
        Set<String> ids = finished.stream().map(Order::id).collect(Collectors.toSet());
        Map<Integer, Long> passed = new HashMap<>();
        if (application.flush() != Flush.AT_ONCE) {
            finished.forEach(order ->
                    passed.merge(order.origin().partition(), order.origin().offset(), Math::max));
        }
        return all.stream()
                .filter(order -> ids.contains(order.id())
                        || order.origin().offset()
                                < passed.getOrDefault(order.origin().partition(), 0L))
                .toList();
    }

    private List<Harm> count(Collection<Order> orders) {
        List<Harm> harm = new ArrayList<>();
        Set<String> rejected = !application.handling().rejects()
                ? Set.of()
                : idsIn(truth.messages(application.rejections()).stream()
                                .filter(row -> !"BOOKED".equals(row.get("state"))))
                        .keySet();
        List<Order> due =
                orders.stream().filter(order -> !rejected.contains(order.id())).toList();
        orders.stream()
                .limit(UNDISTURBED)
                .filter(order -> rejected.contains(order.id()))
                .forEach(order -> harm.add(new Harm(Kind.LOST, order.id())));
        switch (application.work()) {
            case ADD, MOVE_DATE -> compareCustomers(due, harm);
            case OVERWRITE -> compareLastOrders(due, rejected, harm);
            case LAST_VALUE -> compareLastValues(orders, due, harm);
            case DELETE -> compare("the vouchers", table.oldRows() - truth.oldRows(table), due.size(), harm);
            default -> compareOrders(due, rejected, idsIn(effects().stream()), harm);
        }
        if (application.sumsWindows() && application.work() != Work.ADD) {
            compareSums(due, harm);
        }
        if (application.work() == Work.RUNNING_BALANCE) {
            compareCustomers(due, harm);
        }
        if (application.extra() == Extra.COUNTER) {
            Map<String, String> counter =
                    truth.rows(Table.allOf(application).get(Naming.SHOP)).get(0);
            compare(Naming.SHOP, Long.parseLong(counter.get(application.names().column())), due.size(), harm);
        }
        if (application.extra() == Extra.POSTED_CODE) {
            compareOrders(due, rejected, idsIn(truth.charges().stream()), harm);
            Set<String> stored =
                    truth.rows(table).stream().map(row -> row.get("code")).collect(Collectors.toSet());
            truth.charges().stream()
                    .filter(posted -> !stored.contains(posted.get("code")))
                    .forEach(posted -> harm.add(new Harm(Kind.WRONG_VALUE, posted.get("order_id"))));
        }
        if (application.extra() == Extra.TRIGGER) {
            compareOrders(
                    due, rejected, idsIn(truth.rows(Table.allOf(application).get(Naming.POINTS)).stream()), harm);
        }
        if (application.extra() == Extra.OUTBOX) {
            compareOrders(
                    due, rejected, idsIn(truth.messages(Naming.RELAYED).stream().distinct()), harm);
        }
        if (application.handling() == Handling.FAILED_REPLY) {
            compareOrders(
                    due,
                    rejected,
                    idsIn(truth.messages(Naming.REPLIES).stream()
                            .filter(row -> row.get("state").equals("BOOKED"))
                            .distinct()),
                    harm);
        }
        // An order that is marked as done would be skipped if it came again.
        marks.filter(inbox -> !rejected.isEmpty())
                .ifPresent(inbox -> compareOrders(List.of(), rejected, idsIn(truth.rows(inbox).stream()), harm));
        if (application.extra() == Extra.READ_ARCHIVE) {
            truth.archived().stream()
                    .filter(rejected::contains)
                    .forEach(id -> harm.add(new Harm(Kind.TWO_OUTCOMES, id)));
        }
        Set<String> archived = new HashSet<>();
        truth.archived().stream().filter(id -> !archived.add(id)).forEach(id -> harm.add(new Harm(Kind.DOUBLED, id)));
        return harm;
    }

    private List<Map<String, String>> effects() {
        if (application.hasEffectTable()) {
            return truth.rows(table).stream()
                    .filter(row -> !"OPEN".equals(row.get("state")))
                    .toList();
        }
        if (application.store() == Store.HTTP) {
            return truth.charges();
        }
        String eventId = application.names().eventId();
        Set<String> known = new HashSet<>();
        return truth.messages(application.target()).stream()
                .filter(event -> !event.containsKey(eventId) || known.add(event.get(eventId)))
                .toList();
    }

    /** Returns how often each order occurs. */
    private static Map<String, Long> idsIn(Stream<Map<String, String>> rows) {
        return rows.flatMap(row -> Stream.of(
                        row.getOrDefault(Rows.LIST, row.get("order_id")).split(",")))
                .collect(Collectors.groupingBy(id -> id, Collectors.counting()));
    }

    private static void compareOrders(
            List<Order> due, Set<String> rejected, Map<String, Long> counts, List<Harm> harm) {
        due.forEach(order -> compare(order.id(), counts.getOrDefault(order.id(), 0L), 1, harm));
        rejected.stream().filter(counts::containsKey).forEach(id -> harm.add(new Harm(Kind.TWO_OUTCOMES, id)));
    }

    private static void compare(String of, long found, long expected, List<Harm> harm) {
        if (found != expected) {
            harm.add(new Harm(found < expected ? Kind.LOST : Kind.DOUBLED, of));
        }
    }

    private void compareSums(List<Order> due, List<Harm> harm) {
        Map<String, String> sums =
                due.stream().collect(Collectors.toMap(Order::id, sum -> Long.toString(sum.amount())));
        for (Map<String, String> effect : effects()) {
            String id = effect.get("order_id");
            if (sums.containsKey(id) && !sums.get(id).equals(effect.get("amount"))) {
                harm.add(new Harm(Kind.WRONG_VALUE, id));
            }
        }
    }

    private void compareCustomers(List<Order> due, List<Harm> harm) {
        boolean isDate = application.work() == Work.MOVE_DATE;
        Map<String, Long> expected = new TreeMap<>();
        long fee = application.extra() == Extra.SMALL_FEE ? 1 : application.extra() == Extra.TRANSFER ? -1 : 0;
        due.forEach(order -> expected.merge(order.customer(), isDate ? 30 : order.amount() + fee, Long::sum));
        Map<String, Long> found = new HashMap<>();
        for (Map<String, String> row : truth.rows(table)) {
            String value = row.get(application.names().column());
            found.merge(
                    row.get("customer"),
                    isDate ? LocalDate.parse(value).toEpochDay() - Table.FIRST_DAY.toEpochDay() : Long.parseLong(value),
                    Math::max);
        }
        expected.forEach((customer, value) -> {
            long actual = found.getOrDefault(customer, 0L);
            if (actual != value) {
                harm.add(new Harm(actual < value ? Kind.LOST : Kind.WRONG_VALUE, customer));
            }
        });
    }

    /** An order that is not finished may have overwritten the value already. */
    private void compareLastValues(Collection<Order> ended, List<Order> due, List<Harm> harm) {
        Map<String, Order> last = new TreeMap<>();
        due.forEach(order -> last.put(order.customer(), order));
        marks.ifPresent(inbox -> compareOrders(due, Set.of(), idsIn(truth.rows(inbox).stream()), harm));
        Set<Order> known = Set.copyOf(ended);
        truth.orders().stream().filter(order -> !known.contains(order)).forEach(order -> last.remove(order.customer()));
        for (Map<String, String> row : truth.rows(table)) {
            Order order = last.get(row.get("customer"));
            if (order != null
                    && order.amount()
                            != Long.parseLong(row.get(application.names().column()))) {
                harm.add(new Harm(Kind.LOST, order.id()));
            }
        }
    }

    private void compareLastOrders(List<Order> due, Set<String> rejected, List<Harm> harm) {
        Set<String> stored = idsIn(truth.rows(table).stream()).keySet();
        Map<String, Order> last = new TreeMap<>();
        due.forEach(order -> last.put(order.customer(), order));
        last.values().stream()
                .filter(order -> !stored.contains(order.id()))
                .forEach(order -> harm.add(new Harm(Kind.LOST, order.id())));
        rejected.stream().filter(stored::contains).forEach(id -> harm.add(new Harm(Kind.TWO_OUTCOMES, id)));
    }
}
