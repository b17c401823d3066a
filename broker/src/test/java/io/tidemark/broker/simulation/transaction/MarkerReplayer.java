package io.tidemark.broker.simulation.transaction;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.WriteTxnMarkersRequest;
import io.tidemark.broker.protocol.message.WriteTxnMarkersResponse;
import io.tidemark.broker.simulation.client.SimulatedClient;
import io.tidemark.broker.simulation.oracle.ClusterOracle;
import io.tidemark.broker.simulation.world.SimulatedMachine;
import io.tidemark.broker.simulation.world.World;
import io.tidemark.broker.types.TopicPartition;
import java.util.ArrayList;
import java.util.List;

/**
 * A simulated client that repeats markers that are already written. Some have the epoch of the previous coordinator and
 * must be rejected. In version 2 of transactions, others are exact duplicates, as after a delay in the network, and
 * must have no effect.
 */
final class MarkerReplayer extends SimulatedClient {
    private final TransactionOracle transactionOracle;
    private final String topic;
    private final boolean isVersionTwo;
    private final int version;
    private boolean isEnding;

    MarkerReplayer(
            World world,
            ClusterOracle oracle,
            TransactionOracle transactionOracle,
            SimulatedMachine machine,
            int brokers,
            TransactionOptions options,
            String topic) {
        super(world, oracle, machine, brokers);
        this.transactionOracle = transactionOracle;
        this.topic = topic;
        this.isVersionTwo = options.hasImplicitPartitions();
        this.version = options.version;
    }

    /**
     * A committed marker.
     *
     * @param coordinatorEpoch the epoch of the coordinator that has written it
     */
    record Marker(
            TopicPartition partition, long producerId, short producerEpoch, boolean isCommit, int coordinatorEpoch) {}

    @Override
    public void start() {
        loop.execute(() -> {
            refresh();
            later(500, this::next);
        });
    }

    void end() {
        isEnding = true;
    }

    private void next() {
        if (isEnding) {
            return;
        }
        Marker marker = transactionOracle.lastMarker(new TopicPartition(topic, random.nextInt(3)));
        Topic known = topic(topic);
        int leader = marker == null || known == null
                ? -1
                : known.leader(marker.partition().partition());
        if (marker == null || leader < 0) {
            refresh();
            later(100, this::next);
            return;
        }
        boolean isReplaced = !isVersionTwo || random.nextBoolean();
        // The delay lets the producer start its next transaction.
        later(random.nextLong(1, 30), () -> send(marker, leader, isReplaced));
    }

    private void send(Marker marker, int leader, boolean isReplaced) {
        WriteTxnMarkersRequest request = new WriteTxnMarkersRequest();
        request.markers()
                .add(new WriteTxnMarkersRequest.WritableTxnMarker()
                        .setProducerId(marker.producerId())
                        .setProducerEpoch(marker.producerEpoch())
                        .setTransactionResult(marker.isCommit())
                        .setCoordinatorEpoch(marker.coordinatorEpoch() - (isReplaced ? 1 : 0))
                        .setTransactionVersion((byte) version)
                        .setTopics(new ArrayList<>(List.of(new WriteTxnMarkersRequest.WritableTxnMarkerTopic()
                                .setName(topic)
                                .setPartitionIndexes(new ArrayList<>(
                                        List.of(marker.partition().partition())))))));
        Runnable then = () -> later(random.nextLong(20, 600), this::next);
        send(
                leader,
                request,
                -1,
                response -> {
                    if (isReplaced && error((WriteTxnMarkersResponse) response) == ErrorCode.NONE) {
                        transactionOracle.onAcceptedAgain(marker);
                    }
                    then.run();
                },
                () -> {
                    refresh();
                    then.run();
                });
    }

    private static ErrorCode error(WriteTxnMarkersResponse response) {
        return ErrorCode.forCode(
                response.markers().get(0).topics().get(0).partitions().get(0).errorCode());
    }
}
