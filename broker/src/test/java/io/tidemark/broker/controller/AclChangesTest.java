package io.tidemark.broker.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.acl.PatternType;
import io.tidemark.broker.acl.Permission;
import io.tidemark.broker.acl.ResourceType;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.coordinator.CommandResult;
import io.tidemark.broker.metadata.ImageRecords;
import io.tidemark.broker.metadata.MetadataDelta;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.CreateAclsRequest;
import io.tidemark.broker.protocol.message.CreateAclsRequest.AclCreation;
import io.tidemark.broker.protocol.message.CreateAclsResponse;
import io.tidemark.broker.protocol.message.CreateAclsResponse.AclCreationResult;
import io.tidemark.broker.protocol.message.DeleteAclsRequest;
import io.tidemark.broker.protocol.message.DeleteAclsRequest.DeleteAclsFilter;
import io.tidemark.broker.protocol.message.DeleteAclsResponse;
import io.tidemark.broker.protocol.metadata.FeatureLevelRecord;
import io.tidemark.broker.types.FolderNames;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AclChangesTest {
    private final AclChanges changes = changes("org.apache.kafka.metadata.authorizer.StandardAuthorizer");
    private MetadataImage image = MetadataImage.EMPTY;

    private static AclChanges changes(String authorizer) {
        ControllerSettings settings = new ControllerSettings(
                1,
                "cluster",
                BrokerConfigs.DEFINITION.parse(Map.of("authorizer.class.name", authorizer)),
                Policies.NONE,
                FolderNames.UNLIMITED);
        return new AclChanges(settings, new SplittableRandom(1));
    }

    private static AclCreation read(String topic) {
        return new AclCreation()
                .setResourceType(ResourceType.TOPIC.code())
                .setResourceName(topic)
                .setResourcePatternType(PatternType.LITERAL.code())
                .setPrincipal("User:billing")
                .setHost("*")
                .setOperation(AclOperation.READ.code())
                .setPermissionType(Permission.ALLOW.code());
    }

    private static DeleteAclsFilter ofTopic(String topic) {
        return new DeleteAclsFilter()
                .setResourceTypeFilter(ResourceType.TOPIC.code())
                .setResourceNameFilter(topic)
                .setPrincipalFilter(null)
                .setHostFilter(null)
                .setPatternTypeFilter(PatternType.ANY.code())
                .setOperation(AclOperation.ANY.code())
                .setPermissionType(Permission.ANY.code());
    }

    private List<ErrorCode> create(AclCreation... creations) {
        return create(List.of(creations));
    }

    private List<ErrorCode> create(List<AclCreation> creations) {
        CommandResult<ApiMessage, CreateAclsResponse> result =
                changes.create(new CreateAclsRequest().setCreations(creations), image);
        replay(result.records());
        return result.reply().results().stream()
                .map(AclCreationResult::errorCode)
                .map(ErrorCode::forCode)
                .toList();
    }

    private DeleteAclsResponse delete(DeleteAclsFilter... filters) {
        CommandResult<ApiMessage, DeleteAclsResponse> result =
                changes.delete(new DeleteAclsRequest().setFilters(List.of(filters)), image);
        replay(result.records());
        return result.reply();
    }

    private void replay(List<ApiMessage> records) {
        MetadataDelta delta = new MetadataDelta(image);
        records.forEach(record -> delta.replay(image.lastOffset() + 1, 1, record));
        image = delta.apply();
    }

    private int count() {
        return image.carried().accessControlEntries().size();
    }

    @Test
    void createsAnAclOnceHoweverOftenItIsRequested() {
        assertThat(create(read("orders"), read("orders"))).containsOnly(ErrorCode.NONE);
        assertThat(create(read("orders"))).containsOnly(ErrorCode.NONE);

        assertThat(count()).isEqualTo(1);
    }

    @Test
    void refusesInvalidAclsAndCreatesTheOthers() {
        assertThat(create(
                        read("orders"),
                        read(""),
                        read("orders").setPrincipal("billing"),
                        read("orders").setOperation(AclOperation.ANY.code()),
                        read("orders").setResourcePatternType(PatternType.MATCH.code()),
                        read("orders").setResourceType(ResourceType.CLUSTER.code()),
                        read("orders").setHost("")))
                .startsWith(ErrorCode.NONE)
                .filteredOn(ErrorCode.INVALID_REQUEST::equals)
                .hasSize(6);
        assertThat(count()).isEqualTo(1);
    }

    @Test
    void refusesRangesOfHostsUntilTheMetadataVersionHasThem() {
        assertThat(create(read("orders").setHost("10.0.0.0/8"))).containsExactly(ErrorCode.UNSUPPORTED_VERSION);

        replay(List.of(new FeatureLevelRecord().setName("metadata.version").setFeatureLevel((short) 32)));

        assertThat(create(read("orders").setHost("10.0.0.0/8"), read("orders").setHost("10.0.0.0/99")))
                .containsExactly(ErrorCode.NONE, ErrorCode.INVALID_REQUEST);
    }

    @Test
    void deletesWhatMatchesAnyFilterAndReportsItForEach() {
        create(read("orders"), read("bills"));

        DeleteAclsResponse response = delete(ofTopic("orders"), ofTopic(null));

        assertThat(response.filterResults())
                .extracting(result -> result.matchingAcls().size())
                .containsExactly(1, 2);
        assertThat(count()).isZero();
    }

    /** KAFKA-19411: a part of such a request was once carried out. */
    @Test
    void refusesToDeleteMoreThanARequestMay() {
        create(IntStream.range(0, 10_000).mapToObj(i -> read("a" + i)).toList());
        create(read("b"));

        assertThat(delete(ofTopic(null)).filterResults())
                .extracting(result -> ErrorCode.forCode(result.errorCode()))
                .containsExactly(ErrorCode.INVALID_REQUEST);
        assertThat(count()).isEqualTo(10_001);
    }

    @Test
    void snapshotsContainTheAcls() {
        create(read("orders"));
        MetadataDelta loaded = new MetadataDelta(MetadataImage.EMPTY);

        ImageRecords.of(image).forEach(record -> loaded.replay(0, 1, record));

        assertThat(loaded.apply().carried()).isEqualTo(image.carried());
    }

    @Test
    void needsAnAuthorizer() {
        CreateAclsRequest request = new CreateAclsRequest().setCreations(List.of(read("orders")));

        CommandResult<ApiMessage, CreateAclsResponse> result = changes("").create(request, image);

        assertThat(result.records()).isEmpty();
        assertThat(result.reply().results().get(0).errorCode()).isEqualTo(ErrorCode.SECURITY_DISABLED.code());
    }
}
