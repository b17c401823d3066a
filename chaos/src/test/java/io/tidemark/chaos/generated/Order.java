package io.tidemark.chaos.generated;

import java.util.Map;

/** An input, or the sum of a customer's inputs in one window. Its customer is the key of its record. */
record Order(String id, String customer, long amount, Origin origin) {
    /** Where its record is. A sum has the last offset and the start of its window. */
    record Origin(int partition, long offset, long timeMs) {
        static final Origin UNSENT = new Origin(-1, -1, -1);
    }

    static Order of(Map<String, String> row, Origin origin) {
        return new Order(row.get("order_id"), row.get("customer"), Long.parseLong(row.get("amount")), origin);
    }

    Map<String, String> row() {
        return Rows.of("order_id", id, "customer", customer, "amount", Long.toString(amount));
    }
}
