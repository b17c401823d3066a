package io.tidemark.internal.lifecycle;

import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsResponse;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsResponse.AlterConfigsResourceResponse;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.Readiness;
import java.util.Map;
import java.util.SortedMap;

/** Sets the declared configs of groups. The cluster checks them, because each release of Kafka has others. */
final class GroupConfigs {
    private GroupConfigs() {}

    /**
     * Sets the configs, and waits until all nodes have them.
     *
     * @throws IllegalArgumentException if the cluster refuses one
     */
    static void set(ClusterNodes nodes, Map<String, SortedMap<String, String>> byGroup) {
        IncrementalAlterConfigsRequest request = new IncrementalAlterConfigsRequest();
        byGroup.forEach((groupId, configs) -> {
            AlterConfigsResource group = new AlterConfigsResource()
                    .setResourceType(ConfigResource.GROUP)
                    .setResourceName(groupId);
            configs.forEach((name, value) ->
                    group.configs().add(new AlterableConfig().setName(name).setValue(value)));
            request.resources().add(group);
        });
        for (AlterConfigsResourceResponse result : nodes.callBroker(
                        request, IncrementalAlterConfigsResponse.class, "set the configs of groups")
                .responses()) {
            if (result.errorCode() != ErrorCode.NONE.code()) {
                throw new IllegalArgumentException("Group [" + result.resourceName() + "] cannot have the configs "
                        + byGroup.get(result.resourceName()) + ": " + ErrorCode.forCode(result.errorCode())
                        + (result.errorMessage() == null ? "" : ", " + result.errorMessage()));
            }
        }
        Readiness.awaitNewestMetadata(nodes);
    }
}
