package io.tidemark.spring.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.chaos.exactlyonce.ExactlyOnceVerdict;
import io.tidemark.chaos.exactlyonce.KillTest;
import io.tidemark.chaos.exactlyonce.KillVerdict;
import io.tidemark.chaos.exactlyonce.TestedApplication;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.KillEverywhere;
import io.tidemark.junit5.Topic;
import io.tidemark.spring.SpringBootPipeline;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.h2.Driver;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.kafka.support.serializer.ToStringSerializer;

@Timeout(600)
class SpringBootPipelineIT {
    private final String name = "mem:" + UUID.randomUUID();
    private final SingleConnectionDataSource connection = new SingleConnectionDataSource("jdbc:h2:" + name, true);
    private final JdbcTemplate database = new JdbcTemplate(connection);
    private final Server server;
    private final String url;

    SpringBootPipelineIT() throws SQLException {
        System.setProperty("h2.bindAddress", "127.0.0.1");
        database.execute("create table seen(id varchar primary key); create table ledger(seq identity, entry varchar)");
        server = Server.createTcpServer("-tcpPort", "0").start();
        url = "jdbc:h2:tcp://127.0.0.1:" + server.getPort() + "/" + name;
    }

    @AfterEach
    void closeDatabase() {
        server.stop();
        connection.destroy();
    }

    @Tag("slow")
    @KillEverywhere(timeLimitSeconds = 300)
    @KafkaCluster(topics = @Topic(name = "orders"))
    void orderIsBookedOnce(Cluster cluster, Producer<String, String> orders, TestedApplication application) {
        orders.send(new ProducerRecord<>("orders", "order-0"));

        application.startPipeline(SpringBootPipeline.of(LedgerApplication.class, "spring.datasource.url=" + url));

        cluster.group("ledger").awaitCommitted("orders", 0, 1, Duration.ofMinutes(1));
        assertThat(entries()).containsExactly("order-0");
    }

    @Test
    @KafkaCluster(topics = @Topic(name = "orders"))
    void findsTheForgottenTransaction(Cluster cluster) throws Exception {
        KillVerdict verdict = KillTest.on(cluster)
                .timeLimit(Duration.ofMinutes(10))
                .verdict(application -> {
                    database.execute("delete from seen; delete from ledger");
                    application.startPipeline(SpringBootPipeline.of(
                            LedgerApplication.class,
                            "spring.datasource.url=" + url,
                            "spring.datasource.name=ledger-db",
                            "ledger.atomic=false"));
                    book(cluster);
                });

        assertThat(verdict.findings())
                .as(verdict.report())
                .singleElement()
                .asString()
                .contains(
                        "killed after the 2nd request to ledger-db (insert into seen values (?)), before OFFSET_COMMIT");
    }

    @Test
    @KafkaCluster(topics = @Topic(name = "orders"))
    void restartsAContextWhoseListenerHasStopped(Cluster cluster) throws Exception {
        AtomicInteger starts = new AtomicInteger();
        KillVerdict verdict = KillTest.on(cluster).timeLimit(Duration.ZERO).verdict(application -> {
            application.startPipeline(instance -> {
                String withoutTables = starts.incrementAndGet() == 1 ? ";SCHEMA=INFORMATION_SCHEMA" : "";
                return SpringBootPipeline.of(LedgerApplication.class, "spring.datasource.url=" + url + withoutTables)
                        .create(instance);
            });
            book(cluster);
        });

        assertThat(verdict.findings()).isEmpty();
        assertThat(starts).hasValue(2);
    }

    @Tag("slow")
    @Test
    @KafkaCluster(topics = @Topic(name = "orders"))
    void findsTheEffectsWithTheLoginAndTheSerializerOfTheApplication(Cluster cluster) throws Exception {
        database.execute("create user shop password 'secret' admin");

        ExactlyOnceVerdict verdict = ExactlyOnce.on(cluster)
                .from("orders")
                .inputRecord(n -> new ProducerRecord<>("orders", BigInteger.valueOf(n)))
                .patience(Duration.ofSeconds(5))
                .stopAtFirstFinding()
                .onlyTrial("a lost answer to request to database (insert into seen values (?))")
                .pipeline(
                        1,
                        SpringBootPipeline.of(
                                LedgerApplication.class,
                                "spring.datasource.url=" + url,
                                "spring.datasource.username=shop",
                                "spring.datasource.password=secret",
                                "spring.kafka.producer.value-serializer=" + ToStringSerializer.class.getName(),
                                "ledger.atomic=false"))
                .verdict();

        assertThat(verdict.report()).contains("LOST (1)", "left no row in ledger");
    }

    /** The driver of an embedded database that Tidemark cannot serve. */
    public static final class OtherDriver extends Driver {
        @Override
        public Connection connect(String url, Properties info) throws SQLException {
            return super.connect(url.replace("jdbc:other:", "jdbc:h2:"), info);
        }
    }

    @Test
    @KafkaCluster(topics = @Topic(name = "orders"))
    void embeddedDatabaseOtherThanH2GetsNoVerdictWithoutADescription(Cluster cluster) {
        ExactlyOnce test = ExactlyOnce.on(cluster)
                .from("orders")
                .pipeline(
                        1,
                        SpringBootPipeline.of(
                                LedgerApplication.class,
                                "spring.datasource.url=jdbc:other:" + name,
                                "spring.datasource.driver-class-name=" + OtherDriver.class.getName()));

        assertThatThrownBy(test::verdict)
                .hasMessageContainingAll("[database] is not behind the proxy", "ignoring(\"database\")");
    }

    @Test
    void refusesAPropertyWithoutAValue() {
        assertThatThrownBy(() -> SpringBootPipeline.of(LedgerApplication.class, "a=b", "c"))
                .hasMessage("Property 2 for LedgerApplication must have the form key=value");
    }

    private void book(Cluster cluster) {
        cluster.clients().producer(String.class, String.class).send(new ProducerRecord<>("orders", "order-0"));
        cluster.group("ledger").awaitCommitted("orders", 0, 1, Duration.ofMinutes(1));
        assertThat(entries()).containsExactly("order-0");
    }

    private List<String> entries() {
        return database.queryForList("select entry from ledger", String.class);
    }
}
