package io.tidemark.internal.explain.livepage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.PartitionHandle;
import io.tidemark.internal.explain.livepage.story.LeaderWrite;
import io.tidemark.state.NodeState;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LivePageIT {
    private static final String MARKUP = "\"><img src=x>";

    private final Cluster cluster =
            Cluster.builder().topic("orders", topic -> {}).start();
    private final URI page = cluster.openPage();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void refusesRequestsWithoutTheTokenOrForAnotherHost() throws IOException {
        assertThat(page.toString()).matches("http://127\\.0\\.0\\.1:\\d+/[0-9a-f]{32}/");
        assertThat(get("")).contains(" 200 ", "default-src 'none'");
        for (String root :
                List.of("/", "/" + "0".repeat(32) + "/", page.getPath().substring(0, 32) + "/")) {
            assertThat(send("GET " + root + "view", "localhost"))
                    .contains(" 403 ")
                    .doesNotContain(page.getPath());
            assertThat(send("POST " + root + pathOf("Kill: broker 1"), "localhost"))
                    .contains(" 403 ");
        }
        assertThat(send("GET " + page.getPath(), "localhost.example.com")).contains(" 403 ");
        assertThat(get(pathOf("Kill: broker 1"))).contains(" 404 ");
        assertThat(cluster.broker(1).state()).isEqualTo(NodeState.RUNNING);
        assertThat(cluster.describe()).doesNotContain(page.getPath());
    }

    @Test
    void escapesWhatClientsHaveWritten() throws Exception {
        cluster.clients()
                .producer(String.class, String.class)
                .send(new ProducerRecord<>("orders", "k" + MARKUP, "v" + MARKUP))
                .get();
        cluster.transactions().open("t" + MARKUP, cluster.partition("orders", 0), "open");
        cluster.clients()
                .consumer(String.class, String.class, Map.of("group.id", "g" + MARKUP))
                .commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(1)));

        String escaped = "&quot;&gt;&lt;img src=x&gt;";
        assertThat(get("view"))
                .contains("k" + escaped, "v" + escaped, "t" + escaped, "g" + escaped)
                .doesNotContain("<img");
    }

    @Test
    void stillHasItsButtonsWhenAllNodesAreDown() throws IOException {
        press("Kill: controller 1001");
        press("Kill: broker 1");

        assertThat(get("view"))
                .contains(" 200 ", "Start: broker 1", "no node answers")
                .doesNotContain("None.");
        assertThat(press("Kill: broker 1")).contains(" 409 ", "is not available now");
        assertThat(press("Heal nodes and links")).endsWith("done");
        assertThat(cluster.broker(1).state()).isEqualTo(NodeState.RUNNING);
    }

    @Test
    void limitsTheRecordsThatItReadsByTheirSizeWithoutCompression() throws Exception {
        Producer<String, String> gzip =
                cluster.clients().producer(String.class, String.class, Map.of("compression.type", "gzip"));
        for (int i = 0; i < 17; i++) {
            gzip.send(new ProducerRecord<>("orders", "x".repeat(1_000_000))).get();
        }

        assertThat(get("view")).contains("take more than 16 MiB of memory without compression", "<svg");

        for (int i = 0; i < 20; i++) {
            LeaderWrite.send(cluster.partition("orders", 0), "key", "small " + i);
        }

        assertThat(get("view")).contains("small 0", "small 19").doesNotContain("Cannot be read", "xxx");
    }

    @Test
    void findsTheNewestRecordsBetweenMarkers() throws IOException {
        for (int i = 10; i < 35; i++) {
            cluster.transactions()
                    .open("billing", cluster.partition("orders", 0), "bill " + i)
                    .commit();
        }

        assertThat(get("view")).contains("bill 15", "bill 34").doesNotContain("bill 14");
    }

    @Test
    void countsALagInRecordsUnlessThatTakesLong() throws IOException {
        PartitionHandle orders = cluster.partition("orders", 0);
        cluster.transactions().open("billing", orders, "aborted").abort();
        cluster.transactions().open("billing", orders, "committed").commit();
        cluster.clients()
                .consumer(String.class, String.class, Map.of("group.id", "readers"))
                .commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0)));
        assertThat(cluster.group("readers").lag()).containsEntry("orders-0", 1L);

        assertThat(get("view")).contains("orders-0</td><td>0</td><td>1</td></tr>");

        LeaderWrite.send(orders, "key", "x".repeat(600_000));
        LeaderWrite.send(orders, "key", "x".repeat(600_000));
        assertThat(orders.highWatermark()).isEqualTo(6);

        assertThat(get("view")).contains("<td>at most 6</td>");
    }

    @Test
    void showsTheLagOfAShareGroup() throws IOException {
        LeaderWrite.send(cluster.partition("orders", 0), "key", "job");
        try (ShareConsumer<String, String> worker =
                cluster.clients().shareConsumer(String.class, String.class, Map.of("group.id", "workers"))) {
            worker.subscribe(List.of("orders"));
            await("the worker has the job")
                    .pollInSameThread()
                    .until(() -> !worker.poll(Duration.ofMillis(100)).isEmpty());

            assertThat(get("view")).contains("<th>start offset</th>", "orders-0</td><td>0</td><td>1</td></tr>");
        }
    }

    @Test
    void marksASecretInAnEventAndInARecord() throws IOException {
        ClusterInternals.running(cluster).faultLog().add("client", "has sent password=hunter2-xyz to a hidden topic");
        LeaderWrite.send(cluster.partition("orders", 0), "key", "token=hunter3-xyz is hidden");

        String mark = "<mark class=\"secret\">secret hidden</mark>";
        assertThat(get("view"))
                .contains("password=" + mark + " to a hidden topic", "token=" + mark + " is hidden")
                .doesNotContain("hunter");
    }

    @Test
    void keepsTheChosenPartitionWhileThereIsNoTopic() throws Exception {
        cluster.clients().admin().deleteTopics(List.of("orders")).all().get();
        await("the topic is gone").until(() -> !get("view").contains("orders-0</option>"));

        assertThat(get("view?partition=orders-0")).contains("data-partition=\"orders-0\"", "Create a topic");
    }

    @Test
    void theChartTellsLongLabelsApart() throws IOException {
        for (String name : List.of("first", "second")) {
            cluster.transactions().open("billing-service-" + name, cluster.partition("orders", 0), "bill");
            cluster.requests().group("billing-" + name).hold().maybe();
        }

        assertThat(get("view"))
                .contains("group billing-first.</text>", "group billing-second.</text>")
                .contains("\u2026-first</text>", "\u2026second</text>");
    }

    @Test
    void theViewOfOneClusterCannotActOnAnother() throws IOException {
        assertThat(press("Compaction")).endsWith("done");

        assertThat(press("Kill: broker 1")).contains(" 409 ");
        assertThat(get("view")).doesNotContain("Start: broker 1");
        assertThat(cluster.broker(1).state()).isEqualTo(NodeState.RUNNING);
    }

    @Test
    void endsWithItsCluster() throws IOException {
        assertThat(cluster.openPage()).isEqualTo(page);
        get("view");
        assertThat(hasThreads()).isTrue();

        cluster.close();

        await("the threads of the page have ended").until(() -> !hasThreads());
        assertThatThrownBy(cluster::openPage).isInstanceOf(IllegalStateException.class);
    }

    private boolean hasThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().equals("tidemark-page-" + page.getPort()));
    }

    private String pathOf(String button) {
        return "press?cluster=" + cluster.clusterId() + "&button=" + URLEncoder.encode(button, StandardCharsets.UTF_8);
    }

    private String press(String button) throws IOException {
        return send("POST " + page.getPath() + pathOf(button), "localhost");
    }

    private String get(String path) throws IOException {
        return send("GET " + page.getPath() + path, page.getAuthority());
    }

    /** Uses a socket, because the JDK's clients do not let a caller set the header Host. */
    private String send(String request, String host) throws IOException {
        try (Socket socket = new Socket(page.getHost(), page.getPort())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write((request + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
