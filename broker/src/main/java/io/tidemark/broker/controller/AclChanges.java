package io.tidemark.broker.controller;

import static io.tidemark.broker.controller.Rejection.require;

import io.tidemark.broker.acl.Acl;
import io.tidemark.broker.acl.AclFilter;
import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.acl.HostRange;
import io.tidemark.broker.acl.PatternType;
import io.tidemark.broker.acl.Permission;
import io.tidemark.broker.acl.ResourceType;
import io.tidemark.broker.coordinator.CommandResult;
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
import io.tidemark.broker.protocol.message.DeleteAclsResponse.DeleteAclsFilterResult;
import io.tidemark.broker.protocol.message.DeleteAclsResponse.DeleteAclsMatchingAcl;
import io.tidemark.broker.protocol.metadata.AccessControlEntryRecord;
import io.tidemark.broker.protocol.metadata.RemoveAccessControlEntryRecord;
import io.tidemark.broker.types.Uuid;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Decides on CreateAcls and DeleteAcls. */
final class AclChanges {
    /** The number of records that one request may cause. */
    private static final int MAX_RECORDS = 10_000;

    private static final String NO_AUTHORIZER =
            "The cluster has no authorizer; set authorizer.class.name on every node to use ACLs";

    private final ControllerSettings settings;
    private final RandomGenerator random;

    AclChanges(ControllerSettings settings, RandomGenerator random) {
        this.settings = settings;
        this.random = random;
    }

    /** Creates ACLs. Each one succeeds or fails on its own; one that exists already succeeds. */
    CommandResult<ApiMessage, CreateAclsResponse> create(CreateAclsRequest request, MetadataImage image) {
        if (!settings.hasAuthorizer()) {
            return CommandResult.of(refuseAll(request, ErrorCode.SECURITY_DISABLED, NO_AUTHORIZER));
        }
        Set<Acl> known = new LinkedHashSet<>();
        image.carried().accessControlEntries().forEach(record -> known.add(Acl.of(record)));
        CreateAclsResponse response = new CreateAclsResponse();
        List<ApiMessage> records = new ArrayList<>();
        for (AclCreation creation : request.creations()) {
            AclCreationResult result = new AclCreationResult();
            response.results().add(result);
            try {
                Acl acl = acl(creation);
                check(acl, image);
                if (known.add(acl)) {
                    records.add(acl.toRecord(Uuid.random(random)));
                }
            } catch (Rejection rejection) {
                result.setErrorCode(rejection.error().code()).setErrorMessage(rejection.reason());
            }
        }
        return records.size() > MAX_RECORDS
                ? CommandResult.of(refuseAll(
                        request,
                        ErrorCode.POLICY_VIOLATION,
                        "The request creates " + records.size() + " ACLs; expected at most " + MAX_RECORDS))
                : new CommandResult<>(records, response);
    }

    private static CreateAclsResponse refuseAll(CreateAclsRequest request, ErrorCode error, String message) {
        CreateAclsResponse response = new CreateAclsResponse();
        request.creations()
                .forEach(creation -> response.results()
                        .add(new AclCreationResult().setErrorCode(error.code()).setErrorMessage(message)));
        return response;
    }

    private static Acl acl(AclCreation creation) {
        return new Acl(
                ResourceType.forCode(creation.resourceType()),
                creation.resourceName(),
                PatternType.forCode(creation.resourcePatternType()),
                creation.principal(),
                creation.host(),
                AclOperation.forCode(creation.operation()),
                Permission.forCode(creation.permissionType()));
    }

    private static void check(Acl acl, MetadataImage image) {
        require(
                acl.type() != ResourceType.UNKNOWN && acl.type() != ResourceType.ANY,
                "Resource type is [" + acl.type() + "]; expected one type, for example TOPIC");
        require(
                acl.patternType() == PatternType.LITERAL || acl.patternType() == PatternType.PREFIXED,
                "Pattern type is [" + acl.patternType() + "]; expected LITERAL or PREFIXED");
        require(
                acl.operation() != AclOperation.UNKNOWN && acl.operation() != AclOperation.ANY,
                "Operation is [" + acl.operation() + "]; expected one operation, for example READ, or ALL");
        require(
                acl.permission() == Permission.ALLOW || acl.permission() == Permission.DENY,
                "Permission type is [" + acl.permission() + "]; expected ALLOW or DENY");
        require(!acl.name().isEmpty(), "The resource name is empty; expected a name, a prefix, or * for all");
        require(
                acl.type() != ResourceType.CLUSTER || acl.name().equals(ResourceType.CLUSTER_NAME),
                "The cluster is named [" + acl.name() + "]; expected " + ResourceType.CLUSTER_NAME);
        require(
                acl.principal().indexOf(':') >= 0,
                "Principal is [" + acl.principal() + "]; expected type:name, for example User:billing");
        checkHost(acl.host(), image);
    }

    private static void checkHost(String host, MetadataImage image) {
        require(!host.isEmpty(), "The host is empty; expected an IP address, a range, or * for all");
        if (!HostRange.isRange(host)) {
            return;
        }
        if (image.featureLevel(ControllerFeatures.METADATA_VERSION) < MetadataVersions.WITH_HOST_RANGES) {
            throw new Rejection(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "Host is [" + host + "]; ranges need metadata.version "
                            + MetadataVersions.nameOf(MetadataVersions.WITH_HOST_RANGES) + " or later");
        }
        String problem = HostRange.problem(host);
        require(problem == null, "Host " + problem);
    }

    /** Deletes the ACLs that match filters. A request for too many is refused as a whole (KAFKA-19411). */
    CommandResult<ApiMessage, DeleteAclsResponse> delete(DeleteAclsRequest request, MetadataImage image) {
        if (!settings.hasAuthorizer()) {
            return CommandResult.of(refuseAll(request, ErrorCode.SECURITY_DISABLED, NO_AUTHORIZER));
        }
        DeleteAclsResponse response = new DeleteAclsResponse();
        Map<Uuid, ApiMessage> removals = new LinkedHashMap<>();
        List<AccessControlEntryRecord> entries = image.carried().accessControlEntries();
        for (DeleteAclsFilter asked : request.filters()) {
            AclFilter filter = filter(asked);
            if (filter.isUnknown()) {
                response.filterResults()
                        .add(failed(ErrorCode.INVALID_REQUEST, "The filter has a type or operation that is unknown"));
                continue;
            }
            DeleteAclsFilterResult result = new DeleteAclsFilterResult();
            response.filterResults().add(result);
            for (AccessControlEntryRecord entry : entries) {
                if (filter.matches(Acl.of(entry))) {
                    removals.put(entry.id(), new RemoveAccessControlEntryRecord().setId(entry.id()));
                    result.matchingAcls().add(matching(entry));
                }
            }
        }
        return removals.size() > MAX_RECORDS
                ? CommandResult.of(refuseAll(
                        request,
                        ErrorCode.INVALID_REQUEST,
                        "The filters match " + removals.size() + " ACLs; expected at most " + MAX_RECORDS
                                + " in one request. Use narrower filters"))
                : new CommandResult<>(List.copyOf(removals.values()), response);
    }

    private static DeleteAclsResponse refuseAll(DeleteAclsRequest request, ErrorCode error, String message) {
        DeleteAclsResponse response = new DeleteAclsResponse();
        request.filters().forEach(filter -> response.filterResults().add(failed(error, message)));
        return response;
    }

    private static DeleteAclsFilterResult failed(ErrorCode error, @Nullable String message) {
        return new DeleteAclsFilterResult().setErrorCode(error.code()).setErrorMessage(message);
    }

    private static AclFilter filter(DeleteAclsFilter filter) {
        return new AclFilter(
                ResourceType.forCode(filter.resourceTypeFilter()),
                filter.resourceNameFilter(),
                PatternType.forCode(filter.patternTypeFilter()),
                filter.principalFilter(),
                filter.hostFilter(),
                AclOperation.forCode(filter.operation()),
                Permission.forCode(filter.permissionType()));
    }

    private static DeleteAclsMatchingAcl matching(AccessControlEntryRecord entry) {
        return new DeleteAclsMatchingAcl()
                .setResourceType(entry.resourceType())
                .setResourceName(entry.resourceName())
                .setPatternType(entry.patternType())
                .setPrincipal(entry.principal())
                .setHost(entry.host())
                .setOperation(entry.operation())
                .setPermissionType(entry.permissionType());
    }
}
