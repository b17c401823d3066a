package io.tidemark.internal.explain.livepage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.internal.explain.livepage.story.LeaderWrite;
import io.tidemark.state.NodeState;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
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

        assertThat(get("view")).contains(" 200 ", "Start: broker 1");
        assertThat(press("Kill: broker 1")).contains(" 409 ", "is not available now");
        assertThat(press("Heal nodes and links")).endsWith("done");
        assertThat(cluster.broker(1).state()).isEqualTo(NodeState.RUNNING);
    }

    @Test
    void doesNotReadALargeLog() throws IOException {
        for (int i = 0; i < 17; i++) {
            LeaderWrite.send(cluster.partition("orders", 0), "key", "x".repeat(1_000_000));
        }

        assertThat(get("view")).contains("the log is larger than 16 MiB", "<svg");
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
