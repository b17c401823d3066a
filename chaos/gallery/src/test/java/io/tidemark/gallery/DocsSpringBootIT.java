package io.tidemark.gallery;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.gallery.spring.BatchApplication;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.spring.SpringBootPipeline;
import java.sql.Connection;
import java.sql.DriverManager;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** The first example of {@code exactly-once.md}. */
class DocsSpringBootIT {
    @Test
    @KafkaCluster(brokers = 3, topics = @Topic(name = "orders", partitions = 2))
    void booksEachOrderOnce(Cluster cluster) throws Exception {
        try (Database database = new Database();
                Connection connection = DriverManager.getConnection(database.url())) {
            String url = database.url();
            JdbcTemplate jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
            // docs: spring-boot-verdict
            ExactlyOnce.on(cluster)
                    .from("orders")
                    .toSink(() -> jdbc.queryForList("select id from ledger order by seq", String.class))
                    .group("billing")
                    .pipeline(2, SpringBootPipeline.of(BatchApplication.class, "spring.datasource.url=" + url))
                    .verdict()
                    .assertHolds();
            // docs: end
        }
    }
}
