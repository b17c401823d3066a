package io.tidemark.broker.simulation.group;

import static io.tidemark.broker.simulation.client.Stage.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatResponse;
import io.tidemark.broker.protocol.message.CreatePartitionsRequest;
import io.tidemark.broker.protocol.message.CreatePartitionsResponse;
import io.tidemark.broker.protocol.message.DeleteGroupsRequest;
import io.tidemark.broker.protocol.message.DeleteGroupsResponse;
import io.tidemark.broker.protocol.message.InitializeShareGroupStateRequest;
import io.tidemark.broker.protocol.message.InitializeShareGroupStateResponse;
import io.tidemark.broker.protocol.message.OffsetCommitRequest;
import io.tidemark.broker.protocol.message.OffsetCommitResponse;
import io.tidemark.broker.protocol.message.ReadShareGroupStateSummaryRequest;
import io.tidemark.broker.protocol.message.ReadShareGroupStateSummaryResponse;
import io.tidemark.broker.protocol.message.ShareGroupDescribeRequest;
import io.tidemark.broker.protocol.message.ShareGroupDescribeResponse;
import io.tidemark.broker.protocol.message.ShareGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.ShareGroupHeartbeatResponse;
import io.tidemark.broker.simulation.client.ScriptedClient;
import io.tidemark.broker.simulation.client.Stage;
import io.tidemark.broker.simulation.oracle.PartitionModel;
import io.tidemark.broker.simulation.world.SimulatedMachine;
import io.tidemark.broker.simulation.world.World;
import java.util.List;
import java.util.Map;

/** The scripts of the scenarios about groups. Each has one group, whose coordinators are on broker 1. */
public final class GroupScripts {
    private static final String GROUP = "scripted";
    private static final int COORDINATOR = 1;
    private static final int RECORDS = 20;

    /** Of these, only the lock duration and the delivery limit matter, because the members neither stall nor leave. */
    private final GroupOptions options = GroupOptions.draw(0);

    private final Stage stage;
    private final GroupOracle groups;
    private final ScriptedClient client;
    private final PartitionModel partition;

    private GroupScripts(World world) {
        Map<String, String> configs = options.properties();
        configs.keySet().removeIf(name -> name.endsWith("session.timeout.ms"));
        configs.put("offsets.topic.num.partitions", "1");
        configs.put("offsets.commit.timeout.ms", "200");
        configs.put("share.coordinator.state.topic.num.partitions", "1");
        stage = new Stage(world, 1, configs);
        groups = new GroupOracle(world, stage.oracle, options);
        stage.oracle.checkAlso(groups);
        stage.create(GroupOracle.OFFSETS_TOPIC, List.of(COORDINATOR, 2));
        stage.create("__share_group_state", List.of(COORDINATOR));
        partition = stage.create(TOPIC, List.of(3, 2));
        client = new ScriptedClient(stage);
    }

    /** The answer with the new assignment of a share member is lost. It gets it when it repeats its subscription. */
    public static void lostShareAssignment(World world) {
        GroupScripts script = new GroupScripts(world);
        Stage stage = script.stage;
        script.addPartition();
        SimulatedMachine machine = stage.cluster.newClientMachine();
        ShareMember member = new ShareMember(script.terms(), machine);
        script.join(member, 2);
        stage.fabric.withhold(COORDINATOR, machine.id(), ApiKey.SHARE_GROUP_HEARTBEAT);
        ShareGroupHeartbeatRequest join = new ShareGroupHeartbeatRequest()
                .setGroupId(GROUP)
                .setMemberId("second")
                .setSubscribedTopicNames(List.of(TOPIC));
        script.client.call(COORDINATOR, join, ShareGroupHeartbeatResponse.class);
        script.client.callUntil(
                COORDINATOR,
                new ShareGroupDescribeRequest().setGroupIds(List.of(GROUP)),
                ShareGroupDescribeResponse.class,
                response -> response.groups().get(0).members().stream()
                        .anyMatch(one ->
                                one.memberId().equals(member.memberId) && one.memberEpoch() > member.reachedEpoch()));
        world.runFor(100 * World.MS);
        assertThat(member.owned).hasSize(2);

        stage.fabric.heal();

        stage.await("the member has its new assignment", () -> {
            assertThat(member.reachedEpoch())
                    .as("the epoch of a member that is not fenced")
                    .isPositive();
            return member.owned.size() == 1;
        });
    }

    /**
     * The heartbeat that gives a streams member a task is answered with an error, but its write is committed later. The
     * coordinator does not send the tasks again, so the member has to join again.
     */
    public static void errorInPlaceOfTasks(World world) {
        GroupScripts script = new GroupScripts(world);
        Stage stage = script.stage;
        StreamsProtocolMember member =
                new StreamsProtocolMember(script.terms(), stage.cluster.newClientMachine(), null);
        script.join(member, 1);
        int epoch = member.reachedEpoch();
        stage.cut(COORDINATOR, 2);
        script.addPartition();
        world.runFor(1_500 * World.MS);
        assertThat(member.reachedEpoch()).isEqualTo(epoch);

        stage.fabric.heal();

        stage.await("the member joins again", () -> member.reachedEpoch() == HeartbeatMember.JOIN);
        stage.await("the member has both tasks", () -> member.owned.size() == 2);
    }

    /**
     * A member joins a new group of the same name, and reaches its old epoch with other partitions. As in Kafka, a late
     * commit from the first group is then accepted.
     */
    public static void commitToRecreatedGroup(World world) {
        GroupScripts script = new GroupScripts(world);
        script.stage.replica(COORDINATOR, script.stage.create("other", List.of(COORDINATOR)));
        int epoch = script.heartbeat(0, TOPIC).memberEpoch();
        script.heartbeat(-1, TOPIC);
        script.client.call(
                COORDINATOR, new DeleteGroupsRequest().setGroupsNames(List.of(GROUP)), DeleteGroupsResponse.class);
        assertThat(script.heartbeat(0, "other").memberEpoch()).isEqualTo(epoch);
        assertThat(script.groups.beginning(GROUP)).isEqualTo(1);
        OffsetCommitRequest.OffsetCommitRequestTopic topic =
                new OffsetCommitRequest.OffsetCommitRequestTopic().setTopicId(script.stage.topicId(script.partition));
        topic.partitions()
                .add(new OffsetCommitRequest.OffsetCommitRequestPartition()
                        .setCommittedOffset(1)
                        .setCommittedMetadata("member@" + epoch));
        OffsetCommitRequest commit = new OffsetCommitRequest()
                .setGroupId(GROUP)
                .setMemberId("member")
                .setGenerationIdOrMemberEpoch(epoch)
                .setTopics(List.of(topic));

        OffsetCommitResponse response = script.client.call(COORDINATOR, commit, OffsetCommitResponse.class);

        assertThat(response.topics().get(0).partitions().get(0).errorCode()).isZero();
        script.groups.onCommitted(GROUP, script.partition.name, 1);
    }

    /** A repeated initialization arrives late and wipes the state. The next leader delivers all records again. */
    public static void shareStateInitializedTwice(World world) {
        GroupScripts script = new GroupScripts(world);
        script.consumeAndInitialize(0);
        long accepted = script.groups.shares().acceptedCount();

        script.stage.cluster.broker(3).kill();

        script.awaitFinished(RECORDS);
        assertThat(script.groups.shares().acceptedCount()).isGreaterThan(accepted);
    }

    /**
     * The state is initialized in a later epoch than the leader has read. The leader delivers a record, its write is fenced,
     * and it delivers all records again.
     */
    public static void shareStateInTwoEpochs(World world) {
        GroupScripts script = new GroupScripts(world);
        script.consumeAndInitialize(1);
        long accepted = script.groups.shares().acceptedCount();

        script.client.write(3, script.partition, 1);

        script.awaitFinished(RECORDS + 1);
        assertThat(script.groups.shares().acceptedCount()).isGreaterThan(accepted + 1);
    }

    /** Lets a share member finish some records, and then initializes their state again. */
    private void consumeAndInitialize(int epochsLater) {
        client.write(3, partition, RECORDS);
        join(new ShareMember(terms(), stage.cluster.newClientMachine()), 1);
        int stateEpoch = awaitFinished(RECORDS) + epochsLater;
        InitializeShareGroupStateRequest.InitializeStateData topic =
                new InitializeShareGroupStateRequest.InitializeStateData().setTopicId(stage.topicId(partition));
        topic.partitions()
                .add(new InitializeShareGroupStateRequest.PartitionData()
                        .setStateEpoch(stateEpoch)
                        .setStartOffset(-1));
        client.call(
                COORDINATOR,
                new InitializeShareGroupStateRequest().setGroupId(GROUP).setTopics(List.of(topic)),
                InitializeShareGroupStateResponse.class);
        assertThat(shareState().startOffset()).isEqualTo(-1);
        assertThat(shareState().stateEpoch()).isEqualTo(stateEpoch);
    }

    /** Waits until the stored state has finished a number of records. Returns its epoch. */
    private int awaitFinished(int count) {
        stage.await("the group has finished " + count + " records", () -> {
            stage.world.runFor(200 * World.MS);
            ReadShareGroupStateSummaryResponse.PartitionResult state = shareState();
            return state.startOffset() >= 0 && state.startOffset() + state.deliveryCompleteCount() >= count;
        });
        // The answer to the last acknowledgements comes with a fetch that waits for records.
        stage.world.runFor(2 * World.SECOND);
        return shareState().stateEpoch();
    }

    private ReadShareGroupStateSummaryResponse.PartitionResult shareState() {
        ReadShareGroupStateSummaryRequest.ReadStateSummaryData topic =
                new ReadShareGroupStateSummaryRequest.ReadStateSummaryData().setTopicId(stage.topicId(partition));
        topic.partitions().add(new ReadShareGroupStateSummaryRequest.PartitionData().setLeaderEpoch(-1));
        ReadShareGroupStateSummaryRequest request =
                new ReadShareGroupStateSummaryRequest().setGroupId(GROUP).setTopics(List.of(topic));
        return client.call(COORDINATOR, request, ReadShareGroupStateSummaryResponse.class)
                .results()
                .get(0)
                .partitions()
                .get(0);
    }

    /** Sends a heartbeat of the consumer protocol that joins or leaves. */
    private ConsumerGroupHeartbeatResponse heartbeat(int memberEpoch, String topic) {
        ConsumerGroupHeartbeatRequest request = new ConsumerGroupHeartbeatRequest()
                .setGroupId(GROUP)
                .setMemberId("member")
                .setMemberEpoch(memberEpoch)
                .setRebalanceTimeoutMs(HeartbeatMember.REBALANCE_TIMEOUT_MS)
                .setSubscribedTopicNames(List.of(topic))
                .setTopicPartitions(List.of());
        return client.callUntil(
                COORDINATOR, request, ConsumerGroupHeartbeatResponse.class, response -> response.errorCode() == 0);
    }

    private void addPartition() {
        CreatePartitionsRequest request = new CreatePartitionsRequest().setTimeoutMs(2_000);
        request.topics()
                .add(new CreatePartitionsRequest.CreatePartitionsTopic()
                        .setName(TOPIC)
                        .setCount(2)
                        .setAssignments(null));
        client.call(3, request, CreatePartitionsResponse.class);
    }

    private GroupMember.Terms terms() {
        return new GroupMember.Terms(stage.world, stage.oracle, groups, options, Stage.BROKERS, GROUP, List.of(TOPIC));
    }

    /** Starts a member that stays, and waits until it owns a number of partitions. */
    private void join(GroupMember member, int partitions) {
        member.end();
        member.start();
        stage.await("the member owns " + partitions + " partitions", () -> member.owned.size() == partitions);
    }
}
