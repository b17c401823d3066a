package io.tidemark.chaos.internal.replay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.replay.loop.ReplayDriver.Further;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

class FurtherRecordTest {
    private static final ProducerRecord<byte[], byte[]> ANN = order(1, "ann", "order-1");
    private static final ProducerRecord<byte[], byte[]> BOB = order(2, "bob", "order-7");

    private static ProducerRecord<byte[], byte[]> order(int partition, String key, String value) {
        return new ProducerRecord<>("orders", partition, key.getBytes(UTF_8), value.getBytes(UTF_8));
    }

    private static List<List<String>> portionsOf(Optional<FurtherRecord> further) {
        return further.orElseThrow().portions(Further.AFTER_INPUT).stream()
                .map(portion -> portion.stream()
                        .map(one -> one.partition() + " " + new String(one.key(), UTF_8) + " "
                                + new String(one.value(), UTF_8))
                        .toList())
                .toList();
    }

    @Test
    void recordOfAnotherBurstFollowsInThePartitionOfTheFirst() {
        assertThat(portionsOf(FurtherRecord.choose(List.of(ANN), List.of(order(0, "ann", "paid"), BOB), true)))
                .containsExactly(List.of("1 ann order-1"), List.of("1 bob order-7"));
    }

    @Test
    void lastRecordOfTheBurstIsSentOnlyOnce() {
        assertThat(portionsOf(FurtherRecord.choose(List.of(ANN, BOB), List.of(), true)))
                .containsExactly(List.of("1 ann order-1"), List.of("1 bob order-7"));
    }

    @Test
    void singleRecordIsCopiedWithAnotherKeyAndId() {
        assertThat(portionsOf(FurtherRecord.choose(List.of(ANN), List.of(), true)))
                .containsExactly(List.of("1 ann order-1"), List.of("1 anc order-2"));
    }

    @Test
    void applicationThatCallsAServiceGetsNoCopyAndNoEqualRecord() {
        assertThat(FurtherRecord.choose(List.of(ANN), List.of(order(1, "ann", "order-1")), false))
                .isEmpty();
    }
}
