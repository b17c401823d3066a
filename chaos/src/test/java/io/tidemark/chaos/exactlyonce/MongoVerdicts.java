package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.ReplaceOptions;
import io.tidemark.Cluster;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.bson.Document;
import org.bson.types.ObjectId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The recipe for a store that a function reads. {@code .ci/mongodb} starts the server and runs it. */
@Timeout(600)
class MongoVerdicts {
    private static final String HOST = "127.0.0.1";

    private final int port = Integer.parseInt(
            Objects.requireNonNull(System.getenv("TIDEMARK_MONGODB_PORT"), "Run this test with .ci/mongodb"));
    private final String shop = "shop-" + UUID.randomUUID();
    private final MongoClient direct = MongoClients.create("mongodb://" + HOST + ":" + port);
    private final Cluster cluster = Cluster.builder().brokers(1).topic("orders").start();
    private boolean upserts;

    @AfterEach
    void close() {
        try (cluster;
                direct) {
            direct.getDatabase(shop).drop();
        }
    }

    @Test
    void upsertHolds() throws Exception {
        upserts = true;

        verify();

        assertThat(surplus()).isZero();
    }

    @Test
    void insertIsRepeated() {
        assertThatThrownBy(this::verify).hasMessageContainingAll("BROKEN", "left 2 rows in mongo.payment instead of 1");
        assertThat(surplus()).isPositive();
    }

    private long surplus() {
        return direct.getDatabase(shop).getCollection("payment").countDocuments()
                - cluster.topic("orders").readCommittedRecords().size();
    }

    private void verify() throws Exception {
        // docs: mongodb
        MongoCollection<Document> payments = direct.getDatabase(shop).getCollection("payment");
        ExactlyOnce.on(cluster)
                .from("orders")
                .inputExample("{\"orderId\": \"65f1c0ffee0ddba11ad0beef\", \"amount\": 30}")
                .reading("mongo.payment", payments::find)
                .pipeline(1, instance -> {
                    InetSocketAddress proxy = instance.addressOf("mongo", HOST, port);
                    String address = proxy.getHostString() + ":" + proxy.getPort();
                    return billing(instance, "mongodb://" + address + "/?directConnection=true");
                })
                .verify();
        // docs: end
    }

    private Pipeline billing(Pipeline.Instance instance, String url) {
        return new Application(instance, started -> {
            try (MongoClient client = MongoClients.create(url)) {
                var consumer = started.consumer(Map.of("group.id", "billing", "session.timeout.ms", "45000"));
                while (!started.isOver()) {
                    var orders = started.poll(consumer);
                    orders.forEach(order ->
                            pay(client.getDatabase(shop).getCollection("payment"), Document.parse(order.value())));
                    if (!orders.isEmpty()) {
                        consumer.commitSync();
                    }
                }
            }
        });
    }

    private void pay(MongoCollection<Document> payments, Document order) {
        ObjectId id = new ObjectId(order.getString("orderId"));
        Document payment =
                new Document("order", id).append("amount", order.get("amount")).append("paid", Instant.now());
        if (upserts) {
            payments.replaceOne(new Document("order", id), payment, new ReplaceOptions().upsert(true));
        } else {
            payments.insertOne(payment);
        }
    }
}
