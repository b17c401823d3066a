package io.tidemark.broker.simulation.transaction;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.OffsetFetchRequest;
import io.tidemark.broker.protocol.message.OffsetFetchResponse;
import io.tidemark.broker.simulation.client.CoordinatorClient;
import io.tidemark.broker.simulation.oracle.ClusterOracle;
import io.tidemark.broker.simulation.world.SimulatedMachine;
import io.tidemark.broker.simulation.world.World;
import java.util.ArrayList;
import java.util.List;

/**
 * A simulated client that keeps fetching the committed offset of a transactional id's group, half of the time with
 * requireStable. It also fetches right after each commit, as a consumer does that takes over a partition.
 */
final class OffsetReader extends CoordinatorClient {
    private static final int VERSION = 9;

    private final TransactionOracle transactionOracle;
    private final TransactionalId id;
    private final String topic;
    private long seen = -1;

    OffsetReader(
            World world,
            ClusterOracle oracle,
            TransactionOracle transactionOracle,
            SimulatedMachine machine,
            int brokers,
            TransactionalId id,
            String topic) {
        super(world, oracle, machine, brokers);
        this.transactionOracle = transactionOracle;
        this.id = id;
        this.topic = topic;
    }

    @Override
    public void start() {
        id.whenCommitted(() -> later(random.nextLong(0, 4), () -> poll(true, () -> {})));
        loop.execute(this::poll);
    }

    /** Returns the offset that was fetched last; -1 for none. */
    long seen() {
        return seen;
    }

    private void poll() {
        poll(random.nextBoolean(), () -> later(random.nextLong(5, 200), this::poll));
    }

    private void poll(boolean isStable, Runnable then) {
        OffsetFetchRequest request = new OffsetFetchRequest()
                .setRequireStable(isStable)
                .setGroups(new ArrayList<>(List.of(new OffsetFetchRequest.OffsetFetchRequestGroup()
                        .setGroupId(id.group())
                        .setMemberId(null)
                        .setMemberEpoch(-1)
                        .setTopics(new ArrayList<>(List.of(new OffsetFetchRequest.OffsetFetchRequestTopics()
                                .setName(topic)
                                .setPartitionIndexes(new ArrayList<>(List.of(0)))))))));
        long[] least = {-1};
        Question question = new Question(
                KeyType.GROUP,
                id.group(),
                VERSION,
                () -> {
                    least[0] = transactionOracle.acknowledgedOffset(id.group());
                    return request;
                },
                response -> ErrorCode.forCode(
                        ((OffsetFetchResponse) response).groups().get(0).errorCode()),
                world.nowUs());
        ask(question, (error, response) -> {
            if (error == ErrorCode.NONE) {
                // A former coordinator that does not know of its successor may return an older offset
                // (Kafka's OffsetMetadataManager.fetchOffsets reads only the coordinator's own state).
                long known = transactionOracle.isCoordinator(question.sentTo, id.group()) ? least[0] : -1;
                take(((OffsetFetchResponse) response).groups().get(0), isStable, known);
            } else {
                transactionOracle.onUnexpected(machine.id(), id, "OffsetFetch failed with " + error);
            }
            then.run();
        });
    }

    private void take(OffsetFetchResponse.OffsetFetchResponseGroup group, boolean isStable, long least) {
        OffsetFetchResponse.OffsetFetchResponsePartitions partition =
                group.topics().get(0).partitions().get(0);
        ErrorCode error = ErrorCode.forCode(partition.errorCode());
        switch (error) {
            case NONE -> {
                transactionOracle.onOffset(machine.id(), id, partition.committedOffset(), isStable, least);
                seen = partition.committedOffset();
            }
            case UNSTABLE_OFFSET_COMMIT -> {
                if (!isStable) {
                    transactionOracle.onUnexpected(
                            machine.id(), id, "[INV-52] OffsetFetch without requireStable failed with " + error);
                }
            }
            case UNKNOWN_TOPIC_OR_PARTITION -> {}
            default -> transactionOracle.onUnexpected(machine.id(), id, "OffsetFetch failed with " + error);
        }
    }
}
