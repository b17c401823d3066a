package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A cluster and a database, for applications that handle each order and then commit. */
abstract class Bookshop {
    static final String BOOK = "merge into ledger(id) key(id) values (?)";
    static final String LEDGER = "create table if not exists ledger(seq identity, id varchar unique)";
    /** For a test whose output never comes, without a proof of that. */
    static final Duration SHORT_PATIENCE = Duration.ofSeconds(15);

    final Cluster cluster = Cluster.builder()
            .config("group.min.session.timeout.ms", "500")
            .topic("orders")
            .topic("bills")
            .start();
    final ExactlyOnce test =
            ExactlyOnce.on(cluster).from("orders").group("billing").records(60);
    Connection direct;
    String url;
    private Server server;

    interface Handler {
        void handle(ConsumerRecord<String, String> order, Connection database, Producer<String, String> producer)
                throws Exception;
    }

    @BeforeEach
    void startDatabase() throws SQLException {
        System.setProperty("h2.bindAddress", "127.0.0.1");
        String name = "mem:" + UUID.randomUUID();
        direct = DriverManager.getConnection("jdbc:h2:" + name);
        server = Server.createTcpServer("-tcpPort", "0").start();
        url = "jdbc:h2:tcp://127.0.0.1:" + server.getPort() + "/" + name;
        run(direct, LEDGER + "; create table seen(id varchar primary key)");
    }

    @AfterEach
    void closeAll() throws SQLException {
        cluster.close();
        server.stop();
        direct.close();
    }

    ExactlyOnceVerdict verdict(Handler handler) throws Exception {
        return test.stopAtFirstFinding().pipeline(1, handling(handler)).verdict();
    }

    Pipeline.Factory handling(Handler handler) {
        return instance -> new Application(
                        new Pipeline.Instance(
                                0, instance.bootstrapServers(), "orders", "bills", "billing", instance.clientConfig()),
                        started -> {
                            // An address that is rerouted already stays as it is.
                            try (Connection database = DriverManager.getConnection(
                                    instance.jdbcUrl("again", instance.jdbcUrl("db", url)))) {
                                var consumer =
                                        started.consumer(Map.of("client.id", "billing", "session.timeout.ms", "60000"));
                                Producer<String, String> producer = started.producer(Map.of());
                                while (!started.isOver()) {
                                    ConsumerRecords<String, String> orders = started.poll(consumer);
                                    for (ConsumerRecord<String, String> order : orders) {
                                        handler.handle(order, database, producer);
                                    }
                                    if (!orders.isEmpty()) {
                                        consumer.commitSync();
                                    }
                                }
                            }
                        })
                .politely();
    }

    KillVerdict repeat(KillTest repeated, Handler handler) throws Exception {
        return repeated.verdict(application -> {
            run(direct, "delete from ledger");
            cluster.clients()
                    .producer(String.class, String.class)
                    .send(new ProducerRecord<>("orders", "1"))
                    .get();
            application.startPipeline(handling(handler));
            cluster.group("billing").awaitCommitted("orders", 0, 1, Duration.ofMinutes(1));
            assertThat(ledger()).containsExactly("1");
        });
    }

    List<String> ledger() {
        return query("select id from ledger order by seq");
    }

    List<String> query(String sql) {
        try {
            return run(direct, sql);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    static List<String> run(Connection connection, String sql, String... values) throws SQLException {
        return DatabaseKills.run(connection, sql, values);
    }

    static void send(Producer<String, String> producer, String topic, ConsumerRecord<String, String> order)
            throws Exception {
        producer.send(new ProducerRecord<>(topic, order.key(), order.value())).get();
    }

    /** The mistake: an order that the database refuses is dropped. */
    static boolean tryToBook(ConsumerRecord<String, String> order, Connection database) {
        try {
            run(database, BOOK, order.value());
            return true;
        } catch (SQLException e) {
            return false;
        }
    }
}
