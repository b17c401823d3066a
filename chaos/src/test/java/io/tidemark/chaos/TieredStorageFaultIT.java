package io.tidemark.chaos;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.ServiceFault;
import io.tidemark.TieredStorage;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.requests.RequestFault;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.junit.jupiter.api.Test;

/** The faults of the remote store and of its metadata. */
class TieredStorageFaultIT extends TieredOrders {
    /** KAFKA-19981, KAFKA-19425. */
    @Test
    void localSegmentsStayWhileCopiesFail() throws Exception {
        start(1, "local.retention.ms", "1000");
        try (Chaos chaos = Chaos.on(cluster)) {
            ServiceFault fault = chaos.service(TieredStorage.class).failCopies();
            write(3);
            cluster.clock().advance(Duration.ofMinutes(1));
            until("three copies have failed", () -> fault.triggerCount() >= 3);

            tiers.evictLocal();

            assertThat(tiers).hasOnlyLocal(0);
            assertThat(tiers.snapshot().leader().unfinishedCopies()).isGreaterThanOrEqualTo(3);
            assertThat(tiers.snapshot().toString()).contains("the store is not available");
            assertAllAreRead();
            fault.heal();
            assertThat(tiers).eventually().hasOnlyRemote(2);
            until(
                    "the partial copies are deleted",
                    () -> tiers.snapshot().leader().unfinishedCopies() == 0);
            assertAllAreRead();
        }
    }

    /** KAFKA-19599, KAFKA-19426. */
    @Test
    void oldRecordsAreNotAvailableUntilTheRemoteMetadataIsRead() throws Exception {
        start(1);
        tiers.awaitTiered(write(3));
        write(1);
        cluster.broker(1).stop();
        RequestFault held =
                cluster.requests().on(ApiKey.LIST_OFFSETS).fromNodes(1).hold();
        cluster.broker(1).restart();
        assertThat(orders).eventually().hasHighWatermark(4);

        assertThat(fetch(0)).isEqualTo(ErrorCode.REPLICA_NOT_AVAILABLE);
        assertThat(fetch(3)).isEqualTo(ErrorCode.NONE);
        held.heal();
        assertAllAreRead();
    }

    @Test
    void consumersWaitForAFailingOrSlowStoreAndLocalRecordsDoNot() throws Exception {
        start(1);
        tiers.awaitTiered(write(3));
        write(1);
        try (Chaos chaos = Chaos.on(cluster)) {
            TieredStorage.Faults store = chaos.service(TieredStorage.class);
            List<Supplier<ServiceFault>> faults = List.of(
                    () -> store.fail(),
                    () -> store.failReads(),
                    () -> store.slow(Duration.ofHours(1)),
                    () -> store.loseCopy(orders, 0));
            for (Supplier<ServiceFault> inject : faults) {
                ServiceFault fault = inject.get();
                assertThat(orders.committedRecords()).hasSize(4);
                assertThat(read(consumerAt(3), 1)).isEqualTo(written.subList(3, 4));
                assertThat(fault.triggerCount()).isZero();
                Consumer<String, String> consumer = consumerAt(0);

                assertThat(readUntil(consumer, read -> fault.triggerCount() > 0))
                        .isEmpty();

                chaos.heal();
                assertThat(read(consumer, 4)).isEqualTo(written);
            }
        }
    }

    @Test
    void consumerDoesNotSkipALostCopy() throws Exception {
        start(1);
        for (int i = 0; i < 3; i++) {
            tiers.awaitTiered(write(2));
        }
        try (Chaos chaos = Chaos.on(cluster)) {
            ServiceFault lost = chaos.service(TieredStorage.class).loseCopy(orders, 3);
            Consumer<String, String> consumer = consumerAt(0);

            assertThat(readUntil(consumer, read -> lost.triggerCount() >= 3)).isEqualTo(written.subList(0, 2));
            assertThat(fetch(3)).isEqualTo(ErrorCode.UNKNOWN_SERVER_ERROR);
            assertThat(read(consumerAt(4), 2)).isEqualTo(written.subList(4, 6));

            lost.heal();
            assertThat(read(consumer, 4)).isEqualTo(written.subList(2, 6));
        }
    }

    private ErrorCode fetch(long offset) {
        FetchRequest.FetchPartition partition =
                new FetchRequest.FetchPartition().setFetchOffset(offset).setPartitionMaxBytes(1000);
        FetchRequest request = new FetchRequest()
                .setMaxWaitMs(20_000)
                .setMinBytes(1)
                .setTopics(
                        List.of(new FetchRequest.FetchTopic().setTopic("orders").setPartitions(List.of(partition))));
        return cluster.broker(1).send(request, 12).error();
    }
}
