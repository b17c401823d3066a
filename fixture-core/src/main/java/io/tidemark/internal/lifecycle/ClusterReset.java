package io.tidemark.internal.lifecycle;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.faults.control.MetadataReport.Resource;
import io.tidemark.broker.faults.control.NodeReport;
import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.DeleteTopicsRequest;
import io.tidemark.broker.protocol.message.DeleteTopicsRequest.DeleteTopicState;
import io.tidemark.broker.protocol.message.DeleteTopicsResponse;
import io.tidemark.broker.protocol.message.DeleteTopicsResponse.DeletableTopicResult;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsResponse;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsResponse.AlterConfigsResourceResponse;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.internal.support.waiting.Uninterrupted;
import io.tidemark.settings.ClusterSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Removes everything from a running cluster that a test has added. Groups, committed offsets and transactions disappear
 * with the internal topics that store them.
 */
final class ClusterReset {
    private static final byte SET = 0;
    private static final byte DELETE = 1;
    private static final String TASK = "reset the cluster: ";

    private final ClusterNodes nodes;
    private final ClusterMembership membership;
    private final long timeoutMs;

    ClusterReset(ClusterNodes nodes, ClusterMembership membership) {
        this.nodes = nodes;
        this.membership = membership;
        this.timeoutMs = nodes.timeoutMs();
    }

    /**
     * Deletes all topics and restores the configs. On return no broker has a topic.
     *
     * @param firstConfigs the configs to restore
     */
    void run(Map<Resource, SortedMap<String, String>> firstConfigs) {
        List<Integer> brokerIds = nodes.brokerIds();
        MetadataReport metadata = nodes.viewOfMetadata().metadata();
        if (metadata != null) {
            deleteTopics(metadata);
            restoreConfigs(metadata.configs(), firstConfigs);
            new QuotaChanges(nodes).removeAll();
        }
        Readiness.awaitNothing(
                nodes,
                () -> remains(
                        withoutRemoteMetadata(nodes.view()),
                        nodes.connectivity().remainingOf(brokerIds)),
                "The cluster is not empty",
                timeoutMs);
    }

    /** Deletes {@code __remote_log_metadata} if a broker has just created it for a topic that is gone now. */
    private ClusterView withoutRemoteMetadata(ClusterView view) {
        MetadataReport metadata = view.metadata();
        if (metadata != null && metadata.topic(InternalTopics.REMOTE_LOG_METADATA) != null) {
            deleteTopics(metadata);
        }
        return view;
    }

    private void deleteTopics(MetadataReport metadata) {
        Collection<String> names = metadata.topics().keySet();
        if (names.isEmpty()) {
            return;
        }
        DeleteTopicsRequest request = new DeleteTopicsRequest().setTimeoutMs(timeout());
        names.forEach(name -> request.topics().add(new DeleteTopicState().setName(name)));
        DeleteTopicsResponse response =
                nodes.callController(request, DeleteTopicsResponse.class, TASK + "delete its topics");
        for (DeletableTopicResult result : response.responses()) {
            if (result.errorCode() != ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code()) {
                require(result.errorCode(), "topic [" + result.name() + "]", result.errorMessage());
            }
        }
    }

    private void restoreConfigs(
            Map<Resource, SortedMap<String, String>> now, Map<Resource, SortedMap<String, String>> first) {
        IncrementalAlterConfigsRequest request = new IncrementalAlterConfigsRequest();
        Set<Resource> resources = new HashSet<>(now.keySet());
        resources.addAll(first.keySet());
        resources.removeIf(resource -> resource.type() == Resource.TOPIC);
        for (Resource resource : resources) {
            AlterConfigsResource change =
                    new AlterConfigsResource().setResourceType(resource.type()).setResourceName(resource.name());
            SortedMap<String, String> wanted = first.getOrDefault(resource, Collections.emptySortedMap());
            SortedMap<String, String> actual = now.getOrDefault(resource, Collections.emptySortedMap());
            actual.forEach((name, value) -> {
                if (!wanted.containsKey(name)) {
                    change.configs().add(operation(name, DELETE, null));
                }
            });
            wanted.forEach((name, value) -> {
                if (!value.equals(actual.get(name))) {
                    change.configs().add(operation(name, SET, value));
                }
            });
            if (!change.configs().isEmpty()) {
                request.resources().add(change);
                addIfRemoved(resource);
            }
        }
        if (request.resources().isEmpty()) {
            return;
        }
        // A controller cordons a log directory only for a broker.
        boolean cordons =
                first.values().stream().anyMatch(configs -> configs.containsKey(BrokerConfigs.CORDONED_LOG_DIRS));
        String task = TASK + "restore its configs";
        IncrementalAlterConfigsResponse response = cordons
                ? nodes.callBroker(request, IncrementalAlterConfigsResponse.class, task)
                : nodes.callController(request, IncrementalAlterConfigsResponse.class, task);
        for (AlterConfigsResourceResponse result : response.responses()) {
            require(result.errorCode(), "the configs of [" + result.resourceName() + "]", result.errorMessage());
        }
    }

    /** The configs of a removed broker stay in the metadata, and a controller changes only those of a registered one. */
    private void addIfRemoved(Resource resource) {
        if (resource.type() == ConfigResource.BROKER && !resource.name().isEmpty()) {
            int id = Integer.parseInt(resource.name());
            if (id < ClusterSpec.CONTROLLER_ID && !nodes.has(id)) {
                Uninterrupted.run(() -> membership.addBroker(id));
            }
        }
    }

    private static AlterableConfig operation(String name, byte operation, @Nullable String value) {
        return new AlterableConfig().setName(name).setConfigOperation(operation).setValue(value);
    }

    private static List<String> remains(ClusterView view, Collection<Integer> brokerIds) {
        List<String> remains = new ArrayList<>();
        for (int brokerId : brokerIds) {
            NodeReport snapshot = view.snapshots().get(brokerId);
            if (snapshot == null) {
                remains.add("broker " + brokerId + " " + view.unanswered(brokerId));
                continue;
            }
            Collection<String> topics = snapshot.metadata().topics().keySet();
            if (!topics.isEmpty()) {
                remains.add("broker " + brokerId + " still knows the topics " + topics);
            } else if (!snapshot.partitions().isEmpty()) {
                remains.add("broker " + brokerId + " still has the partitions "
                        + snapshot.partitions().keySet());
            }
        }
        return remains;
    }

    private int timeout() {
        return (int) Math.min(timeoutMs, Integer.MAX_VALUE);
    }

    private static void require(short errorCode, String what, @Nullable String reason) {
        if (errorCode != ErrorCode.NONE.code()) {
            throw new ClusterException("The cluster cannot be reset: " + what + " could not be changed back: "
                    + ErrorCode.forCode(errorCode) + (reason == null ? "" : ": " + reason));
        }
    }
}
