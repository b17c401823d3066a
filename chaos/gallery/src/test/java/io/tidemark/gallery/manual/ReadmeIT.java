package io.tidemark.gallery.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.spring.SpringBootPipeline;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.h2.tools.Server;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Runs the verdict of the README on a schema without the unique key, and compares the findings with those printed there. */
@ExtendWith(ReadmeIT.FailsWithThePrintedFindings.class)
class ReadmeIT {
    private @Nullable Server h2;

    private String startDatabase() throws SQLException {
        System.setProperty("h2.bindAddress", "127.0.0.1");
        h2 = Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
        String url = "jdbc:h2:tcp://127.0.0.1:" + h2.getPort() + "/mem:readme;DB_CLOSE_DELAY=-1";
        JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(url));
        jdbc.execute("create table payment(id identity, order_id varchar, amount int)");
        jdbc.execute("create table account(name varchar primary key, balance int) as values ('shop', 0)");
        return url;
    }

    @AfterEach
    void stopDatabase() {
        if (h2 != null) {
            h2.stop();
        }
    }

    // docs: readme-verdict
    @Test
    @KafkaCluster(topics = @Topic(name = "orders", partitions = 2))
    void paysEachOrderOnce(Cluster cluster) throws Exception {
        String url = startDatabase(); // your own method, which returns a JDBC URL
        ExactlyOnce.on(cluster)
                .from("orders")
                .inputExample("{\"id\": \"order-${n}\", \"amount\": 30}")
                .pipeline(2, SpringBootPipeline.of(ShopApplication.class, "spring.datasource.url=" + url))
                .verify();
    }
    // docs: end

    /** Expects the failure outside the test method, so that the README can show the method as a user writes it. */
    static final class FailsWithThePrintedFindings implements InvocationInterceptor {
        @Override
        public void interceptTestMethod(
                Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context)
                throws IOException {
            List<String> findings = Files.readAllLines(Path.of("..", "..", "README.md")).stream()
                    .dropWhile(line -> !line.startsWith("DUPLICATED"))
                    .takeWhile(line -> !line.startsWith("```"))
                    // Which kill finds it first depends on what the other instance is doing.
                    .map(line -> withoutNumbers(line.strip().replaceFirst("(?<=database) \\(.*", "")))
                    .toList();

            assertThatThrownBy(test::proceed).satisfies(failure -> assertThat(withoutNumbers(failure.getMessage()))
                    .contains(findings));
            assertThat(findings).isNotEmpty();
        }
    }

    private static String withoutNumbers(String text) {
        return text.replaceAll("-?\\d+(st|nd|rd|th)?", "#");
    }
}
