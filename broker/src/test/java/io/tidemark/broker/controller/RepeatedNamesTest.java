package io.tidemark.broker.controller;

import static io.tidemark.broker.controller.ControllerFixture.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.AlterClientQuotasRequest;
import io.tidemark.broker.protocol.message.AlterClientQuotasRequest.EntityData;
import io.tidemark.broker.protocol.message.AlterClientQuotasRequest.EntryData;
import io.tidemark.broker.protocol.message.AlterClientQuotasRequest.OpData;
import io.tidemark.broker.protocol.message.AlterClientQuotasResponse;
import io.tidemark.broker.protocol.message.CreatePartitionsRequest;
import io.tidemark.broker.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.tidemark.broker.protocol.message.CreatePartitionsResponse.CreatePartitionsTopicResult;
import io.tidemark.broker.protocol.message.DeleteTopicsRequest;
import io.tidemark.broker.protocol.message.DeleteTopicsRequest.DeleteTopicState;
import io.tidemark.broker.protocol.message.DeleteTopicsResponse.DeletableTopicResult;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsResponse.AlterConfigsResourceResponse;
import io.tidemark.broker.quota.MutationQuota;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a request changes nothing that it names more than once. */
class RepeatedNamesTest {
    private static final short INVALID = ErrorCode.INVALID_REQUEST.code();

    private final ControllerFixture fixture = new ControllerFixture().withBrokers(1);
    private int recordsBefore;

    @BeforeEach
    void createTopic() {
        fixture.create(topic("orders", 1, 1));
        recordsBefore = fixture.log.size();
    }

    private List<CreatePartitionsTopicResult> createPartitions(int... counts) {
        CreatePartitionsRequest request = new CreatePartitionsRequest();
        for (int count : counts) {
            request.topics()
                    .add(new CreatePartitionsTopic()
                            .setName("orders")
                            .setCount(count)
                            .setAssignments(null));
        }
        return fixture.commit(fixture.controller.createPartitions(request, MutationQuota.UNLIMITED))
                .results();
    }

    @Test
    void noPartitionIsCreated() {
        assertThat(createPartitions(2, 3))
                .extracting(CreatePartitionsTopicResult::errorCode)
                .containsExactly(INVALID);
        assertThat(fixture.log).hasSize(recordsBefore);
    }

    @Test
    void oneRequestCreatesAtMostTenThousandPartitions() {
        assertThat(createPartitions(10_002))
                .extracting(CreatePartitionsTopicResult::errorCode)
                .containsExactly(ErrorCode.POLICY_VIOLATION.code());
        assertThat(createPartitions(Integer.MAX_VALUE))
                .extracting(CreatePartitionsTopicResult::errorCode)
                .containsExactly(ErrorCode.POLICY_VIOLATION.code());
        assertThat(fixture.log).hasSize(recordsBefore);
    }

    private List<DeletableTopicResult> delete(DeleteTopicState... topics) {
        return fixture.commit(fixture.controller.deleteTopics(
                        new DeleteTopicsRequest().setTopics(List.of(topics)), MutationQuota.UNLIMITED))
                .responses();
    }

    @Test
    void noTopicIsDeleted() {
        DeleteTopicState byName = new DeleteTopicState().setName("orders");
        DeleteTopicState byId = new DeleteTopicState().setName(null).setTopicId(fixture.topicId("orders"));

        assertThat(delete(byName, byName))
                .extracting(DeletableTopicResult::errorCode)
                .containsExactly(INVALID);
        assertThat(delete(byId, byId))
                .extracting(DeletableTopicResult::errorCode)
                .containsExactly(INVALID);
        assertThat(delete(byId, byName))
                .extracting(DeletableTopicResult::errorCode)
                .containsExactly(INVALID);
        assertThat(fixture.log).hasSize(recordsBefore);
    }

    @Test
    void noConfigIsChanged() {
        IncrementalAlterConfigsRequest request = new IncrementalAlterConfigsRequest();
        for (String value : List.of("1", "2")) {
            request.resources()
                    .add(new AlterConfigsResource()
                            .setResourceType(ConfigResource.TOPIC)
                            .setResourceName("orders")
                            .setConfigs(List.of(new AlterableConfig()
                                    .setName("retention.ms")
                                    .setValue(value))));
        }

        assertThat(fixture.commit(fixture.controller.alterConfigs(request, true))
                        .responses())
                .extracting(AlterConfigsResourceResponse::errorCode)
                .containsExactly(INVALID, INVALID);
        assertThat(fixture.log).hasSize(recordsBefore);
    }

    private static EntryData quotaOfAlice(double... limits) {
        EntryData entry = new EntryData();
        entry.entity().add(new EntityData().setEntityType("user").setEntityName("alice"));
        for (double limit : limits) {
            entry.ops().add(new OpData().setKey("producer_byte_rate").setValue(limit));
        }
        return entry;
    }

    private List<AlterClientQuotasResponse.EntryData> alterQuotas(EntryData... entries) {
        return fixture.commit(fixture.controller.alterClientQuotas(
                        new AlterClientQuotasRequest().setEntries(List.of(entries))))
                .entries();
    }

    @Test
    void noQuotaIsChanged() {
        assertThat(alterQuotas(quotaOfAlice(1), quotaOfAlice(2)))
                .extracting(AlterClientQuotasResponse.EntryData::errorCode)
                .containsExactly(INVALID);
        assertThat(alterQuotas(quotaOfAlice(1, 2)))
                .extracting(AlterClientQuotasResponse.EntryData::errorCode)
                .containsExactly(INVALID);
        assertThat(fixture.log).hasSize(recordsBefore);
    }
}
