package io.tidemark.chaos;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.PartitionHandle;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.AlterPartitionRequest;
import io.tidemark.requests.KafkaRequests;
import io.tidemark.requests.RequestFault;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.Awaitility;

/** A partition that broker 1 leads and that needs all three replicas, so that its high watermark stands without one. */
final class BelowMinIsr {
    private static final int TIMEOUT_MS = 50;
    private static final int FETCHES = 10;

    final String topic;
    final PartitionHandle partition;
    private final Cluster cluster;
    private final Set<Integer> proposedSizes = ConcurrentHashMap.newKeySet();

    /** Creates the partition with one committed record. */
    BelowMinIsr(Cluster cluster) {
        this.cluster = cluster;
        topic = cluster.createTopic(one -> one.replicas(0, 1, 2, 3).config("min.insync.replicas", "3"));
        partition = cluster.partition(topic, 0);
        append();
        assertThat(partition).eventually(ThreeBrokers.SOON).hasHighWatermark(1).hasFullIsr();
        String topicId = partition.snapshot().topicId();
        cluster.requests().fromNodes(1).on(ApiKey.ALTER_PARTITION).observe(message -> {
            if (message.body() instanceof AlterPartitionRequest request) {
                request.topics().stream()
                        .filter(one -> one.topicId().toString().equals(topicId))
                        .forEach(one -> proposedSizes.add(
                                one.partitions().get(0).newIsrWithEpochs().size()));
            }
        });
    }

    /** Lets a follower leave the ISR soon. */
    static Cluster.Builder configured(Cluster.Builder builder) {
        return builder.config("replica.lag.time.max.ms", "2000");
    }

    /** Appends a record with acks=1. */
    void append() {
        assertThat(write(1)).isEqualTo(ErrorCode.NONE);
    }

    private ErrorCode write(int acks) {
        return cluster.broker(1)
                .send(KafkaRequests.produce(topic, 0, -1, -1, -1, "value")
                        .setAcks((short) acks)
                        .setTimeoutMs(TIMEOUT_MS))
                .error();
    }

    /** Asserts that the ISR shrinks, that further fetches do not expand it, and that a write is refused and not stored. */
    void assertStaysAt(RequestFault stall, int... isr) {
        assertThat(partition).eventually(ThreeBrokers.SOON).hasIsr(isr);
        stall.awaitTriggered(stall.triggerCount() + FETCHES, ThreeBrokers.SOON);
        assertThat(proposedSizes).as("sizes of the ISRs proposed for " + stall).doesNotContain(3);
        assertRefusesWrites(isr);
    }

    void assertRefusesWrites(int... isr) {
        assertThat(partition).eventually(ThreeBrokers.SOON).hasIsr(isr);
        long end = partition.logEndOffset(1);
        assertThat(write(-1)).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS);
        assertThat(partition).hasIsr(isr).hasLogEndOffset(1, end);
    }

    /** Asserts that the follower returns after its removal, so that a write is appended and times out. */
    void assertTakesWritesAgain() {
        Awaitility.await("the follower returns").atMost(ThreeBrokers.SOON).until(() -> proposedSizes.contains(3));
        long end = partition.logEndOffset(1);
        // Between a removal and the next fetch, a write is refused.
        Awaitility.await("a write times out")
                .atMost(ThreeBrokers.SOON)
                .until(() -> write(-1) == ErrorCode.REQUEST_TIMED_OUT);
        assertThat(partition).hasLogEndOffset(1, end + 1).hasHighWatermark(1);
    }

    void assertHealed(int records) {
        assertThat(partition)
                .eventually(ThreeBrokers.SOON)
                .hasFullIsr()
                .hasHighWatermark(records)
                .hasLogEndOffset(1, records);
    }
}
