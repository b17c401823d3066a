package io.tidemark.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import com.sun.net.httpserver.HttpServer;
import io.tidemark.Cluster;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Replay;
import io.tidemark.junit5.Topic;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.core.env.Environment;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** In its own test, a Spring application has the real address of each service. Only those that stay unrouted forbid a replay. */
@Isolated
@Tag("slow")
@Timeout(180)
class ReplayPastProxyIT {
    private static final String LAST_START = "it does not start a third time";
    private static final Map<String, HttpServer> SERVERS = new ConcurrentHashMap<>();
    private static final List<String> REQUESTS = new CopyOnWriteArrayList<>();
    private static final AtomicInteger STARTS = new AtomicInteger();

    @BeforeEach
    void startServers() throws IOException {
        REQUESTS.clear();
        STARTS.set(0);
        for (String name : List.of("payments", "issuer", "traces", "cache", "bank")) {
            HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
            server.createContext("/", call -> {
                try (call) {
                    REQUESTS.add(name);
                    call.sendResponseHeaders(200, -1);
                }
            });
            server.start();
            SERVERS.put(name, server);
        }
    }

    @AfterEach
    void stopServers() {
        SERVERS.values().forEach(server -> server.stop(0));
    }

    private static String addressOf(String server) {
        return "127.0.0.1:" + SERVERS.get(server).getAddress().getPort();
    }

    @EnableAutoConfiguration
    static class Application {
        private final Environment settings;

        Application(Environment settings) {
            this.settings = settings;
            if (STARTS.incrementAndGet() == 3) {
                throw new IllegalStateException(LAST_START);
            }
        }

        @KafkaListener(topics = "orders", groupId = "shop")
        void pay(String order) throws IOException {
            for (String key : List.of("payments.url", "shop.issuer-uri", "management.traces.endpoint", "cache.url")) {
                call(settings.getRequiredProperty(key));
            }
            if (order.equals("by transfer")) {
                call("http://" + addressOf("bank"));
            }
        }

        private static void call(String url) throws IOException {
            URLConnection post = URI.create(url).toURL().openConnection();
            post.setDoOutput(true);
            post.getOutputStream().write('1');
            post.getInputStream().close();
        }
    }

    @SpringBootTest(classes = Application.class, properties = "spring.kafka.consumer.auto-offset-reset=earliest")
    @KafkaCluster(brokers = 1, topics = @Topic(name = "orders", partitions = 1))
    @DirtiesContext
    @Replay
    static class ByCard {
        @Autowired
        KafkaTemplate<String, String> kafka;

        @DynamicPropertySource
        static void addresses(DynamicPropertyRegistry properties) {
            properties.add("payments.url", () -> "http://" + addressOf("payments"));
            properties.add("shop.issuer-uri", () -> "http://" + addressOf("issuer"));
            properties.add("management.traces.endpoint", () -> "http://" + addressOf("traces"));
            properties.add("cache.url", () -> "http://" + addressOf("cache"));
            properties.add("tidemark.direct", () -> addressOf("cache"));
        }

        String order() {
            return "by card";
        }

        @Test
        void pays(Cluster cluster) throws Exception {
            kafka.send("orders", order()).get();
            cluster.group("shop").awaitCommitted("orders", 0, 1, Duration.ofSeconds(60));
        }
    }

    static class ByTransfer extends ByCard {
        @Override
        String order() {
            return "by transfer";
        }
    }

    @Test
    void routedExemptAndNamedServersAreNoObstacle() {
        assertThat(failureOf(ByCard.class))
                .hasMessageContaining(LAST_START)
                .hasMessageNotContaining("without the proxy");
        assertThat(REQUESTS).filteredOn("issuer"::equals).hasSize(2);
    }

    @Test
    void addressInTheCodeIsRefusedBeforeAnyInput() {
        assertThat(failureOf(ByTransfer.class)).hasMessageContainingAll("nothing could undo", "tidemark.route");
        assertThat(REQUESTS).containsOnlyOnce("bank");
    }

    private static Throwable failureOf(Class<?> test) {
        return EngineTestKit.engine("junit-jupiter")
                .configurationParameter("tidemark.replay.patience.seconds", "6")
                .selectors(selectClass(test))
                .execute()
                .testEvents()
                .failed()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class))
                .flatMap(result -> result.getThrowable().stream())
                .findFirst()
                .orElseThrow();
    }
}
