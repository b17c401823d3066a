package io.tidemark.chaos.internal.members;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.broker.group.shared.ConsumerProtocol;
import io.tidemark.broker.protocol.MessageWriter;
import io.tidemark.broker.protocol.message.ConsumerProtocolSubscription;
import io.tidemark.broker.protocol.message.DescribeGroupsRequest;
import io.tidemark.broker.protocol.message.DescribeGroupsResponse;
import io.tidemark.broker.protocol.message.JoinGroupRequest.JoinGroupRequestProtocol;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.observe.inspection.CoordinatorRequests;
import io.tidemark.internal.observe.inspection.GroupInspection;
import io.tidemark.internal.observe.inspection.SubscribedGroup;
import io.tidemark.state.GroupState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What a new member must say to be like the other members of a group.
 *
 * @param group the group before the member joins
 * @param protocols the assignor of a classic group, with the subscription for it; empty for other groups
 */
public record Subscription(GroupState group, List<String> topics, List<JoinGroupRequestProtocol> protocols) {
    /** The user data of these assignors has the partitions or the generation of its member. Other assignors may need theirs. */
    private static final Set<String> STICKY = Set.of("sticky", "cooperative-sticky");

    /**
     * Reads the subscription of a group. It is empty while the group has no member with a topic, and while a classic group rebalances.
     *
     * @throws IllegalArgumentException for a streams group, and for a group whose members are no consumers
     */
    public static Optional<Subscription> of(Cluster cluster, String groupId) {
        ClusterNodes nodes = ClusterInternals.running(cluster).nodes();
        return GroupInspection.subscribed(nodes, nodes.viewOfMetadata(), groupId)
                .filter(found -> !found.state().members().isEmpty())
                .flatMap(found -> of(nodes, found));
    }

    private static Optional<Subscription> of(ClusterNodes nodes, SubscribedGroup found) {
        GroupState group = found.state();
        if (group.type().equals(GroupState.STREAMS) || !found.subscribes()) {
            throw new IllegalArgumentException("No member can be added to group [" + group.groupId()
                    + "]: expected a group of consumers or of share consumers. Start another instance of the"
                    + " application instead.\n" + group);
        }
        if (group.type().equals(GroupState.CLASSIC)) {
            return ofClassic(nodes, group);
        }
        // Only the assignment shows the topics that a regular expression selects.
        Set<String> topics = new TreeSet<>(found.topics());
        group.assigned().forEach(partition -> topics.add(partition.substring(0, partition.lastIndexOf('-'))));
        return topics.isEmpty()
                ? Optional.empty()
                : Optional.of(new Subscription(group, List.copyOf(topics), List.of()));
    }

    private static Optional<Subscription> ofClassic(ClusterNodes nodes, GroupState group) {
        if (!group.state().equals(GroupState.STABLE)) {
            return Optional.empty();
        }
        return Stream.ofNullable(CoordinatorRequests.ask(
                        nodes.broker(group.coordinator()),
                        new DescribeGroupsRequest().setGroups(List.of(group.groupId())),
                        DescribeGroupsResponse.class,
                        nodes.timeoutMs()))
                .flatMap(response -> response.groups().stream())
                .flatMap(described -> described.members().stream())
                .map(member -> member.memberMetadata())
                .filter(metadata -> metadata.length >= Short.BYTES)
                .findFirst()
                .map(metadata -> like(group, ConsumerProtocol.subscription(metadata)));
    }

    /** Version 0 has no owned partitions, so the member gives up all of them at each rebalance. Every assignor allows that. */
    private static Subscription like(GroupState group, ConsumerProtocolSubscription other) {
        short version = 0;
        MessageWriter metadata = new MessageWriter();
        metadata.writeShort(version);
        new ConsumerProtocolSubscription()
                .setTopics(other.topics())
                .setUserData(STICKY.contains(group.protocol()) ? null : other.userData())
                .write(metadata, version);
        return new Subscription(
                group,
                List.copyOf(other.topics()),
                List.of(new JoinGroupRequestProtocol().setName(group.protocol()).setMetadata(metadata.toByteArray())));
    }

    String groupId() {
        return group.groupId();
    }
}
