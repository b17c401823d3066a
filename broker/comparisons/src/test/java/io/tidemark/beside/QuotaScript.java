package io.tidemark.beside;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.protocol.message.MetadataRequest;
import io.tidemark.broker.protocol.message.MetadataResponse;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.ProduceResponse;
import io.tidemark.broker.record.RecordBatchBuilder;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;

/** Sets every kind of quota for every kind of entity, valid and invalid, and lets clients exceed them. */
final class QuotaScript {
    private static final String DEFAULT = "<default>";
    private static final List<String> KEYS = List.of(
            "producer_byte_rate",
            "consumer_byte_rate",
            "request_percentage",
            "controller_mutation_rate",
            "connection_creation_rate",
            "unknown_rate");
    private static final List<Map<String, String>> ENTITIES = List.of(
            Map.of("user", "alice"),
            Map.of("user", DEFAULT),
            Map.of("client-id", "orders"),
            Map.of("client-id", DEFAULT),
            Map.of("user", "alice", "client-id", "orders"),
            Map.of("user", DEFAULT, "client-id", DEFAULT),
            Map.of("ip", "10.0.0.1"),
            Map.of("ip", DEFAULT),
            Map.of("ip", "10.0.0.1", "user", "alice"),
            Map.of("group", "billing"),
            Map.of());
    private static final List<String> ADDRESSES = List.of(
            "10.0.0.2",
            "10.2",
            "010.0.0.2",
            "::1",
            "[::1]",
            "0:0:0:0:0:0:0:1",
            "::ffff:10.0.0.2",
            "localhost",
            "LOCALHOST",
            "host.invalid",
            "10.0.0.0/8",
            "10.0.0.300",
            "no address",
            "");
    private static final double[] LIMITS = {1, 0, -1, 0.5, 1.5, 1e18, 1e300, Double.NaN, Double.POSITIVE_INFINITY};
    private static final Map<String, String> ANONYMOUS = Map.of("user", "ANONYMOUS");
    private static final int RECORD_BYTES = 100_000;

    private final SecuredServer server;
    private final Admin admin;
    private final Answers answers = new Answers();

    private QuotaScript(SecuredServer server, Admin admin) {
        this.server = server;
        this.admin = admin;
    }

    static Answers run(SecuredServer server) throws Exception {
        Admin admin = server.admin();
        try {
            QuotaScript script = new QuotaScript(server, admin);
            script.set();
            script.describe();
            script.exceed();
            return script.answers;
        } finally {
            admin.close(Duration.ZERO);
        }
    }

    private static ClientQuotaEntity entity(Map<String, String> names) {
        Map<String, String> entries = new HashMap<>();
        names.forEach((type, name) -> entries.put(type, name.equals(DEFAULT) ? null : name));
        return new ClientQuotaEntity(entries);
    }

    private String set(Map<String, String> entity, String key, Double limit) throws Exception {
        admin.alterClientQuotas(List.of(
                        new ClientQuotaAlteration(entity(entity), List.of(new ClientQuotaAlteration.Op(key, limit)))))
                .all()
                .get(20, SECONDS);
        return "done";
    }

    private void set() throws Exception {
        for (Map<String, String> entity : ENTITIES) {
            for (String key : KEYS) {
                answers.add("set " + key + " of " + text(entity), () -> set(entity, key, 1000.0));
            }
        }
        for (String address : ADDRESSES) {
            answers.add(
                    "set a quota of address [" + address + "]",
                    () -> set(Map.of("ip", address), "connection_creation_rate", 1000.0));
        }
        for (double limit : LIMITS) {
            for (String key : KEYS) {
                Map<String, String> entity = Map.of(key.startsWith("connection") ? "ip" : "user", "10.0.0.3");
                answers.add("set " + key + " to " + limit, () -> set(entity, key, limit));
            }
        }
        answers.add("remove a quota that does not exist", () -> set(Map.of("user", "bob"), KEYS.get(0), null));
        answers.add("remove a quota", () -> set(Map.of("user", "alice"), KEYS.get(0), null));
    }

    private static String text(Map<String, String> entity) {
        return new TreeSet<>(entity.entrySet().stream().map(Object::toString).toList()).toString();
    }

    private void describe() throws Exception {
        // The last change has to reach the broker.
        await("the removed quota")
                .atMost(20, SECONDS)
                .until(() -> !describe(ClientQuotaFilter.all()).contains("[user=alice]{producer_byte_rate"));
        Map<String, ClientQuotaFilterComponent> components = Map.of(
                "user alice", ClientQuotaFilterComponent.ofEntity("user", "alice"),
                "default user", ClientQuotaFilterComponent.ofDefaultEntity("user"),
                "any user", ClientQuotaFilterComponent.ofEntityType("user"),
                "any client", ClientQuotaFilterComponent.ofEntityType("client-id"),
                "any address", ClientQuotaFilterComponent.ofEntityType("ip"),
                "unknown type", ClientQuotaFilterComponent.ofEntityType("group"));
        answers.add("describe all", () -> describe(ClientQuotaFilter.all()));
        for (Map.Entry<String, ClientQuotaFilterComponent> component : components.entrySet()) {
            List<ClientQuotaFilterComponent> one = List.of(component.getValue());
            answers.add("describe " + component.getKey(), () -> describe(ClientQuotaFilter.contains(one)));
            answers.add("describe only " + component.getKey(), () -> describe(ClientQuotaFilter.containsOnly(one)));
        }
        answers.add(
                "describe users and addresses",
                () -> describe(ClientQuotaFilter.contains(
                        List.of(components.get("any user"), components.get("any address")))));
    }

    private String describe(ClientQuotaFilter filter) throws Exception {
        List<String> lines = new ArrayList<>();
        admin.describeClientQuotas(filter).entities().get(20, SECONDS).forEach((entity, limits) -> {
            Map<String, String> names = new HashMap<>();
            entity.entries().forEach((type, name) -> names.put(type, name == null ? DEFAULT : name));
            lines.add(text(names) + new TreeMap<>(limits));
        });
        Collections.sort(lines);
        return String.join("\n", lines);
    }

    private void exceed() throws Exception {
        removeAll();
        admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get(20, SECONDS);
        answers.add("produce without a quota", () -> isDelayed(this::produce));
        answers.add("fetch without a quota", () -> isDelayed(this::fetch));
        answers.add("produce above the quota", () -> isDelayedBy("producer_byte_rate", 1, this::produce));
        answers.add("fetch above the quota", () -> isDelayedBy("consumer_byte_rate", 1, this::fetch));
        answers.add(
                "use too much time",
                () -> isDelayedBy(
                        "request_percentage",
                        0.000_001,
                        connection -> ((MetadataResponse) connection.ask(ApiKey.METADATA, 9, new MetadataRequest()))
                                .throttleTimeMs()));
        answers.add("produce when the quota is removed", () -> isDelayed(this::produce));

        change("controller_mutation_rate", 1.0);
        answers.add("create partitions up to the quota", () -> create("first", 13));
        answers.add("create partitions above the quota", () -> create("second", 1));
        change("controller_mutation_rate", null);
        answers.add("create partitions without a quota", () -> create("second", 1));

        for (String host : List.of("127.0.0.1", "localhost")) {
            set(Map.of("ip", host), "connection_creation_rate", 1.0);
            answers.add("connect too often from " + host, this::losesAConnection);
            set(Map.of("ip", host), "connection_creation_rate", null);
        }
    }

    private void removeAll() throws Exception {
        Map<ClientQuotaEntity, Map<String, Double>> all =
                admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get(20, SECONDS);
        List<ClientQuotaAlteration> removals = new ArrayList<>();
        all.forEach((entity, limits) -> removals.add(new ClientQuotaAlteration(
                entity,
                limits.keySet().stream()
                        .map(key -> new ClientQuotaAlteration.Op(key, null))
                        .toList())));
        admin.alterClientQuotas(removals).all().get(20, SECONDS);
        await("no quota")
                .atMost(20, SECONDS)
                .until(() -> describe(ClientQuotaFilter.all()).isEmpty());
    }

    /** Sets or removes a quota of clients without a login, and waits until the broker has the change. */
    private void change(String key, Double limit) throws Exception {
        set(ANONYMOUS, key, limit);
        await("the quota")
                .atMost(20, SECONDS)
                .until(() -> describe(ClientQuotaFilter.all()).contains(key) == (limit != null));
    }

    /** Sends a request and returns for how long the broker says that it delays the client. */
    private interface Delayed {
        int sendTo(RawConnection connection) throws IOException;
    }

    private String isDelayed(Delayed request) throws Exception {
        try (RawConnection connection = new RawConnection(server.address())) {
            return request.sendTo(connection) > 0 ? "delayed" : "not delayed";
        }
    }

    private String isDelayedBy(String key, double limit, Delayed request) throws Exception {
        change(key, limit);
        // Kafka can describe a quota before it applies it.
        await("a delay").atMost(20, SECONDS).until(() -> isDelayed(request).equals("delayed"));
        change(key, null);
        return "delayed";
    }

    private int produce(RawConnection connection) throws IOException {
        ProduceRequest.TopicProduceData topic = new ProduceRequest.TopicProduceData().setName("orders");
        topic.partitionData()
                .add(new ProduceRequest.PartitionProduceData()
                        .setIndex(0)
                        .setRecords(new BufferRecords(new RecordBatchBuilder()
                                .add(System.currentTimeMillis(), null, new byte[RECORD_BYTES])
                                .build())));
        ProduceRequest request = new ProduceRequest().setAcks((short) 1).setTimeoutMs(20_000);
        request.topicData().add(topic);
        return ((ProduceResponse) connection.ask(ApiKey.PRODUCE, 9, request)).throttleTimeMs();
    }

    private int fetch(RawConnection connection) throws IOException {
        FetchRequest.FetchTopic topic = new FetchRequest.FetchTopic().setTopic("orders");
        topic.partitions()
                .add(new FetchRequest.FetchPartition()
                        .setPartition(0)
                        .setFetchOffset(0)
                        .setPartitionMaxBytes(RECORD_BYTES));
        FetchRequest request =
                new FetchRequest().setMaxWaitMs(100).setMinBytes(1).setMaxBytes(RECORD_BYTES);
        request.topics().add(topic);
        return ((FetchResponse) connection.ask(ApiKey.FETCH, 12, request)).throttleTimeMs();
    }

    private String create(String topic, int partitions) throws Exception {
        admin.createTopics(
                        List.of(new NewTopic(topic, partitions, (short) 1)),
                        new CreateTopicsOptions().retryOnQuotaViolation(false))
                .all()
                .get(20, SECONDS);
        return "created";
    }

    private String losesAConnection() throws Exception {
        String address = server.address();
        int port = Integer.parseInt(address.substring(address.indexOf(':') + 1));
        List<Socket> sockets = new ArrayList<>();
        try {
            // A broker applies a quota after the controller has answered, and does not count the connections before
            // that.
            await("a connection is closed")
                    .pollInSameThread()
                    .atMost(20, SECONDS)
                    .until(() -> {
                        for (int i = 0; i < 5; i++) {
                            sockets.add(new Socket("127.0.0.1", port));
                        }
                        for (Socket socket : sockets) {
                            if (isClosed(socket)) {
                                return true;
                            }
                        }
                        return false;
                    });
            return "closed";
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    private static boolean isClosed(Socket socket) throws IOException {
        socket.setSoTimeout(2);
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException e) {
            return false;
        }
    }
}
