package io.tidemark.broker.simulation.group;

import io.tidemark.broker.simulation.client.SimulatedAdmin;
import io.tidemark.broker.simulation.group.GroupOptions.Kind;
import io.tidemark.broker.simulation.oracle.ClusterOracle;
import io.tidemark.broker.simulation.oracle.PartitionModel;
import io.tidemark.broker.simulation.world.CheckFamily;
import io.tidemark.broker.simulation.world.SimulatedCluster;
import io.tidemark.broker.simulation.world.SimulatedMachine;
import io.tidemark.broker.simulation.world.World;
import io.tidemark.broker.types.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The groups of a run and their members. They read the topics of the run's producers. */
public final class GroupWorkload {
    private final GroupOptions options;
    private final ClusterOracle oracle;
    private final GroupOracle groupOracle;
    private final SimulatedAdmin admin;
    private final List<String> topics;
    private final Map<String, List<GroupMember>> members = new TreeMap<>();

    /** @param admin configures the share groups */
    public GroupWorkload(
            World world,
            ClusterOracle oracle,
            SimulatedCluster cluster,
            int brokers,
            GroupOptions options,
            List<String> topics,
            SimulatedAdmin admin) {
        this.options = options;
        this.oracle = oracle;
        this.topics = topics;
        this.admin = admin;
        groupOracle = new GroupOracle(world, oracle, options);
        oracle.checkAlso(groupOracle);
        for (int i = 0; i < options.groups.size(); i++) {
            Kind kind = options.groups.get(i);
            String groupId = kind.name().toLowerCase(java.util.Locale.ROOT) + "-" + i;
            groupOracle.watch(groupId, kind);
            GroupMember.Terms terms =
                    new GroupMember.Terms(world, oracle, groupOracle, options, brokers, groupId, topics);
            List<GroupMember> ofGroup = new ArrayList<>();
            for (int j = 0; j < options.membersOfGroup; j++) {
                ofGroup.add(member(kind, j, terms, cluster.newClientMachine()));
            }
            members.put(groupId, ofGroup);
        }
    }

    private GroupMember member(Kind kind, int number, GroupMember.Terms terms, SimulatedMachine machine) {
        String instanceId = options.hasStaticMembers ? "instance-" + number : null;
        boolean isClassic = kind == Kind.CLASSIC || (kind == Kind.MIXED && number % 2 == 0);
        if (kind == Kind.SHARE) {
            return new ShareMember(terms, machine);
        } else if (kind == Kind.STREAMS) {
            return new StreamsProtocolMember(terms, machine, instanceId);
        }
        return isClassic
                ? new ClassicProtocolMember(terms, machine, instanceId)
                : new ConsumerProtocolMember(terms, machine, instanceId);
    }

    public void start() {
        for (Map.Entry<String, List<GroupMember>> group : members.entrySet()) {
            if (group.getValue().get(0) instanceof ShareMember) {
                admin.configureGroup(group.getKey(), "share.auto.offset.reset", "earliest");
            }
            group.getValue().forEach(GroupMember::start);
        }
    }

    /** Lets all members stay in their groups from now on. */
    public void end() {
        members.values().forEach(ofGroup -> ofGroup.forEach(GroupMember::end));
    }

    /** Returns what has not recovered yet, or an empty text. */
    public String missing() {
        for (Map.Entry<String, List<GroupMember>> group : members.entrySet()) {
            String missing = group.getValue().get(0) instanceof ShareMember
                    ? groupOracle.shares().missing(group.getKey(), topics)
                    : missing(group.getValue());
            if (!missing.isEmpty() && groupOracle.isChecked(group.getKey())) {
                return missing;
            }
        }
        return "";
    }

    /** All members of a settled group have the same epoch, and each partition has one owner. */
    private String missing(List<GroupMember> ofGroup) {
        Set<TopicPartition> free = new TreeSet<>();
        for (PartitionModel model : oracle.existingPartitions()) {
            if (topics.contains(model.name.topic())) {
                free.add(model.name);
            }
        }
        for (GroupMember member : ofGroup) {
            if (!member.isIn() || member.reachedEpoch() != ofGroup.get(0).reachedEpoch()) {
                return member + " has not reached the epoch of " + ofGroup.get(0);
            }
            for (TopicPartition partition : member.owned) {
                if (!free.remove(partition)) {
                    return partition + " has another owner than " + member;
                }
            }
        }
        return free.isEmpty() ? "" : free + " have no owner in group " + ofGroup;
    }

    /** Adds the groups and the share partitions to the subjects of their checks. */
    public void count(Map<CheckFamily, CheckFamily.Extent> extents) {
        groupOracle.count(extents);
    }

    public String summary() {
        return groupOracle.summary();
    }
}
