package io.tidemark.chaos.generated;

import io.tidemark.chaos.generated.Application.Extra;
import io.tidemark.chaos.generated.Application.Guard;
import io.tidemark.chaos.generated.Application.Work;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table of SQL, or its like in Redis.
 *
 * @param key the column of the primary key; empty if the store numbers the rows
 * @param columns the first one identifies a row, and begins with {@link #OLD} in the old ones
 * @param initial the rows that the application needs
 */
record Table(String name, String key, Map<String, Type> columns, List<Map<String, String>> initial, int oldRows) {
    static final String OLD = "old-";
    static final LocalDate FIRST_DAY = LocalDate.of(2020, 1, 1);

    private static final int VOUCHERS = 2_500;

    /** The type of a column, with its value in old rows. */
    enum Type {
        TEXT("x"),
        NUMBER("7"),
        DATE("2019-05-01"),
        TIME("2019-05-01T12:00:00");

        final String oldValue;

        Type(String oldValue) {
            this.oldValue = oldValue;
        }
    }

    /** Returns the tables of an application by their names. */
    static Map<String, Table> allOf(Application application) {
        List<Table> tables = new ArrayList<>();
        if (application.hasEffectTable()) {
            tables.add(ofEffects(application));
        }
        if (application.guard().hasMarks()) {
            tables.add(empty(Naming.INBOX, "order_id"));
        }
        if (application.extra() == Extra.LOG_OF_ATTEMPTS) {
            tables.add(empty(application.names().log(), "")
                    .and("order_id", Type.TEXT)
                    .and("created_at", Type.TIME));
        }
        if (application.extra() == Extra.OUTBOX) {
            tables.add(empty(Naming.OUTBOX, "order_id").and("state", Type.TEXT).and("last_error", Type.TEXT));
        }
        if (application.extra() == Extra.TRIGGER) {
            tables.add(empty(Naming.POINTS, "").and("order_id", Type.TEXT));
        }
        if (application.extra() == Extra.COUNTER) {
            String column = application.names().column();
            Table counter = empty(Naming.SHOP, "customer").and(column, Type.NUMBER);
            tables.add(new Table(
                    Naming.SHOP,
                    "customer",
                    counter.columns,
                    List.of(Rows.of("customer", Naming.SHOP, column, "0")),
                    0));
        }
        return tables.stream()
                .collect(Collectors.toMap(Table::name, table -> table, (one, other) -> one, TreeMap::new));
    }

    private static Table ofEffects(Application application) {
        String name = application.target();
        String column = application.names().column();
        Table table = switch (application.work()) {
            case ADD -> empty(name, "customer").and(column, Type.NUMBER).withCustomers(application, "0");
            case MOVE_DATE ->
                empty(name, "customer").and(column, Type.DATE).withCustomers(application, FIRST_DAY.toString());
            case OVERWRITE -> empty(name, "customer").withOrders();
            case SETTLE -> empty(name, "order_id").and("state", Type.TEXT);
            case LAST_VALUE -> empty(name, "customer").and(column, Type.NUMBER).withCustomers(application, "0");
            case DELETE -> empty(name, "code");
            case RUNNING_BALANCE -> empty(name, "order_id").withOrders().and(column, Type.NUMBER);
            case UPSERT ->
                application.extra() == Extra.POSTED_CODE
                        ? empty(name, "order_id").withOrders().and("code", Type.TEXT)
                        : empty(name, "order_id").withOrders();
            default ->
                empty(name, application.guard() == Guard.UNIQUE_KEY ? "order_id" : "")
                        .withOrders();
        };
        int oldRows = application.around().oldRows() + (application.work() == Work.DELETE ? VOUCHERS : 0);
        return new Table(name, table.key, table.columns, table.initial, oldRows);
    }

    private static Table empty(String name, String key) {
        return new Table(name, key, key.isEmpty() ? Map.of() : Map.of(key, Type.TEXT), List.of(), 0);
    }

    private Table and(String column, Type type) {
        Map<String, Type> more = new LinkedHashMap<>(columns);
        more.put(column, type);
        return new Table(name, key, more, initial, oldRows);
    }

    private Table withOrders() {
        return and("order_id", Type.TEXT)
                .and("customer", Type.TEXT)
                .and("amount", Type.NUMBER)
                .and("created_at", Type.TIME);
    }

    private Table withCustomers(Application application, String value) {
        List<Map<String, String>> rows = Stream.concat(
                        IntStream.range(0, application.customers()).mapToObj(customer -> "c" + customer),
                        Stream.of(Naming.SHOP).filter(shop -> application.extra() == Extra.TRANSFER))
                .map(customer ->
                        Rows.of("customer", customer, application.names().column(), value))
                .toList();
        return new Table(name, key, columns, rows, oldRows);
    }

    String firstColumn() {
        return columns.keySet().iterator().next();
    }

    Map<String, String> oldRow(int index) {
        Map<String, String> row = new LinkedHashMap<>();
        columns.forEach((column, type) -> row.put(column, type.oldValue));
        row.put(firstColumn(), OLD + index);
        return row;
    }
}
