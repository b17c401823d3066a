package io.tidemark.chaos.generated;

import java.util.Map;

/** An input. Its customer is the key of its record. */
record Order(String id, String customer, long amount) {
    static Order of(Map<String, String> row) {
        return new Order(row.get("order_id"), row.get("customer"), Long.parseLong(row.get("amount")));
    }

    Map<String, String> row() {
        return Rows.of("order_id", id, "customer", customer, "amount", Long.toString(amount));
    }
}
