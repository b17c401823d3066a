package io.tidemark.chaos.internal.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.chaos.Chaos;
import java.time.Duration;
import java.util.HashMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;

class SessionCleanupIT {
    @Test
    void aSlowCoordinatorGetsTheTimeToAnswer() throws Exception {
        try (Cluster cluster = Cluster.builder().brokers(1).start();
                Admin admin = Admin.create(new HashMap<String, Object>(cluster.adminConfig()));
                Gateways gateways = new Gateways(cluster)) {
            admin.listConsumerGroupOffsets("billing").all().get();
            Chaos.on(cluster).slow(admin.describeCluster().controller().get().id(), Duration.ofMillis(300));

            CompletableFuture<Void> answered = gateways.call(() -> {
                SessionCleanup cleanup = gateways.newCleanup();
                cleanup.leave(new SessionCleanup.Member("billing", "killed", ApiKey.LEAVE_GROUP));
                return cleanup.answered();
            });

            assertThat(answered).succeedsWithin(Duration.ofSeconds(10));
        }
    }
}
