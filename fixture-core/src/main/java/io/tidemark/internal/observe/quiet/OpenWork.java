package io.tidemark.internal.observe.quiet;

import io.tidemark.broker.faults.network.ClientActivity;
import io.tidemark.broker.faults.network.ClientActivity.Connection;
import io.tidemark.broker.faults.network.ClientActivity.Fetched;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Decides who still has something to do. Each result is a list of sentences, which is empty if there is nothing to do.
 * Pure functions of what was read from the cluster.
 */
final class OpenWork {
    private static final Set<String> REBALANCING =
            Set.of("PreparingRebalance", "CompletingRebalance", "Assigning", "Reconciling", "NotReady");

    /**
     * Part of the client ids with which Kafka Streams reads its own state stores back. It writes nothing because of them.
     */
    private static final String RESTORE = "restore-consumer";

    private OpenWork() {}

    static List<String> ofGroup(GroupWork group) {
        List<String> open = new ArrayList<>();
        ofRebalance(group).ifPresent(open::add);
        group.unfinished().keySet().forEach(partition -> open.add(ofLag(group, partition)));
        return open;
    }

    static Optional<String> ofRebalance(GroupWork group) {
        return REBALANCING.contains(group.state())
                ? Optional.of("group " + group.groupId() + " is rebalancing (" + group.state() + ")")
                : Optional.empty();
    }

    static String ofLag(GroupWork group, String partition) {
        long count = group.unfinished().getOrDefault(partition, 0L);
        return "group " + group.groupId() + " has not finished " + (count == 1 ? "1 record" : count + " records")
                + " of "
                + partition
                + (group.withoutOffset().contains(partition) ? ", where it has never committed an offset" : "")
                + (group.members().isEmpty() ? ", and has no members" : "; its members are " + group.members());
    }

    /**
     * Judges the requests of clients.
     *
     * @param activities what the clients do, by broker
     * @param isIgnored tells the clients whose fetches do not count
     */
    static List<String> ofClients(
            SortedMap<Integer, ClientActivity> activities, Collection<GroupWork> groups, Predicate<String> isIgnored) {
        List<String> open = new ArrayList<>();
        activities.forEach((broker, activity) -> activity.connections()
                .forEach(connection -> ofPendingChange(broker, connection).ifPresent(open::add)));
        open.addAll(ofFetches(activities, groups, isIgnored));
        return open;
    }

    static Optional<String> ofPendingChange(int broker, Connection connection) {
        return connection.pendingChange().isEmpty()
                ? Optional.empty()
                : Optional.of(connection.pendingChange() + " of " + nameOf(connection.clientId())
                        + " is not answered yet by broker " + broker);
    }

    static List<String> ofFetches(
            SortedMap<Integer, ClientActivity> activities, Collection<GroupWork> groups, Predicate<String> isIgnored) {
        List<String> open = new ArrayList<>();
        SortedMap<String, List<Fetched>> fetches = new TreeMap<>();
        for (ClientActivity activity : activities.values()) {
            for (Connection connection : activity.connections()) {
                if (connection.fetched() != Fetched.NEVER && !isIgnored.test(connection.clientId())) {
                    fetches.computeIfAbsent(connection.clientId(), id -> new ArrayList<>())
                            .add(connection.fetched());
                }
            }
        }
        Set<String> members = new HashSet<>();
        Set<String> readers = new HashSet<>();
        groups.forEach(group -> {
            members.addAll(group.members());
            readers.addAll(group.readers());
        });
        fetches.forEach((clientId, fetched) -> {
            // A member may have a connection that it no longer uses, because its partitions went to others. The offsets
            // of its group say more.
            boolean isBusy = members.contains(clientId)
                    ? readers.contains(clientId) && !fetched.contains(Fetched.NOTHING)
                    : fetched.contains(Fetched.RECORDS) && !clientId.contains(RESTORE);
            if (isBusy) {
                open.add("consumer " + nameOf(clientId) + " has received records and not asked for more since");
            }
        });
        return open;
    }

    /** Names the newest changes that clients have requested between two moments. */
    static List<String> between(Map<Integer, ClientActivity> before, SortedMap<Integer, ClientActivity> after) {
        List<String> open = new ArrayList<>();
        after.forEach((broker, activity) -> {
            ClientActivity earlier = before.get(broker);
            if (earlier == null || earlier.changeCount() != activity.changeCount()) {
                open.add("broker " + broker + " has just received "
                        + (activity.newestChange().isEmpty() ? "its first requests" : activity.newestChange()));
            }
        });
        return open;
    }

    private static String nameOf(String clientId) {
        return clientId.isEmpty() ? "a client without client.id" : clientId;
    }
}
