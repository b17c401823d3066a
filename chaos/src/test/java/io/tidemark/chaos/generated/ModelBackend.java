package io.tidemark.chaos.generated;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;

/** Kafka, the database and the services of a model, in virtual time. */
final class ModelBackend implements Backend, Database {
    static final Instant START = Instant.parse("2025-03-04T10:00:00Z");
    private static final int MOST_POLLED = 10;

    final ModelStores stores = new ModelStores();
    final ModelNetwork network = new ModelNetwork();
    final ModelReader reader;
    final List<Order> log = stores.log;

    long nowMs;
    int position;
    int committed;
    int deliveries;

    /** While this is set, a commit does not arrive, and {@link #heldCommit} keeps it. */
    boolean holdsCommit;

    Optional<Runnable> heldCommit = Optional.empty();

    private final Application application;
    private final SplittableRandom random;

    ModelBackend(Application application, long seed) {
        this.application = application;
        this.reader = new ModelReader(application, stores);
        this.random = new SplittableRandom(seed);
    }

    @Override
    public Database database() {
        return this;
    }

    @Override
    public List<Order> poll() {
        List<Order> polled = List.copyOf(log.subList(position, Math.min(log.size(), position + MOST_POLLED)));
        position += polled.size();
        deliveries += polled.isEmpty() ? 0 : 1;
        return polled;
    }

    @Override
    public void commit(List<Order> held) {
        commit(
                "OFFSET_COMMIT",
                ModelNetwork.Peer.GROUP,
                () -> committed =
                        held.isEmpty() ? position : (int) held.get(0).origin().offset());
    }

    private void commit(String name, ModelNetwork.Peer peer, Runnable work) {
        if (holdsCommit) {
            holdsCommit = false;
            heldCommit = Optional.of(work);
        } else {
            network.request(name, peer, work);
        }
    }

    @Override
    public void send(String topic, String key, Map<String, String> message) {
        network.request("PRODUCE to " + topic, ModelNetwork.Peer.TOPIC, () -> append(topic, key, message));
    }

    @Override
    public void sendInTransaction(String topic, List<Map<String, String>> messages, List<Order> orders) {
        commit("END_TXN", ModelNetwork.Peer.TRANSACTION, () -> {
            messages.forEach(message ->
                    append(topic, message.getOrDefault("customer", orders.get(0).customer()), message));
            committed = (int) orders.get(orders.size() - 1).origin().offset() + 1;
        });
    }

    private void append(String topic, String key, Map<String, String> message) {
        stores.messages(topic).add(message);
        reader.onRecord(topic, key, message);
    }

    @Override
    public void post(String path, Map<String, String> body, String idempotencyKey) {
        network.request(
                "POST " + path,
                ModelNetwork.Peer.SERVICE,
                () -> reader.onRequest(
                        path, body, idempotencyKey, stores.service.handle(application, path, body, idempotencyKey)));
    }

    @Override
    public void postAll(String path, List<Map<String, String>> items) {
        network.request(
                "POST " + path,
                ModelNetwork.Peer.SERVICE,
                () -> items.forEach(
                        item -> reader.onRequest(path, item, "", stores.service.handle(application, path, item, ""))));
    }

    @Override
    public void archive(String text) {
        network.request(Naming.ARCHIVE, ModelNetwork.Peer.SERVICE, () -> {
            stores.archive.add(text);
            reader.onUnknownProtocol();
        });
    }

    @Override
    public Optional<Map<String, String>> find(Table table, String key) {
        network.request("SELECT " + table.name(), ModelNetwork.Peer.QUERY, () -> {});
        return Optional.ofNullable(stores.rowsByKey(table).get(key));
    }

    @Override
    public long greatest(Table table, String column, String customer) {
        network.request("SELECT " + table.name(), ModelNetwork.Peer.QUERY, () -> {});
        return stores.rowsByKey(table).values().stream()
                .filter(row -> row.get("customer").equals(customer))
                .mapToLong(row -> Long.parseLong(row.get(column)))
                .max()
                .orElse(0);
    }

    @Override
    public void write(List<Change> changes) {
        network.request(
                "COMMIT "
                        + changes.stream()
                                .map(change -> change.table().name())
                                .distinct()
                                .toList(),
                ModelNetwork.Peer.SERVICE,
                () -> {
                    List<Change> applied = stores.write(changes);
                    changes.forEach(change -> reader.onStatement(change, applied.contains(change)));
                    applied.forEach(this::fireTrigger);
                });
    }

    private void fireTrigger(Change change) {
        if (application.extra() == Application.Extra.TRIGGER
                && change.table().name().equals(application.target())) {
            Table points = Table.allOf(application).get(Naming.POINTS);
            stores.write(List.of(new Change(Change.Verb.INSERT, points, Rows.of("order_id", change.key()))));
            reader.onTrigger(points);
        }
    }

    @Override
    public Instant now() {
        return START.plusMillis(nowMs);
    }

    @Override
    public UUID randomId() {
        return new UUID(random.nextLong(), random.nextLong());
    }
}
