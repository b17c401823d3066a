package io.tidemark.spring.internal;

import static io.tidemark.spring.internal.WiredContext.GATEWAY;
import static io.tidemark.spring.internal.WiredContext.bootType;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.context.annotation.PropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.config.KafkaStreamsConfiguration;
import org.springframework.kafka.config.StreamsBuilderFactoryBean;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.kafka.core.KafkaTemplate;

class WiringTest {
    private static final String SERVERS = "bootstrap.servers";
    private static final String OTHER = "127.0.0.1:20";
    private static final Map<String, Object> ELSEWHERE = Map.of(SERVERS, OTHER);

    private final WiredContext context = new WiredContext();

    @AfterEach
    void close() {
        context.close();
    }

    @Test
    void reroutesALocalHttpServiceButNoLink() throws IOException {
        try (ServerSocket service = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
                WiredContext finding = new WiredContext();
                WiredContext released = new WiredContext()) {
            int port = service.getLocalPort();
            String url = "http://127.0.0.1:" + port;
            Map<String, String> others = Map.of(
                    "link",
                    "http://localhost:0/orders",
                    "remote.url",
                    "http://bank.invalid:" + port,
                    "schema.registry.url",
                    url,
                    "jwt.issuer-uri",
                    url);
            finding.databases = new SharedDatabases(null);
            for (WiredContext one : List.of(finding, released)) {
                one.file.putAll(others);
                one.file.putAll(Map.of("bank.base-url", "http://127.0.0.1:${stub.port}/v1", "stub.port", port));
                one.wire();
                others.forEach((key, value) -> assertThat(one.property(key)).isEqualTo(value));
            }

            assertThat(finding.property("bank.base-url")).isEqualTo("http://127.0.0.1:" + (port + 1) + "/v1");
            assertThat(finding.routes).containsExactly("bank " + port);
            assertThat(released.property("bank.base-url")).isEqualTo(url + "/v1");
        }
    }

    @Import(CopiesAnAddress.class)
    static class WithRegistrar {}

    record CopiesAnAddress(Environment environment) implements ImportBeanDefinitionRegistrar {
        @Override
        public void registerBeanDefinitions(AnnotationMetadata importing, BeanDefinitionRegistry registry) {
            String url = environment.resolvePlaceholders("${pager.url}");
            registry.registerBeanDefinition("pager", new RootBeanDefinition(String.class, () -> url));
        }
    }

    @Test
    void reroutesAnAddressThatIsReadWhileBeansAreDefinedOnce() {
        context.file.putAll(Map.of("pager.url", "http://127.0.0.1:30", "tidemark.route.pager", "pager.url"));
        context.register(WithRegistrar.class);
        context.wire();

        assertThat(context.getBean("pager")).isEqualTo("http://127.0.0.1:31").isEqualTo(context.property("pager.url"));
        assertThat(context.routes).containsExactly("pager 30");
    }

    @Test
    void reroutesOwnKafkaBeansWithTheLoginOfTheCluster() {
        context.login.putAll(Map.of("security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN"));
        var consumers = new DefaultKafkaConsumerFactory<>(ELSEWHERE);
        context.add("listeners", new ConcurrentKafkaListenerContainerFactory<>())
                .setConsumerFactory(consumers);
        var producers = new DefaultKafkaProducerFactory<>(Map.of());
        producers.setBootstrapServersSupplier(() -> OTHER);
        context.add("template", new KafkaTemplate<>(producers));
        KafkaAdmin admin = context.add("admin", new KafkaAdmin(ELSEWHERE));
        var streams = new StreamsBuilderFactoryBean(
                new KafkaStreamsConfiguration(Map.of(SERVERS, OTHER, "application.id", "a")));
        streams.setAutoStartup(false);
        context.registerBean(StreamsBuilderFactoryBean.class, () -> streams);

        context.wire();

        assertThat(List.<Map<?, ?>>of(
                        consumers.getConfigurationProperties(),
                        producers.getConfigurationProperties(),
                        admin.getConfigurationProperties(),
                        streams.getStreamsConfiguration()))
                .extracting(config -> config.get(SERVERS) + " " + config.get("sasl.mechanism"))
                .containsOnly(GATEWAY + " PLAIN");
    }

    @EnableKafka
    static class TwoListeners {
        @KafkaListener(
                id = "second",
                topics = "orders",
                properties = "bootstrap.servers=" + OTHER,
                autoStartup = "false")
        @KafkaListener(
                id = "usual",
                topics = "orders",
                properties = "bootstrap.servers=127.0.0.1:30",
                autoStartup = "false")
        void book(String order) {}
    }

    @Test
    void reroutesTheAddressOfAListenerBesideASecondCluster() {
        context.fromTest.put("tidemark.direct", OTHER);
        context.add("kafkaListenerContainerFactory", new ConcurrentKafkaListenerContainerFactory<>())
                .setConsumerFactory(new DefaultKafkaConsumerFactory<>(Map.of(SERVERS, GATEWAY)));
        context.register(TwoListeners.class);
        context.wire();

        assertThat(List.of("second", "usual"))
                .map(id -> context.getBean(KafkaListenerEndpointRegistry.class)
                        .getListenerContainer(id)
                        .getContainerProperties()
                        .getKafkaConsumerProperties()
                        .get(SERVERS))
                .containsExactly(OTHER, GATEWAY);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void keepsASecondClusterWhosePortTheTestPassesIfItListens(boolean listens) throws IOException {
        ServerSocket second = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
        try (second) {
            String address = "127.0.0.1:" + second.getLocalPort();
            context.file.put("audit.bootstrap-servers", "127.0.0.1:${audit.port}");
            context.fromTest.put("audit.port", "" + second.getLocalPort());
            if (!listens) {
                second.close();
            }

            context.wire();

            assertThat(context.property("audit.bootstrap-servers")).isEqualTo(listens ? address : GATEWAY);
        }
    }

    @Test
    void refusesAFactoryThatKeepsAnotherCluster() {
        context.add("stubborn", new DefaultKafkaConsumerFactory<>(ELSEWHERE) {
            @Override
            public Map<String, Object> getConfigurationProperties() {
                return ELSEWHERE;
            }
        });

        assertThatThrownBy(context::wire).hasMessageContaining("stubborn would connect to Kafka at " + OTHER);
    }

    @ParameterizedTest
    @CsvSource({
        "audit.servers,orders,false,true",
        "audit.servers,'',true,true",
        "audit.servers,orders,true,true",
        "spring.cloud.stream.kafka.binder.brokers,orders,true,false",
        "tidemark.direct,orders,true,true"
    })
    void keepsASecondClusterThatTheTestNames(String key, String input, boolean consumes, boolean stays) {
        context.fromTest.put(key, OTHER);
        context.input = input;
        var producers = context.add("producers", new DefaultKafkaProducerFactory<>(ELSEWHERE));
        var consumers = context.add("consumers", new DefaultKafkaConsumerFactory<>(consumes ? ELSEWHERE : Map.of()));

        context.wire();

        assertThat(producers.getConfigurationProperties()).containsEntry(SERVERS, stays ? OTHER : GATEWAY);
        assertThat(consumers.getConfigurationProperties()).containsEntry(SERVERS, stays && consumes ? OTHER : GATEWAY);
    }

    @ParameterizedTest
    @CsvSource({
        "spring.cloud.stream.kafka.binder.brokers,a,true",
        "spring.cloud.stream.binders.b.environment.spring.cloud.stream.kafka.streams.binder.brokers[1],a,true",
        "shop.bootstrapServers,'a:20, b:20',true",
        "shop.kafka.brokers,${UNSET_BROKERS:a:20},true",
        "shop.kafka.brokers,3,false",
        "shop.kafka.url,http://a:20,false",
        "spring.kafka.streams.properties.application.server,a:20,false",
        "spring.flyway.url,jdbc:postgresql://a/shop,false",
        "spring.datasource.url,jdbc:h2:mem:shop,false"
    })
    void recognizesPropertiesWithTheAddressOfKafka(String key, String value, boolean isKafka) {
        context.file.put(key, value);
        context.wire();

        assertThat(context.property(key)).isEqualTo(isKafka ? GATEWAY : value);
    }

    @Test
    void reroutesEnvironmentVariables() {
        context.getEnvironment()
                .getPropertySources()
                .replace(
                        "systemEnvironment",
                        new SystemEnvironmentPropertySource(
                                "systemEnvironment", Map.of("SHOP_BOOTSTRAPSERVERS", OTHER)));
        context.wire();

        assertThat(context.property("shop.bootstrap-servers")).isEqualTo(GATEWAY);
    }

    @PropertySource("classpath:own-file.properties")
    static class OwnFile {
        @Bean
        DriverManagerDataSource dataSource(@Value("${spring.datasource.url}") String url) {
            return new DriverManagerDataSource(url);
        }
    }

    @Test
    void reroutesEachDataSourceOnceUnderItsOwnName() {
        context.file.put("ledger.port", 20);
        context.register(OwnFile.class);
        HikariDataSource pool = context.add("stock", new HikariDataSource());
        pool.setJdbcUrl(url(30));
        var inner = new DriverManagerDataSource(url(40));
        context.add("archive", new DelegatingDataSource(inner));

        context.wire();

        assertThat(List.of(context.getBean(DriverManagerDataSource.class).getUrl(), pool.getJdbcUrl(), inner.getUrl()))
                .containsExactly(url(21), url(31), url(41));
        assertThat(context.routes).containsOnly("database 20", "stock 30", "archive 40");
    }

    record Shard(String url, String user) {}

    @Test
    void keepsListsAndThePrecedenceOfProperties() {
        context.file.putAll(Map.of("shards[0].url", url(20), "shards[0].user", "me", "stock.jdbcUrl", url(30)));
        context.fromTest.put("stock.jdbc-url", url(40));
        context.wire();

        assertThat(Binder.get(context.getEnvironment())
                        .bind("shards", Bindable.listOf(Shard.class))
                        .get())
                .containsExactly(new Shard(url(21), "me"));
        assertThat(context.property("stock.jdbc-url")).isEqualTo(url(41));
        assertThat(context.routes).containsOnly("shards[0] 20", "stock 40");
    }

    @Test
    void reroutesJdbcConnectionDetails() {
        context.addDetails(bootType("jdbc", "JdbcConnectionDetails"), "getJdbcUrl", url(20));
        context.register(bootType("jdbc", "DataSourceAutoConfiguration"));
        context.wire();

        assertThat(context.getBean(HikariDataSource.class).getJdbcUrl()).isEqualTo(url(21));
        assertThat(context.routes).containsOnly("database 20");
    }

    @Test
    void reroutesKafkaConnectionDetails() {
        context.addDetails(bootType("kafka", "KafkaConnectionDetails"), "getBootstrapServers", List.of(OTHER));
        context.wire();

        assertThat(ByName.read(ByName.read(context.getBean("details"), "getConsumer"), "getBootstrapServers"))
                .isEqualTo(List.of(GATEWAY));
    }

    record Node(String host, int port, String user) {}

    interface RabbitConnectionDetails extends ConnectionDetails {
        default List<Node> getAddresses() {
            return List.of(new Node("a", 20, "me"));
        }

        default URI getUri() {
            return URI.create("amqp://a/shop");
        }
    }

    static class OwnDetails implements RabbitConnectionDetails {}

    @Test
    void reroutesOtherConnectionDetailsAndKeepsTheirClass() {
        context.register(OwnDetails.class);
        context.wire();

        assertThat(context.getBean(OwnDetails.class).getAddresses()).containsExactly(new Node("a", 21, "me"));
        assertThat(context.getBean(OwnDetails.class).getUri()).hasToString("amqp://a:5673/shop");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "http://me:x@a/pay/{id}?to=b:1|http://me:x@a:81/pay/{id}?to=b:1",
                "a:20, [::1]:30|a:21,[::1]:31",
                "https://a,http://b:20/|https://a:444,http://b:21/"
            })
    void routesAPropertyOnRequest(String address, String expected) {
        context.file.putAll(Map.of("payments.baseUrl", address, "mail.host", "a", "mail.port", 25));
        context.fromTest.putAll(
                Map.of("tidemark.route.pay", "payments.base-url", "tidemark.route.mail", "mail.host, mail.port"));
        context.wire();

        assertThat(context.property("payments.baseUrl")).isEqualTo(expected);
        assertThat(context.property("mail.port")).isEqualTo("26");
        assertThat(context.routes).contains("mail 25");
    }

    @ParameterizedTest
    @CsvSource({
        "tidemark.route.pay,typo,tidemark.route.pay must name",
        "tidemark.route.pay,http://me:secret@a,tidemark.route.pay must name",
        "tidemark.route.pay,payments.url,no host and port in the address of pay",
        "tidemark.direct,http://me:secret@a,tidemark.direct must list"
    })
    void refusesARouteWithoutAnAddress(String key, String value, String message) {
        context.fromTest.putAll(Map.of(key, value, "payments.url", "lb://me:secret@payments"));

        assertThatThrownBy(context::wire).hasMessageContaining(message).hasMessageNotContaining("secret");
    }

    private static String url(int port) {
        return "jdbc:h2:tcp://127.0.0.1:" + port + "/mem:ledger";
    }
}
