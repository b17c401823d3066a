package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.tidemark.chaos.Conclusion;
import io.tidemark.requests.ClientFault;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests verdicts on a service that the test calls, and that uses a database. */
@Tag("slow")
@Timeout(120)
@Execution(ExecutionMode.CONCURRENT)
class CalledServicesIT extends Bookshop {
    @Test
    void rowWithoutItsEventIsNoPassInSilence() throws Exception {
        ExactlyOnceVerdict verdict =
                calls(WithPool::new).onlyTrial("a failed PRODUCE to bills").verdict();

        assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(Conclusion.INDETERMINATE);
        assertThat(verdict.unknown())
                .isNotEmpty()
                .allSatisfy(line -> assertThat(line).contains("had taken effect", "toSink(...)"));
    }

    @Test
    @Tag("long")
    void serviceThatNeverRecoversIsAskedAbout() throws Exception {
        ExactlyOnceVerdict verdict = calls(WithOneConnection::new)
                .only(ClientFault.BROKEN_CONNECTION)
                .patience(SHORT_PATIENCE)
                .verdict();

        assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(Conclusion.SHOWN_NOTHING);
        assertThat(verdict.questions())
                .extracting(OpenQuestion::difference)
                .containsExactly("a restart after a broken connection to db");
    }

    @Test
    void killEndsTheWaitsOfTheCallerAndOfCloseForThePool() throws Exception {
        calls(WithPool::new)
                .onlyTrial("a kill after PRODUCE to bills")
                .patience(Duration.ofHours(1))
                .verdict()
                .assertHolds();
    }

    private ExactlyOnce calls(Function<Pipeline.Instance, Service> service) {
        return ExactlyOnce.on(cluster)
                .fromCalls(
                        (number, application) -> application.bean(Service.class).order(number))
                .to("bills")
                .atLeastOnce()
                .allowing("writes to ledger at db")
                .records(60)
                .pipeline(1, instance -> Pipeline.of(() -> service.apply(instance)));
    }

    private interface Service extends AutoCloseable {
        void order(long number) throws Exception;

        @Override
        void close() throws SQLException;
    }

    /** Never replaces a broken connection. A pool would, after half a second without a call. */
    private final class WithOneConnection implements Service {
        private final Connection database;
        private final Producer<String, String> producer;

        WithOneConnection(Pipeline.Instance instance) {
            try {
                database = DriverManager.getConnection(instance.jdbcUrl("db", url));
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
            producer = cluster.clients().producer(String.class, String.class, instance.clientConfig());
        }

        @Override
        public void order(long number) throws Exception {
            run(database, BOOK, "" + number);
            producer.send(new ProducerRecord<>("bills", "" + number)).get();
        }

        @Override
        public void close() throws SQLException {
            producer.close(Duration.ZERO);
            database.close();
        }
    }

    private final class WithPool implements Service {
        private final HikariDataSource pool = new HikariDataSource();
        private final Producer<String, String> producer;

        WithPool(Pipeline.Instance instance) {
            pool.setJdbcUrl(instance.jdbcUrl("db", url));
            pool.setMaximumPoolSize(1);
            pool.setConnectionTimeout(Duration.ofHours(1).toMillis());
            producer = cluster.clients().producer(String.class, String.class, instance.clientConfig());
        }

        @Override
        public void order(long number) throws Exception {
            try (Connection database = pool.getConnection()) {
                run(database, BOOK, "" + number);
            }
            try {
                producer.send(new ProducerRecord<>("bills", "" + number)).get();
            } catch (ExecutionException e) {
                // A killed service has no connection for its log of errors.
                pool.getHikariPoolMXBean().softEvictConnections();
                pool.getConnection().close();
                throw e;
            }
        }

        @Override
        public void close() throws SQLException {
            producer.close(Duration.ZERO);
            try (pool) {
                pool.getHikariPoolMXBean().softEvictConnections();
                pool.getConnection().close();
            }
        }
    }
}
