package io.tidemark.internal.nodes.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.settings.BackendType;
import io.tidemark.state.ReplicaRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the account with what real clients have done. */
class AccountIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @ParameterizedTest
    @ValueSource(ints = {1, 200, 20_000})
    void hasWhatClientsSentAndGot(int valueBytes) throws Exception {
        check(Cluster.builder(), valueBytes);
    }

    @Test
    @Tag("slow")
    void isTheSameWithNodesInProcesses() throws Exception {
        check(Cluster.builder().backend(BackendType.PROCESSES), 200);
    }

    private static void check(Cluster.Builder builder, int valueBytes) throws Exception {
        try (Cluster cluster = builder.topic("orders").start()) {
            Producer<String, String> shop =
                    cluster.clients().producer(String.class, String.class, Map.of("client.id", "shop"));
            cluster.requests().on("PRODUCE").onNumber(2).answer(ErrorCode.NOT_ENOUGH_REPLICAS);
            shop.send(new ProducerRecord<>("orders", "x".repeat(valueBytes))).get();
            shop.send(new ProducerRecord<>("orders", "second")).get();
            Consumer<String, String> app = cluster.clients()
                    .consumer(String.class, String.class, Map.of("client.id", "app", "group.id", "billing"));
            app.assign(List.of(ORDERS));
            assertThat(app.poll(Duration.ofSeconds(30))).hasSize(2);
            cluster.requests().answerOneRecord();
            app.seek(ORDERS, 1);
            assertThat(app.poll(Duration.ofSeconds(30))).hasSize(1);
            app.commitSync();

            Account account = ClusterAccount.of(cluster);

            assertThat(account.writes())
                    .extracting(Write::clientId, write -> write.partition().toString(), Write::error, Write::baseOffset)
                    .containsExactly(
                            tuple("shop", "orders-0", ErrorCode.NONE, 0L),
                            tuple("shop", "orders-0", ErrorCode.NOT_ENOUGH_REPLICAS, -1L),
                            tuple("shop", "orders-0", ErrorCode.NONE, 1L));
            assertThat(account.writes().get(1).records())
                    .extracting(ReplicaRecord::valueText)
                    .containsExactly("second");
            assertThat(account.deliveries())
                    .extracting(Delivery::groupId, Delivery::fromOffset, Delivery::endOffset)
                    .containsExactly(tuple("billing", 0L, 2L), tuple("billing", 1L, 2L));
            assertThat(account.seeks())
                    .extracting(Seek::offset, Seek::origin)
                    .containsExactly(tuple(0L, Seek.Origin.EARLIEST), tuple(1L, Seek.Origin.OWN));
            assertThat(account.commits())
                    .extracting(Commit::clientId, Commit::offset)
                    .contains(tuple("app", 2L));
            assertThat(account.errors())
                    .filteredOn(seen -> seen.api() == ApiKey.PRODUCE)
                    .singleElement()
                    .matches(ErrorSeen::isOvercome);

            cluster.reset();
            assertThat(ClusterAccount.of(cluster).writes()).isEmpty();
        }
    }
}
