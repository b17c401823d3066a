package io.tidemark.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.acl.ResourceType;
import io.tidemark.broker.overload.RawClient;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.AlterShareGroupOffsetsRequest;
import io.tidemark.broker.protocol.message.ConsumerGroupDescribeRequest;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatResponse;
import io.tidemark.broker.protocol.message.DeleteShareGroupOffsetsRequest;
import io.tidemark.broker.protocol.message.DescribeShareGroupOffsetsRequest;
import io.tidemark.broker.protocol.message.ShareGroupDescribeRequest;
import io.tidemark.broker.protocol.message.ShareGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.StreamsGroupDescribeRequest;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatResponse;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests the answers to single requests of the consumer, share and streams protocols. */
class GroupRequestsIT extends GuardedNodeFixture {
    @Test
    void membersWithoutAnIdGetOneEach() throws Exception {
        start("");
        startCoordinators();
        var join = new ConsumerGroupHeartbeatRequest()
                .setGroupId(ORDERS)
                .setRebalanceTimeoutMs(30_000)
                .setSubscribedTopicNames(List.of(ORDERS))
                .setTopicPartitions(List.of());

        var first = (ConsumerGroupHeartbeatResponse) call(admin, 0, join);
        var second = (ConsumerGroupHeartbeatResponse) call(admin, 0, join);

        assertThat(first.memberId()).isNotEmpty();
        assertThat(second.memberId()).isNotEmpty().isNotEqualTo(first.memberId());
        assertThat(Objects.requireNonNull(second.assignment()).topicPartitions())
                .isEmpty();
    }

    @Test
    void reasonForAMissingInternalTopicIsGivenOnce() throws Exception {
        start("");
        startCoordinators();
        allow(AclOperation.READ, ResourceType.GROUP, ORDERS);
        allow(AclOperation.DESCRIBE, ResourceType.TOPIC, "*");
        RawClient client = connect(BROKER, CLIENT);
        var part = new StreamsGroupHeartbeatRequest.Subtopology()
                .setSubtopologyId("0")
                .setSourceTopics(List.of(ORDERS))
                .setStateChangelogTopics(List.of(new StreamsGroupHeartbeatRequest.TopicInfo().setName("changelog")));
        var request = new StreamsGroupHeartbeatRequest()
                .setGroupId(ORDERS)
                .setMemberId("member")
                .setProcessId("process")
                .setRebalanceTimeoutMs(30_000)
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of())
                .setTopology(new StreamsGroupHeartbeatRequest.Topology().setSubtopologies(List.of(part)));

        for (int i = 0; i < 4; i++) {
            var response = (StreamsGroupHeartbeatResponse) call(client, 0, request);

            assertThat(response.toString()).containsOnlyOnce("not authorized to create");
            request.setMemberEpoch(response.memberEpoch()).setTopology(null);
        }
    }

    @Test
    void protocolWhoseFeatureIsOffIsNotSupported() throws Exception {
        start("group.version=0,share.version=0,streams.version=0");
        List<String> ids = List.of(ORDERS);

        for (ApiMessage request : List.of(
                new ConsumerGroupHeartbeatRequest(),
                new ConsumerGroupDescribeRequest().setGroupIds(ids),
                new StreamsGroupHeartbeatRequest(),
                new StreamsGroupDescribeRequest().setGroupIds(ids),
                new ShareGroupHeartbeatRequest(),
                new ShareGroupDescribeRequest().setGroupIds(ids),
                new DescribeShareGroupOffsetsRequest()
                        .setGroups(
                                List.of(new DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup())),
                new AlterShareGroupOffsetsRequest(),
                new DeleteShareGroupOffsetsRequest())) {
            assertThat(errors(call(admin, request.lowestSupportedVersion(), request)))
                    .as("%s", request)
                    .containsOnly(ErrorCode.UNSUPPORTED_VERSION);
        }
    }
}
