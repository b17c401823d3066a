package io.tidemark.internal.explain.livepage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.ClusterPage;
import io.tidemark.ClusterService;
import io.tidemark.PartitionHandle;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class WaitingButtonsIT {
    private static final String OPEN = "Open a transaction";

    private final AtomicReference<Runnable> duringReset = new AtomicReference<>(() -> {});

    /** A stalled follower stays in the ISR for longer than the 30 seconds for which the fixture waits for an answer. */
    private final Cluster cluster = Cluster.builder()
            .brokers(3)
            .config("replica.lag.time.max.ms", "35000")
            .config("broker.session.timeout.ms", "9000")
            .topic("orders", topic -> topic.partitions(3))
            .service(same -> new ResetListener(duringReset))
            .service(ClusterPage.spec())
            .start();

    private final URI page = cluster.openPage();
    private final HttpClient http = HttpClient.newHttpClient();

    private record ResetListener(AtomicReference<Runnable> task) implements ClusterService {
        @Override
        public String name() {
            return "reset listener";
        }

        @Override
        public void beforeReset() {
            task.get().run();
        }

        @Override
        public void close() {}
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    @Tag("long")
    void aTransactionThatIsCommittedWhileItsRecordWaitsIsNotOpenedAgain() {
        PartitionHandle partition = stallTheCoordinator();
        long before = endOf(partition);
        CompletableFuture<String> open = startToOpen(partition);

        assertThat(press("Commit", partition).join()).isEqualTo("done");

        assertThat(open.join()).isEqualTo("done");
        assertThat(endOf(partition) - before).as("one record and one marker").isEqualTo(2);
        assertThat(cluster.transaction("live-page").snapshot().state()).isNotEqualTo("Ongoing");
    }

    @Test
    @Tag("slow")
    void aResetCancelsAButtonThatWaitsAndRefusesOthers() {
        PartitionHandle partition = stallTheCoordinator();
        CompletableFuture<String> open = startToOpen(partition);
        CompletableFuture<String> write = new CompletableFuture<>();
        duringReset.set(() -> write.complete(press("Write a record", partition).join()));

        cluster.reset();

        assertThat(open.join()).contains("cancelled by a reset");
        assertThat(write.join()).contains("is being reset");
        assertThat(cluster.transactionalIds()).isEmpty();
        assertThat(endOf(partition)).isZero();
        assertThat(press(OPEN, partition).join()).isEqualTo("done");
    }

    /** Returns a partition that the stalled broker follows. */
    private PartitionHandle stallTheCoordinator() {
        cluster.transactions()
                .open("live-page", cluster.partition("orders", 0), "first")
                .abort();
        int coordinator = cluster.transaction("live-page").snapshot().coordinator();
        PartitionHandle followed = cluster.topic("orders").partitions().stream()
                .filter(partition -> partition.leader() != coordinator)
                .findFirst()
                .orElseThrow();
        cluster.requests().replicationOf(coordinator).topic("orders").stall();
        return followed;
    }

    private CompletableFuture<String> startToOpen(PartitionHandle partition) {
        long before = endOf(partition);
        CompletableFuture<String> open = press(OPEN, partition);
        await("the leader has the record").atMost(Duration.ofSeconds(20)).until(() -> endOf(partition) > before);
        assertThat(open).isNotDone();
        return open;
    }

    private static long endOf(PartitionHandle partition) {
        return partition.snapshot().logEndOffset(partition.leader()).orElseThrow();
    }

    private CompletableFuture<String> press(String button, PartitionHandle partition) {
        URI uri = page.resolve("press?cluster=" + cluster.clusterId() + "&partition=orders-" + partition.partition()
                + "&button=" + URLEncoder.encode(button, StandardCharsets.UTF_8));
        return http.sendAsync(
                        HttpRequest.newBuilder(uri)
                                .POST(HttpRequest.BodyPublishers.noBody())
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .thenApply(HttpResponse::body);
    }
}
