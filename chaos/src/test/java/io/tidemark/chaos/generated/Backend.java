package io.tidemark.chaos.generated;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** All that an instance of an application reaches. Each request may throw a {@link Failure}. */
interface Backend {
    Database database();

    List<Order> poll();

    /** Commits all that was polled, but in each partition only up to the first of these orders. */
    void commit(List<Order> held);

    void send(String topic, String key, Map<String, String> message);

    /** Sends messages, and commits the offsets of their orders, in one transaction. */
    void sendInTransaction(String topic, List<Map<String, String>> messages, List<Order> orders);

    /** @param idempotencyKey for the header; empty for none */
    void post(String path, Map<String, String> body, String idempotencyKey);

    /** Sends one request with a line for each item. */
    void postAll(String path, List<Map<String, String>> items);

    /** Stores a text in a service with a protocol of its own. */
    void archive(String text);

    Instant now();

    UUID randomId();
}
