package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.tidemark.chaos.Conclusion;
import io.tidemark.requests.ClientFault;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests verdicts on a service that the test calls, and that uses a pool of connections. */
@Tag("slow")
@Timeout(120)
@Execution(ExecutionMode.CONCURRENT)
class CalledServicesIT extends Bookshop {
    @Test
    void rowWithoutItsEventIsNoPassInSilence() throws Exception {
        ExactlyOnceVerdict verdict =
                calls().onlyTrial("a failed PRODUCE to bills").verdict();

        assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(Conclusion.INDETERMINATE);
        assertThat(verdict.unknown()).singleElement().asString().contains("had taken effect", "toSink(...)");
    }

    /** HikariCP does not notice that a connection to H2 is broken, as long as it is used often. */
    @Test
    void serviceThatNeverRecoversIsRestarted() throws Exception {
        ExactlyOnceVerdict verdict = calls().only(ClientFault.BROKEN_CONNECTION)
                .patience(Duration.ofHours(1))
                .verdict();

        assertThat(verdict.assertHolds().report()).contains("then restarted");
    }

    @Test
    void killEndsTheWaitsOfTheCallerAndOfCloseForThePool() throws Exception {
        calls().onlyTrial("a kill after PRODUCE to bills")
                .patience(Duration.ofHours(1))
                .verdict()
                .assertHolds();
    }

    private ExactlyOnce calls() {
        return ExactlyOnce.on(cluster)
                .fromCalls(
                        (number, application) -> application.bean(Service.class).order(number))
                .to("bills")
                .atLeastOnce()
                .records(60)
                .pipeline(1, instance -> Pipeline.of(() -> new Service(instance)));
    }

    private final class Service implements AutoCloseable {
        private final HikariDataSource pool = new HikariDataSource();
        private final Producer<String, String> producer;

        Service(Pipeline.Instance instance) {
            pool.setJdbcUrl(instance.jdbcUrl("db", url));
            pool.setMaximumPoolSize(1);
            pool.setConnectionTimeout(Duration.ofHours(1).toMillis());
            producer = cluster.clients().producer(String.class, String.class, instance.clientConfig());
        }

        void order(long number) throws Exception {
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
