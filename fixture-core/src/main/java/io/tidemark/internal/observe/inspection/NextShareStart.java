package io.tidemark.internal.observe.inspection;

import io.tidemark.broker.protocol.message.DescribeConfigsRequest;
import io.tidemark.broker.protocol.message.DescribeConfigsResponse;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.state.GroupState;
import io.tidemark.state.PartitionState;
import java.util.List;

/** Finds where a share group without a stored start offset would start to read now. */
final class NextShareStart {
    private static final long TIMEOUT_MS = 10_000;
    private static final long UNKNOWN = -1;
    private static final byte BROKER = 4;
    static final byte GROUP = 32;
    private static final byte DEFAULT_SOURCE = 5;

    private NextShareStart() {}

    /**
     * Returns the offset, or -1 if the partition has no leader or the group starts by a duration.
     *
     * @param offsetReset the result of {@link #offsetReset}
     */
    static long of(PartitionState partition, String offsetReset) {
        return switch (offsetReset) {
            case "earliest" -> partition.logStartOffset().orElse(UNKNOWN);
            case "latest" -> partition.highWatermark().orElse(UNKNOWN);
            default -> UNKNOWN;
        };
    }

    /** Returns the config of the group, else that of the broker, or an empty text if the broker does not answer. */
    static String offsetReset(ClusterNodes nodes, GroupState group) {
        DescribeConfigsRequest request = new DescribeConfigsRequest()
                .setResources(List.of(
                        config(GROUP, group.groupId(), "share.auto.offset.reset"),
                        config(BROKER, Integer.toString(group.coordinator()), "tidemark.share.auto.offset.reset")));
        DescribeConfigsResponse response = CoordinatorRequests.ask(
                nodes.broker(group.coordinator()), request, DescribeConfigsResponse.class, TIMEOUT_MS);
        if (response == null) {
            return "";
        }
        return response.results().stream()
                .flatMap(result -> result.configs().stream())
                .filter(config -> config.configSource() != DEFAULT_SOURCE)
                .map(config -> String.valueOf(config.value()))
                .findFirst()
                .orElse("latest");
    }

    static DescribeConfigsRequest.DescribeConfigsResource config(byte type, String resource, String key) {
        return new DescribeConfigsRequest.DescribeConfigsResource()
                .setResourceType(type)
                .setResourceName(resource)
                .setConfigurationKeys(List.of(key));
    }
}
