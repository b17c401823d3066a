package io.tidemark.internal.nodes.backends.apache;

import io.tidemark.broker.coordinator.CoordinatorPartition;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.DescribeGroupsRequest;
import io.tidemark.broker.protocol.message.DescribeGroupsResponse;
import io.tidemark.broker.protocol.message.DescribeTransactionsRequest;
import io.tidemark.broker.protocol.message.DescribeTransactionsResponse;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.broker.types.TopicPartition;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds out whether a broker has loaded the groups and transactions that it coordinates. For each partition of a
 * coordinator's topic, it asks for a group or a transactional id that belongs there and does not exist. Not thread-safe.
 */
final class CoordinatorLoading {
    private final NodeClient client;

    /** The leader epochs for which the broker has finished. */
    private final Map<TopicPartition, Integer> finished = new HashMap<>();

    CoordinatorLoading(NodeClient client) {
        this.client = client;
    }

    /**
     * Returns true if the broker is still loading a partition that it leads.
     *
     * @param partitionCount the number of partitions of the topic
     */
    boolean isLoading(TopicPartition partition, int leaderEpoch, int partitionCount) throws IOException {
        if (finished.getOrDefault(partition, -1) == leaderEpoch) {
            return false;
        }
        ErrorCode answer = switch (partition.topic()) {
            case InternalTopics.CONSUMER_OFFSETS -> askForGroup(idIn(partition, partitionCount));
            case InternalTopics.TRANSACTION_STATE -> askForTransaction(idIn(partition, partitionCount));
            default -> ErrorCode.NONE;
        };
        if (answer == ErrorCode.COORDINATOR_LOAD_IN_PROGRESS
                || answer == ErrorCode.NOT_COORDINATOR
                || answer == ErrorCode.COORDINATOR_NOT_AVAILABLE) {
            return true;
        }
        finished.put(partition, leaderEpoch);
        return false;
    }

    private static String idIn(TopicPartition partition, int partitionCount) {
        int number = 0;
        while (CoordinatorPartition.of("tidemark-" + number, partitionCount) != partition.partition()) {
            number++;
        }
        return "tidemark-" + number;
    }

    private ErrorCode askForGroup(String groupId) throws IOException {
        DescribeGroupsResponse response =
                client.ask(new DescribeGroupsRequest().setGroups(List.of(groupId)), DescribeGroupsResponse.class);
        return ErrorCode.forCode(response.groups().getFirst().errorCode());
    }

    private ErrorCode askForTransaction(String transactionalId) throws IOException {
        DescribeTransactionsResponse response = client.ask(
                new DescribeTransactionsRequest().setTransactionalIds(List.of(transactionalId)),
                DescribeTransactionsResponse.class);
        return ErrorCode.forCode(response.transactionStates().getFirst().errorCode());
    }
}
