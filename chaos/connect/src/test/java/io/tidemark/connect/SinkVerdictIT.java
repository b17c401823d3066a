package io.tidemark.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.requests.ClientFault;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("long")
@Timeout(600)
@KafkaCluster(topics = @Topic(name = "orders", partitions = 2))
public class SinkVerdictIT {
    private final HttpServer shop = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);

    SinkVerdictIT() throws IOException {
        shop.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        shop.start();
    }

    @AfterEach
    void stopTheShop() {
        shop.stop(0);
    }

    @Test
    void acquitsTwoWorkersThatPut(Cluster cluster) throws Exception {
        assertThat(kills(cluster, 2, "PUT").verify().report()).contains("those of a process are not seen");
    }

    @Test
    void seesARepeatedPost(Cluster cluster) {
        assertThatThrownBy(kills(cluster, 1, "POST").seed(2)::verify)
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("left 2 requests", "POST /orders");
    }

    private ExactlyOnce kills(Cluster cluster, int workers, String method) {
        Map<String, String> config = Map.of(
                "connector.class",
                HttpSink.class.getName(),
                "topics",
                "orders",
                "tasks.max",
                "" + workers,
                "method",
                method,
                "consumer.override.heartbeat.interval.ms",
                "200",
                "shop.url",
                "http://127.0.0.1:" + shop.getAddress().getPort() + "/orders/");
        return ExactlyOnce.on(cluster)
                .from("orders")
                .inputExample("order-${n}")
                .only(ClientFault.KILL)
                .pipeline(
                        workers,
                        Connect.distributed(1).plugins(HttpSink.class).pipeline(cluster, "sink-" + method, config));
    }

    public static final class HttpSink extends SinkConnector {
        private Map<String, String> config = Map.of();

        @Override
        public String version() {
            return "1";
        }

        @Override
        public ConfigDef config() {
            return new ConfigDef();
        }

        @Override
        public void start(Map<String, String> config) {
            this.config = config;
        }

        @Override
        public Class<? extends Task> taskClass() {
            return Calling.class;
        }

        @Override
        public List<Map<String, String>> taskConfigs(int most) {
            return Collections.nCopies(most, config);
        }

        @Override
        public void stop() {}
    }

    public static final class Calling extends SinkTask {
        private Map<String, String> config = Map.of();

        @Override
        public String version() {
            return "1";
        }

        @Override
        public void start(Map<String, String> config) {
            this.config = config;
        }

        @Override
        public void stop() {}

        @Override
        public void put(Collection<SinkRecord> orders) {
            for (SinkRecord order : orders) {
                try {
                    HttpURLConnection call = (HttpURLConnection) URI.create(config.get("shop.url") + order.value())
                            .toURL()
                            .openConnection();
                    call.setRequestMethod(config.get("method"));
                    call.getInputStream().close();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }
}
