package io.tidemark.spring.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.startsWith;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.when;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.chaos.exactlyonce.ExactlyOnceVerdict;
import io.tidemark.chaos.exactlyonce.TestedApplication;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.requests.ClientFault;
import io.tidemark.spring.SpringBootPipeline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;
import org.springframework.test.context.jdbc.Sql;
import org.springframework.transaction.annotation.Transactional;

@SpringBootTest(
        classes = VerdictInSpringTestIT.Shop.class,
        properties = {
            "spring.sql.init.schema-locations=classpath:shop.sql",
            "spring.kafka.consumer.heartbeat-interval=200ms"
        })
@ActiveProfiles("shop")
@Import(VerdictInSpringTestIT.Imported.class)
@KafkaCluster(topics = @Topic(name = "orders"))
@Sql(statements = {"delete from payment", "merge into tariff values ('standard')"})
@DirtiesContext
@Timeout(300)
class VerdictInSpringTestIT {
    @MockitoBean
    Prices prices;

    @MockitoSpyBean
    Currency currency;

    @Autowired
    Shop shop;

    @Autowired
    JdbcTemplate jdbc;

    interface Prices {
        int of(String order);
    }

    static class Currency {
        String code() {
            return "unknown";
        }
    }

    @EnableAutoConfiguration
    @EnableScheduling
    static class Shop {
        final AtomicInteger orders = new AtomicInteger();
        final AtomicInteger ticks = new AtomicInteger();

        @Autowired
        JdbcTemplate jdbc;

        @Autowired
        Prices prices;

        @Autowired
        Currency currency;

        @Value("${shop.name}")
        String name;

        @Value("${shop.write:merge into payment key(id)}")
        String write;

        @KafkaListener(topics = "orders", groupId = "${shop.name}")
        void pay(String order) {
            orders.incrementAndGet();
            String tariff = jdbc.queryForObject("select name from tariff", String.class);
            jdbc.update(write + " values (?, ?)", order, prices.of(order) + " " + currency.code() + " " + tariff);
        }

        @Scheduled(fixedDelay = 20)
        void relay() {
            ticks.incrementAndGet();
        }
    }

    @Profile("shop")
    static class Imported {
        @Bean
        Currency currency() {
            return new Currency();
        }

        @Bean(destroyMethod = "incrementAndGet")
        AtomicLong closings() {
            return new AtomicLong();
        }
    }

    @DynamicPropertySource
    static void drawAName(DynamicPropertyRegistry properties) {
        String name = "shop-" + UUID.randomUUID();
        properties.add("shop.name", () -> name);
    }

    @BeforeEach
    void stub() {
        when(prices.of(startsWith("order"))).thenReturn(30);
        doReturn("EUR").when(currency).code();
    }

    @Test
    void instanceWorksInPlaceOfTheContext(
            Cluster cluster, Producer<String, String> producer, @Autowired AtomicLong closings) {
        List<Object> seen = new ArrayList<>();
        int orders = shop.orders.get();
        int ticks;
        try (TestedApplication application = TestedApplication.on(cluster)) {
            application.startPipeline(SpringBootPipeline.ofTest(
                    this,
                    context -> seen.addAll(List.of(context.getBean(Shop.class).name, context.getBean("closings"))),
                    "tidemark.shared=closings"));
            ticks = shop.ticks.get();
            pay(producer, "order-a");

            assertThat(seen).containsExactly(shop.name, closings);
            assertThat(shop.orders).hasValue(orders);
            assertThat(shop.ticks).hasValue(ticks);
        }

        pay(producer, "order-b");
        assertThat(closings).hasValue(0);
        assertThat(shop.orders).hasValue(orders + 1);
        await("the relay").until(() -> shop.ticks.get() > ticks);
    }

    @Tag("long")
    @Test
    void convictsAnInsert(Cluster cluster) {
        assertThatThrownBy(kills(cluster, "shop.write=insert into payment")::verify)
                .hasMessageContainingAll("DUPLICATED", "left 2 rows in payment");
    }

    @Tag("long")
    @Test
    void acquitsAnUpsertAndAsksAboutAMock(Cluster cluster, Producer<String, String> producer) throws Exception {
        int orders = shop.orders.get();

        ExactlyOnceVerdict verdict = kills(cluster)
                .seed(2)
                .allowing("calls of the mock Currency.code")
                .verdict();

        assertThat(verdict.findings()).isEmpty();
        assertThat(verdict.report())
                .contains(".allowing(\"calls of the mock Prices.of\")")
                .doesNotContain(".allowing(\"calls of the mock Currency");
        assertThat(jdbc.queryForList("select distinct price from payment", String.class))
                .containsExactly("30 EUR standard");
        pay(producer, "order-c");
        assertThat(shop.orders).hasValue(orders + 1);
    }

    @Test
    void refusesAConsumerThatItCannotPause(Cluster cluster) {
        Map<String, Object> config =
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "group.id", "by-hand", "fetch.max.wait.ms", 20);
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            while (consumer.assignment().isEmpty()) {
                consumer.poll(Duration.ofMillis(20));
            }

            assertThatThrownBy(kills(cluster)::verdict)
                    .hasMessageContaining("group [by-hand] reads [orders] beside the instances");
        }
        cluster.group(shop.name).awaitAssigned("orders", Duration.ofMinutes(1));
    }

    @Test
    @Transactional
    void refusesATransactionOfTheTest() {
        assertThatThrownBy(() -> SpringBootPipeline.ofTest(this)).hasMessageContaining("NOT_SUPPORTED");
    }

    @Test
    void refusesWhatTheTestDoesNotHave(Cluster cluster) {
        assertThatThrownBy(() -> SpringBootPipeline.ofTest(Shop.class)).hasMessageContaining("ofTest(this)");
        assertThatThrownBy(kills(cluster, "tidemark.shared=bank")::verdict).hasMessageContaining("has no bean [bank]");
    }

    private ExactlyOnce kills(Cluster cluster, String... properties) {
        return ExactlyOnce.on(cluster)
                .from("orders")
                .inputExample("order-${n}")
                .only(ClientFault.KILL)
                .pipeline(1, SpringBootPipeline.ofTest(this, properties));
    }

    private void pay(Producer<String, String> producer, String order) {
        producer.send(new ProducerRecord<>("orders", order));
        await("the payment")
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(
                                jdbc.queryForList("select price from payment where id = ?", String.class, order))
                        .containsExactly("30 EUR standard"));
    }
}
