package io.tidemark.broker.group.streams;

import static io.tidemark.broker.group.GroupDriver.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.group.GroupDriver;
import io.tidemark.broker.group.shared.Caller;
import io.tidemark.broker.group.shared.Connection;
import io.tidemark.broker.metadata.MetadataDelta;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ListGroupsRequest;
import io.tidemark.broker.protocol.message.OffsetCommitRequest;
import io.tidemark.broker.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.tidemark.broker.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.tidemark.broker.protocol.message.OffsetDeleteRequest;
import io.tidemark.broker.protocol.message.OffsetDeleteRequest.OffsetDeleteRequestPartition;
import io.tidemark.broker.protocol.message.OffsetDeleteRequest.OffsetDeleteRequestTopic;
import io.tidemark.broker.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.tidemark.broker.protocol.message.StreamsGroupDescribeResponse.DescribedGroup;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.Endpoint;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.Subtopology;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.TaskIds;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.Topology;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatResponse;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatResponse.Status;
import io.tidemark.broker.protocol.metadata.PartitionRecord;
import io.tidemark.broker.protocol.metadata.TopicRecord;
import io.tidemark.broker.types.Uuid;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StreamsGroupsTest {
    private static final Caller CALLER = new Caller("client", "/127.0.0.1", (short) 1, Connection.UNKNOWN);
    private static final short NEWEST_COMMIT = 10;

    private GroupDriver driver = driver("group.streams.initial.rebalance.delay.ms", "0");
    private MetadataImage image = MetadataImage.EMPTY;

    /** Returns a driver with one config that differs from those of most tests. */
    private static GroupDriver driver(String name, String value) {
        Map<String, String> configs = new HashMap<>(
                Map.of("group.streams.initial.rebalance.delay.ms", "0", "group.streams.assignment.interval.ms", "0"));
        configs.put(name, value);
        return new GroupDriver(configs);
    }

    private void createTopic(String name, int partitions) {
        MetadataDelta delta = new MetadataDelta(image);
        Uuid id = new Uuid(0, name.hashCode());
        long offset = image.lastOffset() + 1;
        delta.replay(offset, 1, new TopicRecord().setName(name).setTopicId(id));
        for (int partition = 0; partition < partitions; partition++) {
            delta.replay(offset, 1, new PartitionRecord().setTopicId(id).setPartitionId(partition));
        }
        image = delta.apply();
        driver.coordinator.onMetadata(delta, image);
    }

    private void createTopics() {
        createTopic("topic-1", 2);
        createTopic("app-counts-changelog", 2);
    }

    private StreamsHeartbeat send(StreamsGroupHeartbeatRequest request) {
        return driver.apply(driver.coordinator.streamsHeartbeat(request, CALLER, driver.nowMs));
    }

    private StreamsGroupHeartbeatResponse join(String memberId) {
        return send(request(memberId, 0)
                        .setRebalanceTimeoutMs(10_000)
                        .setProcessId("process of " + memberId)
                        .setTopology(Topologies.count()))
                .response();
    }

    private static StreamsGroupHeartbeatRequest request(String memberId, int epoch) {
        return new StreamsGroupHeartbeatRequest()
                .setGroupId(GROUP)
                .setMemberId(memberId)
                .setMemberEpoch(epoch);
    }

    /** Sends a heartbeat of a member that has these tasks of the only subtopology. */
    private StreamsGroupHeartbeatResponse heartbeat(String memberId, int epoch, Integer... active) {
        return send(request(memberId, epoch)
                        .setActiveTasks(
                                active.length == 0
                                        ? List.of()
                                        : List.of(new TaskIds()
                                                .setSubtopologyId("0")
                                                .setPartitions(List.of(active))))
                        .setStandbyTasks(List.of())
                        .setWarmupTasks(List.of()))
                .response();
    }

    private static List<Integer> tasks(StreamsGroupHeartbeatResponse response) {
        return response.activeTasks().stream()
                .flatMap(tasks -> tasks.partitions().stream())
                .toList();
    }

    @Test
    void assignsTasksWhenTheInternalTopicsExist() {
        createTopic("topic-1", 2);
        StreamsHeartbeat joined =
                send(request("a", 0).setRebalanceTimeoutMs(10_000).setTopology(Topologies.count()));

        assertThat(joined.missingTopics())
                .singleElement()
                .satisfies(topic -> assertThat(topic.name()).isEqualTo("app-counts-changelog"));
        assertThat(joined.response().status())
                .extracting(Status::statusCode)
                .containsExactly(GroupStatus.MISSING_INTERNAL_TOPICS.code());
        assertThat(joined.response().activeTasks()).isEmpty();
        assertThat(driver.coordinator.describeStreamsGroup(GROUP).groupState()).isEqualTo("NotReady");

        createTopic("app-counts-changelog", 2);
        StreamsGroupHeartbeatResponse next = heartbeat("a", joined.response().memberEpoch());

        assertThat(tasks(next)).containsExactly(0, 1);
        assertThat(next.status()).isEmpty();
        assertThat(driver.coordinator.describeStreamsGroup(GROUP).groupState()).isEqualTo("Stable");
    }

    /** KAFKA-19926: the delay applies each time that a group has no members, not only to a new group. */
    @Test
    void firstMemberOfAnEmptyGroupWaitsForOthers() {
        driver = driver("group.streams.initial.rebalance.delay.ms", "3000");
        createTopics();
        for (int start = 0; start < 2; start++) {
            StreamsGroupHeartbeatResponse joined = join("a");
            assertDelayed(joined);
            assertThat(tasks(joined)).isEmpty();

            driver.advance(2_999);
            StreamsGroupHeartbeatResponse waiting = heartbeat("a", joined.memberEpoch());
            assertDelayed(waiting);

            driver.advance(1);
            StreamsGroupHeartbeatResponse assigned = heartbeat("a", waiting.memberEpoch());
            assertThat(assigned.status()).isEmpty();
            assertThat(tasks(assigned)).containsExactly(0, 1);
            send(request("a", -1));
        }
    }

    private static void assertDelayed(StreamsGroupHeartbeatResponse response) {
        assertThat(response.status())
                .extracting(Status::statusCode)
                .containsExactly(GroupStatus.ASSIGNMENT_DELAYED.code());
    }

    @Test
    void taskMovesOnlyAfterItsOwnerHasRevokedIt() {
        createTopics();
        int epoch = join("a").memberEpoch();

        assertThat(tasks(join("b"))).isEmpty();
        assertThat(tasks(heartbeat("a", epoch, 0, 1))).containsExactly(0);
        assertThat(heartbeat("b", 3).activeTasks()).isNull();

        assertThat(heartbeat("a", epoch, 0).memberEpoch()).isEqualTo(3);
        assertThat(tasks(heartbeat("b", 3))).containsExactly(1);
    }

    @Test
    void fencesAMemberThatDoesNotRevokeInTime() {
        createTopics();
        int epoch = join("a").memberEpoch();
        join("b");
        heartbeat("a", epoch, 0, 1);

        driver.advance(10_000);

        assertThat(heartbeat("a", epoch, 0, 1).errorCode()).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID.code());
        assertThat(tasks(heartbeat("b", 3))).containsExactly(0, 1);
    }

    /** KAFKA-20885: a task reads the partition with its number of each topic, but a small topic may not have it. */
    @Test
    void endpointsShowOnlyPartitionsThatExist() {
        createTopic("topic-1", 4);
        createTopic("topic-2", 2);
        int epoch = send(joinWithEndpoint("a")).response().memberEpoch();
        send(joinWithEndpoint("b"));
        heartbeat("a", epoch, 0, 1, 2, 3);
        heartbeat("a", epoch, 0, 1);
        heartbeat("b", 3);

        StreamsGroupHeartbeatResponse response = heartbeat("b", 3, 2, 3);

        assertThat(response.partitionsByUserEndpoint())
                .flatExtracting(endpoint -> endpoint.activePartitions().stream()
                        .map(topic -> endpoint.userEndpoint().host() + ": " + topic.topic() + topic.partitions())
                        .toList())
                .containsExactlyInAnyOrder("a: topic-1[0, 1]", "a: topic-2[0, 1]", "b: topic-1[2, 3]");
    }

    private static StreamsGroupHeartbeatRequest joinWithEndpoint(String memberId) {
        return request(memberId, 0)
                .setRebalanceTimeoutMs(10_000)
                .setProcessId("process of " + memberId)
                .setUserEndpoint(new Endpoint().setHost(memberId).setPort(8080))
                .setTopology(new Topology()
                        .setSubtopologies(List.of(new Subtopology()
                                .setSubtopologyId("0")
                                .setSourceTopics(List.of("topic-1", "topic-2")))));
    }

    @Test
    void refusesATaskThatTheTopologyDoesNotHave() {
        createTopics();
        int epoch = join("a").memberEpoch();

        assertThat(heartbeat("a", epoch, 2).errorCode()).isEqualTo(ErrorCode.INVALID_REQUEST.code());
    }

    @Test
    void tellsAllMembersToStopWhenOneAsksForIt() {
        createTopics();
        int epoch = join("a").memberEpoch();
        join("b");

        send(request("b", -1).setShutdownApplication(true));

        assertThat(heartbeat("a", epoch, 0, 1).status())
                .extracting(Status::statusCode)
                .containsExactly(GroupStatus.SHUTDOWN_APPLICATION.code());
    }

    // ---- offsets

    private ErrorCode commit(String memberId, int epoch, int partition) {
        OffsetCommitRequest request = new OffsetCommitRequest()
                .setGroupId(GROUP)
                .setMemberId(memberId)
                .setGenerationIdOrMemberEpoch(epoch)
                .setTopics(List.of(new OffsetCommitRequestTopic()
                        .setName("topic-1")
                        .setPartitions(List.of(new OffsetCommitRequestPartition()
                                .setPartitionIndex(partition)
                                .setCommittedOffset(5)))));
        return ErrorCode.forCode(driver.apply(driver.coordinator.commitOffsets(request, NEWEST_COMMIT, driver.nowMs))
                .topics()
                .get(0)
                .partitions()
                .get(0)
                .errorCode());
    }

    @Test
    void memberWithAnOlderEpochCommitsOnlyForTasksThatItHadThen() {
        createTopics();
        int epoch = join("a").memberEpoch();
        join("b");
        heartbeat("a", epoch, 0, 1);
        heartbeat("a", epoch, 0);
        heartbeat("b", 3);

        assertThat(commit("a", epoch, 0)).isEqualTo(ErrorCode.NONE);
        assertThat(commit("a", epoch, 1)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(commit("a", 4, 0)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(commit("c", 3, 0)).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(commit("b", 3, 1)).isEqualTo(ErrorCode.NONE);
    }

    private short deleteOffset() {
        OffsetDeleteRequest request = new OffsetDeleteRequest()
                .setGroupId(GROUP)
                .setTopics(List.of(new OffsetDeleteRequestTopic()
                        .setName("topic-1")
                        .setPartitions(List.of(new OffsetDeleteRequestPartition()))));
        return driver.apply(driver.coordinator.deleteOffsets(request, driver.nowMs))
                .topics()
                .get(0)
                .partitions()
                .get(0)
                .errorCode();
    }

    @Test
    void offsetsOfAnInputTopicCanBeDeletedWhenAllMembersAreGone() {
        createTopics();
        int epoch = join("a").memberEpoch();
        commit("a", epoch, 0);
        assertThat(deleteOffset()).isEqualTo(ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC.code());

        send(request("a", -1));

        assertThat(deleteOffset()).isEqualTo(ErrorCode.NONE.code());
    }

    @Test
    void nextCoordinatorHasTheSameTasksAndOffsets() {
        driver = driver("group.streams.num.standby.replicas", "1");
        createTopics();
        int epoch = join("a").memberEpoch();
        join("b");
        heartbeat("a", epoch, 0, 1);
        heartbeat("a", epoch, 0);
        heartbeat("b", 3);
        commit("a", 3, 0);
        DescribedGroup before = driver.coordinator.describeStreamsGroup(GROUP);
        assertThat(before.members())
                .as("members with standby tasks")
                .allSatisfy(
                        member -> assertThat(member.assignment().standbyTasks()).isNotEmpty());

        driver.failOver();
        driver.coordinator.onMetadata(new MetadataDelta(image), image);

        assertThat(driver.coordinator.describeStreamsGroup(GROUP)).hasToString(before.toString());
        assertThat(commit("a", epoch, 0)).isEqualTo(ErrorCode.NONE);
        assertThat(commit("a", epoch, 1)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(commit("b", 3, 1)).isEqualTo(ErrorCode.NONE);
        assertThat(driver.coordinator
                        .fetchOffsets(
                                new OffsetFetchRequestGroup().setGroupId(GROUP).setTopics(null), false)
                        .topics())
                .singleElement()
                .satisfies(topic -> assertThat(topic.partitions()).hasSize(2));
    }

    // ---- groups of other types

    @Test
    void emptyClassicGroupBecomesAStreamsGroupAndKeepsItsOffsets() {
        createTopics();
        String memberId = driver.stableGroupOfOne();
        commit(memberId, 1, 0);
        assertThat(join("a").errorCode()).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND.code());
        driver.leave(memberId);

        assertThat(tasks(join("a"))).containsExactly(0, 1);

        assertThat(driver.coordinator
                        .fetchOffsets(
                                new OffsetFetchRequestGroup().setGroupId(GROUP).setTopics(null), false)
                        .topics())
                .hasSize(1);
        assertThat(driver.coordinator.list(new ListGroupsRequest()))
                .singleElement()
                .satisfies(group -> {
                    assertThat(group.groupType()).isEqualTo("streams");
                    assertThat(group.protocolType()).isEqualTo("streams");
                });
    }

    @Test
    void classicMemberReplacesAStreamsGroupOnlyWhenItIsEmpty() {
        createTopics();
        join("a");
        assertThat(driver.join("").value().errorCode()).isEqualTo(ErrorCode.INCONSISTENT_GROUP_PROTOCOL.code());
        send(request("a", -1));

        driver.stableGroupOfOne();

        assertThat(driver.state()).isEqualTo("Stable");
    }

    @Test
    void onlyAnEmptyGroupCanBeDeleted() {
        createTopics();
        join("a");
        assertThat(driver.apply(driver.coordinator.deleteGroup(GROUP, driver.nowMs))
                        .errorCode())
                .isEqualTo(ErrorCode.NON_EMPTY_GROUP.code());
        send(request("a", -1));

        assertThat(driver.apply(driver.coordinator.deleteGroup(GROUP, driver.nowMs))
                        .errorCode())
                .isEqualTo(ErrorCode.NONE.code());

        assertThat(driver.restored().list(new ListGroupsRequest())).isEmpty();
    }
}
