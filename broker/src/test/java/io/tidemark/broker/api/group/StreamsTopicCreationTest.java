package io.tidemark.broker.api.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.metadata.TopicAutoCreation;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.faults.time.VirtualTime;
import io.tidemark.broker.group.streams.StreamsHeartbeat;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.CreateTopicsRequest;
import io.tidemark.broker.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.tidemark.broker.protocol.message.CreateTopicsResponse;
import io.tidemark.broker.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatResponse;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatResponse.Status;
import io.tidemark.broker.quorum.ControllerChannel;
import io.tidemark.broker.transport.Peer;
import io.tidemark.broker.types.FolderNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StreamsTopicCreationTest {
    private static final byte MISSING_INTERNAL_TOPICS = 3;
    private static final CreatableTopic CHANGELOG =
            new CreatableTopic().setName("app-counts-changelog").setNumPartitions(4);

    private final VirtualTime time = new VirtualTime();
    private final List<CreateTopicsRequest> toController = new ArrayList<>();
    private ErrorCode controllerAnswer = ErrorCode.NONE;
    private final StreamsTopicCreation creation = new StreamsTopicCreation(
            new TopicAutoCreation(
                    FolderNames.UNLIMITED, BrokerConfigs.DEFINITION.parse(Map.of()), new ControllerChannel() {
                        @Override
                        public void send(ApiMessage request, long timeoutMs, Peer.Reply reply) {
                            toController.add((CreateTopicsRequest) request);
                            reply.onResponse(new CreateTopicsResponse()
                                    .setTopics(List.of(new CreatableTopicResult()
                                            .setName(CHANGELOG.name())
                                            .setErrorCode(controllerAnswer.code())
                                            .setErrorMessage("not now"))));
                        }
                    }),
            time);

    /** Handles a heartbeat that has found the changelog missing, and returns what the member is told. */
    private String heartbeat(boolean mayCreate) {
        Status status = new Status().setStatusCode(MISSING_INTERNAL_TOPICS).setStatusDetail("missing");
        StreamsGroupHeartbeatResponse response =
                new StreamsGroupHeartbeatResponse().setHeartbeatIntervalMs(100).setStatus(List.of(status));
        creation.createMissing(new StreamsHeartbeat(response, List.of(CHANGELOG)), name -> mayCreate);
        return status.statusDetail();
    }

    @Test
    void letsTheControllerCreateMissingTopics() {
        assertThat(heartbeat(true)).isEqualTo("missing");

        assertThat(toController)
                .singleElement()
                .satisfies(request -> assertThat(request.topics()).containsExactly(CHANGELOG));
    }

    @Test
    void createsNothingForAClientWithoutTheRight() {
        assertThat(heartbeat(false)).contains("not authorized to create [app-counts-changelog]");

        assertThat(toController).isEmpty();
    }

    @Test
    void tellsMembersWhyATopicWasRefusedAndTriesAgainLater() {
        controllerAnswer = ErrorCode.INVALID_REPLICATION_FACTOR;
        heartbeat(true);

        assertThat(heartbeat(true)).contains("INVALID_REPLICATION_FACTOR, not now");
        assertThat(toController).hasSize(1);

        time.runFor(200);
        controllerAnswer = ErrorCode.NONE;
        assertThat(heartbeat(true)).isEqualTo("missing");
        assertThat(toController).hasSize(2);
    }
}
