package io.tidemark.spring.ledger;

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
import java.util.List;
import java.util.Map;
import org.aopalliance.intercept.Invocation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.json.JsonParserFactory;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.jdbc.Sql;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.backoff.FixedBackOff;

/** Runs the verdict of the README on a schema without the unique key, and compares the findings with those printed there. */
@ExtendWith(ReadmeIT.FailsWithThePrintedFindings.class)
@Tag("long")
@SpringBootTest(classes = ReadmeIT.Shop.class)
@KafkaCluster(topics = @Topic(name = "orders", partitions = 2))
@Sql(
        statements = {
            "create table payment(id identity, order_id varchar, amount int)",
            "create table account(name varchar primary key, balance int) as values ('shop', 0)"
        })
@DirtiesContext
class ReadmeIT {
    @EnableAutoConfiguration
    static class Shop {
        @Autowired
        JdbcTemplate jdbc;

        @Transactional
        @KafkaListener(topics = "orders", groupId = "shop")
        public void pay(String json) {
            Map<String, Object> order = JsonParserFactory.getJsonParser().parseMap(json);
            jdbc.update("insert into payment(order_id, amount) values (?, ?)", order.get("id"), order.get("amount"));
            jdbc.update("update account set balance = balance + ?", order.get("amount"));
        }

        @Bean
        static DefaultErrorHandler errorHandler() {
            return new DefaultErrorHandler(new FixedBackOff(100, FixedBackOff.UNLIMITED_ATTEMPTS));
        }
    }

    // docs: readme-verdict
    @Test
    void paysEachOrderOnce(Cluster cluster) throws Exception {
        ExactlyOnce.on(cluster)
                .from("orders")
                .inputExample("{\"id\": \"order-${n}\", \"amount\": 30}")
                .pipeline(2, SpringBootPipeline.ofTest(this))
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
                    .dropWhile(line -> !line.startsWith("1. The result in"))
                    .takeWhile(line -> !line.startsWith("```"))
                    // Which kill finds it first depends on what the other instance is doing.
                    .map(line -> withoutNumbers(line.strip().replaceFirst("(?<=crashes) .*", "")))
                    .toList();

            assertThatThrownBy(test::proceed)
                    .satisfies(failure ->
                            assertThat(withoutNumbers(failure.getMessage())).contains(findings));
            assertThat(findings).isNotEmpty();
        }
    }

    private static String withoutNumbers(String text) {
        return text.replaceAll("-?\\d+(st|nd|rd|th)?", "#");
    }
}
