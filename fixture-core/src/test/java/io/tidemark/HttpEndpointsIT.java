package io.tidemark;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.internal.observe.metrics.ServedMetric;
import io.tidemark.security.Security;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The routes of the fixture's HTTP servers. */
@Timeout(120)
class HttpEndpointsIT {
    @Test
    void metricsKeepTheirRouteAndNames() throws IOException {
        try (Cluster cluster = Cluster.builder().start()) {
            assertThat(get(cluster.metrics().serve().resolve("/metrics"))).contains("# TYPE up gauge\nup{");
        }
        assertThat(ServedMetric.values())
                .extracting(ServedMetric::metricName)
                .contains(
                        "kafka_cluster_partition_laststableoffsetlag",
                        "kafka_consumergroup_lag",
                        "kafka_controller_kafkacontroller_activebrokercount",
                        "kafka_controller_kafkacontroller_activecontrollercount",
                        "kafka_controller_kafkacontroller_fencedbrokercount",
                        "kafka_controller_kafkacontroller_globalpartitioncount",
                        "kafka_controller_kafkacontroller_globaltopiccount",
                        "kafka_controller_kafkacontroller_offlinepartitionscount",
                        "kafka_controller_kafkacontroller_preferredreplicaimbalancecount",
                        "kafka_log_logflushstats_logflushrateandtimems",
                        "kafka_log_logflushstats_logflushrateandtimems_count",
                        "kafka_network_requestmetrics_localtimems",
                        "kafka_network_requestmetrics_localtimems_count",
                        "kafka_network_requestmetrics_requests_total",
                        "kafka_network_requestmetrics_totaltimems",
                        "kafka_network_requestmetrics_totaltimems_count",
                        "kafka_server_brokertopicmetrics_bytesin_total",
                        "kafka_server_brokertopicmetrics_bytesout_total",
                        "kafka_server_brokertopicmetrics_messagesin_total",
                        "kafka_server_fetchsessioncache_incrementalfetchsessionevictions_total",
                        "kafka_server_fetchsessioncache_numincrementalfetchpartitionscached",
                        "kafka_server_fetchsessioncache_numincrementalfetchsessions",
                        "kafka_server_replicamanager_atminisrpartitioncount",
                        "kafka_server_replicamanager_isrexpands_total",
                        "kafka_server_replicamanager_isrshrinks_total",
                        "kafka_server_replicamanager_leadercount",
                        "kafka_server_replicamanager_partitioncount",
                        "kafka_server_replicamanager_partitionswithlatetransactionscount",
                        "kafka_server_replicamanager_underminisrpartitioncount",
                        "kafka_server_replicamanager_underreplicatedpartitions",
                        "up");
    }

    @Test
    void tokenServerKeepsItsRoutes() throws IOException {
        try (Cluster cluster = Cluster.builder()
                .security(Security.OAUTHBEARER_SIGNED)
                .user("shop")
                .start()) {
            URI server = URI.create(String.valueOf(cluster.clientConfig().get("sasl.oauthbearer.token.endpoint.url")));

            assertThat(post(
                            server.resolve("/token"),
                            "grant_type=client_credentials&client_id=shop&client_secret=shop-secret"))
                    .contains("\"access_token\":", "\"token_type\":\"Bearer\"", "\"expires_in\":");
            assertThat(get(server.resolve("/keys"))).contains("\"keys\":", "\"kid\":");
        }
    }

    @Test
    void livePageKeepsItsRoutes() throws IOException {
        try (Cluster cluster =
                Cluster.builder().topic("orders").service(ClusterPage.spec()).start()) {
            URI page = cluster.services().find(ClusterPage.class).orElseThrow().address();
            Instant before = cluster.clock().now();

            assertThat(get(page)).contains("<html");
            assertThat(get(page.resolve("page.js"))).isNotBlank();
            assertThat(get(page.resolve("page.css"))).isNotBlank();
            assertThat(get(page.resolve("view?partition=orders-0"))).contains("orders-0");
            assertThat(post(page.resolve("press?cluster=" + cluster.clusterId() + "&button=%2B1+hour%3A+clock"), ""))
                    .isEqualTo("done");
            assertThat(cluster.clock().now()).isAfter(before.plus(Duration.ofMinutes(59)));
        }
    }

    private static String get(URI uri) throws IOException {
        return answer((HttpURLConnection) uri.toURL().openConnection());
    }

    private static String post(URI uri, String body) throws IOException {
        HttpURLConnection http = (HttpURLConnection) uri.toURL().openConnection();
        http.setDoOutput(true);
        http.getOutputStream().write(body.getBytes(UTF_8));
        return answer(http);
    }

    private static String answer(HttpURLConnection http) throws IOException {
        try (InputStream in = http.getInputStream()) {
            return new String(in.readAllBytes(), UTF_8);
        } finally {
            http.disconnect();
        }
    }
}
