package io.tidemark.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.acl.ResourceType;
import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.overload.RawClient;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ApiVersionsRequest;
import io.tidemark.broker.protocol.message.ApiVersionsResponse;
import io.tidemark.broker.protocol.message.DescribeClusterRequest;
import io.tidemark.broker.protocol.message.DescribeConfigsRequest;
import io.tidemark.broker.protocol.message.DescribeQuorumRequest;
import io.tidemark.broker.protocol.message.DescribeQuorumResponse;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the answers to requests about loggers and controllers. */
class NodeRequestsIT extends GuardedNodeFixture {
    @ParameterizedTest
    @ValueSource(strings = {BROKER, CONTROLLER})
    void levelOfALoggerNeedsARightOnTheCluster(String listener) throws Exception {
        start("");
        RawClient client = connect(listener, CLIENT);
        var describe = new DescribeConfigsRequest()
                .setResources(List.of(new DescribeConfigsRequest.DescribeConfigsResource()
                        .setResourceType(ConfigResource.BROKER_LOGGER)
                        .setResourceName("1")
                        .setConfigurationKeys(List.of("root"))));
        ApiMessage before = call(admin, 4, describe);
        var level = new IncrementalAlterConfigsRequest.AlterableConfig()
                .setName("root")
                .setValue("FATAL");
        var alter = new IncrementalAlterConfigsRequest()
                .setResources(List.of(new IncrementalAlterConfigsRequest.AlterConfigsResource()
                        .setResourceType(ConfigResource.BROKER_LOGGER)
                        .setResourceName("1")
                        .setConfigs(List.of(level))));

        assertThat(errors(call(client, 1, alter))).containsExactly(ErrorCode.CLUSTER_AUTHORIZATION_FAILED);
        assertThat(call(admin, 4, describe)).isEqualTo(before);

        allow(
                listener.equals(BROKER) ? AclOperation.ALTER_CONFIGS : AclOperation.CLUSTER_ACTION,
                ResourceType.CLUSTER,
                ResourceType.CLUSTER_NAME);
        assertThat(errors(call(client, 1, alter))).isEmpty();
        assertThat(call(admin, 4, describe)).isNotEqualTo(before);
    }

    @Test
    void everyVersionDescribesAQuorumWithAnObserver() throws Exception {
        start("");
        useSecondBroker();
        admin = connect(BROKER, SUPER_USER);

        for (int version = 0; version <= 2; version++) {
            assertThat(quorum(version).observers()).anyMatch(observer -> observer.replicaId() == 20);
        }
    }

    private DescribeQuorumResponse.PartitionData quorum(int version) throws IOException {
        var topic = new DescribeQuorumRequest.TopicData()
                .setTopicName("__cluster_metadata")
                .setPartitions(List.of(new DescribeQuorumRequest.PartitionData()));
        var response =
                (DescribeQuorumResponse) call(admin, version, new DescribeQuorumRequest().setTopics(List.of(topic)));
        assertThat(errors(response)).isEmpty();
        return response.topics().get(0).partitions().get(0);
    }

    @Test
    void controllersThatDoNotRegisterCannotBeDescribed() throws Exception {
        start("metadata.version=3.6-IV2");

        ApiMessage response =
                call(connect(CONTROLLER, SUPER_USER), 1, new DescribeClusterRequest().setEndpointType((byte) 2));

        assertThat(errors(response)).containsExactly(ErrorCode.UNSUPPORTED_VERSION);
    }

    @Test
    void controllerAdvertisesLoginsAndAllVersionsOfFetch() throws Exception {
        start("");

        var response = (ApiVersionsResponse) call(connect(CONTROLLER, CLIENT), 0, new ApiVersionsRequest());

        assertThat(response.apiKeys())
                .extracting(api -> api.apiKey() + ": " + api.minVersion() + "-" + api.maxVersion())
                .contains("1: 4-18", "17: 0-1", "36: 0-2");
    }
}
