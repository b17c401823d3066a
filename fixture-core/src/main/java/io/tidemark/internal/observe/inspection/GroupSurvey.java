package io.tidemark.internal.observe.inspection;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ListGroupsRequest;
import io.tidemark.broker.protocol.message.ListGroupsResponse;
import io.tidemark.broker.protocol.message.ListGroupsResponse.ListedGroup;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.internal.observe.inspection.GroupInspection.Found;
import io.tidemark.state.GroupState;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads all groups of a cluster with a few requests to each coordinator, however many groups there are. */
public final class GroupSurvey {
    private static final long TIMEOUT_MS = 10_000;

    /**
     * The groups that running brokers coordinate.
     *
     * @param incomplete the brokers that have not told all of theirs, for example because they are loading some
     */
    public record Result(List<SubscribedGroup> groups, List<Node> incomplete) {}

    private GroupSurvey() {}

    /** Returns the groups that running brokers tell now. */
    public static List<SubscribedGroup> of(ClusterNodes nodes) {
        return all(nodes).groups();
    }

    public static Result all(ClusterNodes nodes) {
        List<Node> incomplete = new ArrayList<>();
        return new Result(
                find(nodes, incomplete).stream().map(Found::subscribed).toList(), incomplete);
    }

    /**
     * Returns each group once, in the order of their ids. If a replaced coordinator still answers too, the state is that of the real one.
     *
     * @param view tells the real coordinators
     */
    public static List<GroupState> states(ClusterNodes nodes, ClusterView view) {
        SortedMap<String, GroupState> groups = new TreeMap<>();
        for (Found found : find(nodes, new ArrayList<>())) {
            String id = found.state().groupId();
            groups.merge(
                    id,
                    found.state(),
                    (first, other) -> other.coordinator()
                                    == CoordinatorRequests.coordinator(view, InternalTopics.CONSUMER_OFFSETS, id)
                            ? other
                            : first);
        }
        return List.copyOf(groups.values());
    }

    /** @param incomplete receives the brokers that have not told all of their groups */
    private static List<Found> find(ClusterNodes nodes, List<Node> incomplete) {
        List<Found> all = new ArrayList<>();
        for (Node broker : nodes.brokers()) {
            ListGroupsResponse listed =
                    CoordinatorRequests.ask(broker, new ListGroupsRequest(), ListGroupsResponse.class, TIMEOUT_MS);
            if (listed == null) {
                continue;
            }
            List<Found> found =
                    GroupInspection.on(
                                    broker,
                                    listed.groups().stream()
                                            .map(ListedGroup::groupId)
                                            .toList())
                            .stream()
                            .filter(group -> group.error() == ErrorCode.NONE)
                            .toList();
            all.addAll(found);
            if (listed.errorCode() != ErrorCode.NONE.code()
                    || found.size() != listed.groups().size()) {
                incomplete.add(broker);
            }
        }
        return all;
    }
}
