package io.tidemark.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.requests.AffectedRequest;
import io.tidemark.requests.RequestFault;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ForgottenConnectionIT {
    private static final Duration SOON = Duration.ofSeconds(30);

    private final Cluster cluster = Cluster.builder().brokers(1).topic("orders").start();
    private final Chaos chaos = Chaos.on(cluster);

    @AfterEach
    void close() {
        try (cluster) {
            chaos.close();
        }
    }

    private RawClient connected(String clientId) {
        RawClient client = new RawClient(cluster.bootstrapServers(), clientId);
        assertThat(client.isAnswered()).isTrue();
        return client;
    }

    @Test
    void anOpenConnectionIsSilentUntilTheHealResetsItAndANewOneOfTheSameClientWorks() {
        try (RawClient old = connected("shop")) {
            RequestFault fault = chaos.forgetConnections();
            old.send();
            fault.awaitTriggered(SOON);

            try (RawClient fresh = connected("shop")) {
                assertThat(old.isSilent()).isTrue();
                chaos.heal();
                assertThat(old.receives()).isFalse();
                assertThat(fresh.isAnswered()).isTrue();
            }
            assertThat(fault.triggerCount()).isOne();
        }
    }

    @Test
    void aConnectionToTheNextRunOfTheBrokerIsNew() {
        connected("shop").close();
        RequestFault fault = chaos.forgetConnections().maybe();
        chaos.kill(1).restart(1);

        connected("shop").close();
        assertThat(fault.triggerCount()).isZero();
    }

    @Test
    void idleTimeBeforeTheFaultCountsAndANewConnectionHasNone() {
        try (RawClient idle = connected("idle")) {
            idle.idle(Duration.ofSeconds(2));
            RequestFault fault = chaos.forgetIdleConnections(Duration.ofSeconds(2));
            connected("new").close();
            idle.send();

            assertThat(fault.awaitTriggered(SOON).affectedRequests())
                    .extracting(AffectedRequest::clientId)
                    .containsExactly("idle");
            assertThat(idle.isSilent()).isTrue();
        }
    }

    @Test
    void aResponseAfterTheIdleTimeIsLost() {
        RequestFault fault = chaos.forgetIdleConnections(Duration.ofMillis(500));
        try (RawClient waiting = new RawClient(cluster.bootstrapServers(), "waiting")) {
            FetchRequest.FetchTopic orders = new FetchRequest.FetchTopic()
                    .setTopic("orders")
                    .setPartitions(List.of(new FetchRequest.FetchPartition().setPartitionMaxBytes(1_000)));
            waiting.send(
                    ApiKey.FETCH,
                    12,
                    new FetchRequest().setMaxWaitMs(700).setMinBytes(1).setTopics(List.of(orders)));

            fault.awaitTriggered(SOON);
            assertThat(waiting.isSilent()).isTrue();
        }
    }

    @Test
    void anAdvancedClockMakesNoConnectionIdleSoTheTestFails() {
        try (RawClient client = connected("shop")) {
            chaos.forgetIdleConnections(Duration.ofMinutes(5));
            cluster.clock().advance(Duration.ofMinutes(6));
            assertThat(client.isAnswered()).isTrue();
        }

        assertThatThrownBy(chaos::close).hasMessageContainingAll("never triggered", "forget connections idle for PT5M");
    }

    @Test
    void anIdleTimeOfZeroIsRefused() {
        assertThatThrownBy(() -> chaos.forgetIdleConnections(Duration.ZERO))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("forgetConnections()");
        assertThat(chaos.declared()).isEmpty();
    }
}
