package io.tidemark.quiet;

import io.tidemark.account.Account;
import io.tidemark.broker.faults.network.ClientActivity;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.clients.LocalClients;
import io.tidemark.inspection.GroupSurvey;
import io.tidemark.inspection.SubscribedGroup;
import io.tidemark.node.ClusterNodes;
import io.tidemark.node.ClusterView;
import io.tidemark.state.GroupState;
import io.tidemark.state.PartitionState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One attempt to prove that the input can cause no more output. The proof is in the order of its steps, and needs no delay:
 *
 * <ol>
 *   <li>Read where the logs end.
 *   <li>Each group has received and committed its records up to there. It has therefore called {@code send} for them.
 *   <li>No producer holds a record. These sends have therefore ended.
 *   <li>The logs that are read still end at the same offsets. These sends have therefore given nobody new work.
 * </ol>
 *
 * <p>Requests do not show which producer works for which group. So every group that reads more than the output counts as a
 * possible step between input and output.
 */
public final class ProcessingProof {
    private final ClusterNodes nodes;
    private final Supplier<Account> accounts;
    private final LocalClients local;
    private final ProofScope scope;

    public ProcessingProof(ClusterNodes nodes, Supplier<Account> accounts, LocalClients local, ProofScope scope) {
        this.nodes = nodes;
        this.accounts = accounts;
        this.local = local;
        this.scope = scope;
    }

    /** Returns a sentence for each part of the proof that is missing. */
    public List<String> missing() {
        List<String> open = new ArrayList<>(QuietCheck.ofNodes(nodes));
        if (!open.isEmpty()) {
            return open;
        }
        ClusterView before = nodes.view();
        List<SubscribedGroup> all = GroupSurvey.of(nodes);
        SortedMap<Integer, ClientActivity> activities = QuietCheck.clients(nodes);
        Account account = accounts.get();
        List<SubscribedGroup> groups =
                all.stream().flatMap(group -> asStep(group, account).stream()).toList();
        Set<String> read = new TreeSet<>(scope.inputs());
        groups.forEach(group -> read.addAll(group.topics()));
        Set<String> withoutGroup = new HashSet<>();
        account.positions().keySet().forEach(reader -> {
            if (account.client(reader.clientId()).groupId().isEmpty()
                    && !local.isIdle(reader.clientId())
                    && !isOnlyOutput(reader.partition().topic())) {
                withoutGroup.add(reader.clientId());
                read.add(reader.partition().topic());
            }
        });
        Predicate<String> matters = topic -> read.contains(topic) || topic.equals(scope.output());
        // A group is unknown while its coordinator is not ready.
        Predicate<String> mustBeReady = matters.or(InternalTopics::contains);

        open.addAll(QuietCheck.ofPartitions(before, mustBeReady));
        GroupReading reading = new GroupReading(nodes, before);
        groups.forEach(group -> open.addAll(OpenWork.ofGroup(reading.workOf(group))));

        if (open.isEmpty()) {
            open.addAll(new InputReceipt(nodes, account, scope).missing(before.partitions(), groups));
        }
        if (open.isEmpty()) {
            open.addAll(new OpenSends(local, scope, matters).of(accounts, activities.values(), groups));
        }
        open.addAll(OpenWork.ofClients(activities, List.of(), client -> !withoutGroup.contains(client)));
        if (open.isEmpty()) {
            ClusterView after = nodes.view();
            open.addAll(QuietCheck.ofPartitions(after, mustBeReady));
            Map<String, OptionalLong> ends = before.partitions().stream()
                    .collect(Collectors.toMap(PartitionState::name, PartitionState::highWatermark));
            after.partitions().stream()
                    .filter(partition -> read.contains(partition.topic())
                            && !partition.highWatermark().equals(ends.get(partition.name())))
                    .forEach(partition -> open.add(partition.name() + " still gets new records"));
        }
        return open;
    }

    /** Returns the group with all topics that it reads, or nothing if it cannot be a step between input and output. */
    private Optional<SubscribedGroup> asStep(SubscribedGroup group, Account account) {
        GroupState state = group.state();
        Set<String> clients = new HashSet<>();
        state.members().forEach(member -> clients.add(member.clientId()));
        account.clients().values().stream()
                .filter(client -> client.groupId().equals(state.groupId())
                        && scope.isInTest().test(client.lastSeen()))
                .filter(client -> client.hasSent(ApiKey.FETCH, ApiKey.SHARE_FETCH))
                .forEach(client -> clients.add(client.id()));
        Set<String> topics = new TreeSet<>(group.topics());
        Stream.concat(state.committed().keySet().stream(), state.assigned().stream())
                .filter(name -> name.contains("-"))
                .forEach(name -> topics.add(name.substring(0, name.lastIndexOf('-'))));
        // The coordinator forgets the subscription of a member that has left.
        account.seeks().stream()
                .filter(seek -> state.members().isEmpty() && seek.groupId().equals(state.groupId()))
                .forEach(seek -> topics.add(seek.partition().topic()));
        boolean isDownstream = !topics.isEmpty() && topics.stream().allMatch(this::isOnlyOutput);
        return isDownstream || clients.stream().allMatch(local::isObserver)
                ? Optional.empty()
                : Optional.of(new SubscribedGroup(state, topics));
    }

    private boolean isOnlyOutput(String topic) {
        return topic.equals(scope.output()) && !scope.inputs().contains(topic);
    }
}
