package io.tidemark.internal.nodes.plugins;

import io.tidemark.broker.acl.Acl;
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
import io.tidemark.broker.protocol.message.DescribeAclsRequest;
import io.tidemark.broker.protocol.message.DescribeAclsResponse;
import io.tidemark.broker.protocol.message.DescribeAclsResponse.AclDescription;
import io.tidemark.broker.protocol.message.DescribeAclsResponse.DescribeAclsResource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.InvalidPrincipalTypeException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.apache.kafka.server.authorizer.AclDeleteResult.AclBindingDeleteResult;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.Authorizer;

/** Answers the requests for ACLs with an authorizer that keeps them itself. */
final class AclRequests {
    /** The errors that a change of ACLs can have. Kafka's own table is not part of its public API. */
    private static final Map<Class<? extends ApiException>, ErrorCode> ERRORS = Map.of(
            ClusterAuthorizationException.class, ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
            InvalidPrincipalTypeException.class, ErrorCode.INVALID_PRINCIPAL_TYPE,
            InvalidRequestException.class, ErrorCode.INVALID_REQUEST,
            PolicyViolationException.class, ErrorCode.POLICY_VIOLATION,
            SecurityDisabledException.class, ErrorCode.SECURITY_DISABLED,
            TimeoutException.class, ErrorCode.REQUEST_TIMED_OUT,
            UnsupportedVersionException.class, ErrorCode.UNSUPPORTED_VERSION);

    private AclRequests() {}

    static CompletionStage<? extends ApiMessage> answer(
            Authorizer authorizer, AuthorizableRequestContext client, ApiMessage request) {
        if (request instanceof CreateAclsRequest create) {
            List<AclBinding> bindings =
                    create.creations().stream().map(AclRequests::bindingOf).toList();
            return all(authorizer.createAcls(client, bindings), AclRequests::created)
                    .thenApply(results -> new CreateAclsResponse().setResults(results));
        }
        if (request instanceof DeleteAclsRequest delete) {
            List<AclBindingFilter> filters =
                    delete.filters().stream().map(AclRequests::filterOf).toList();
            return all(authorizer.deleteAcls(client, filters), AclRequests::deleted)
                    .thenApply(results -> new DeleteAclsResponse().setFilterResults(results));
        }
        DescribeAclsRequest describe = (DescribeAclsRequest) request;
        return CompletableFuture.completedFuture(described(authorizer.acls(filterOf(new DeleteAclsFilter()
                .setResourceTypeFilter(describe.resourceTypeFilter())
                .setResourceNameFilter(describe.resourceNameFilter())
                .setPatternTypeFilter(describe.patternTypeFilter())
                .setPrincipalFilter(describe.principalFilter())
                .setHostFilter(describe.hostFilter())
                .setOperation(describe.operation())
                .setPermissionType(describe.permissionType())))));
    }

    private static <T, R> CompletableFuture<List<R>> all(
            List<? extends CompletionStage<T>> stages, Function<T, R> translate) {
        List<CompletableFuture<R>> results = stages.stream()
                .map(stage -> stage.toCompletableFuture().thenApply(translate))
                .toList();
        return CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> results.stream().map(CompletableFuture::join).toList());
    }

    static AclBinding bindingOf(Acl acl) {
        return bindingOf(new AclCreation()
                .setResourceType(acl.type().code())
                .setResourceName(acl.name())
                .setResourcePatternType(acl.patternType().code())
                .setPrincipal(acl.principal())
                .setHost(acl.host())
                .setOperation(acl.operation().code())
                .setPermissionType(acl.permission().code()));
    }

    private static AclBinding bindingOf(AclCreation acl) {
        return new AclBinding(
                new ResourcePattern(
                        ResourceType.fromCode(acl.resourceType()),
                        acl.resourceName(),
                        PatternType.fromCode(acl.resourcePatternType())),
                new AccessControlEntry(
                        acl.principal(),
                        acl.host(),
                        AclOperation.fromCode(acl.operation()),
                        AclPermissionType.fromCode(acl.permissionType())));
    }

    private static AclBindingFilter filterOf(DeleteAclsFilter filter) {
        return new AclBindingFilter(
                new ResourcePatternFilter(
                        ResourceType.fromCode(filter.resourceTypeFilter()),
                        filter.resourceNameFilter(),
                        PatternType.fromCode(filter.patternTypeFilter())),
                new AccessControlEntryFilter(
                        filter.principalFilter(),
                        filter.hostFilter(),
                        AclOperation.fromCode(filter.operation()),
                        AclPermissionType.fromCode(filter.permissionType())));
    }

    private static AclCreationResult created(AclCreateResult result) {
        return new AclCreationResult()
                .setErrorCode(codeOf(result.exception()))
                .setErrorMessage(result.exception().map(Throwable::getMessage).orElse(null));
    }

    private static DeleteAclsFilterResult deleted(AclDeleteResult result) {
        return new DeleteAclsFilterResult()
                .setErrorCode(codeOf(result.exception()))
                .setErrorMessage(result.exception().map(Throwable::getMessage).orElse(null))
                .setMatchingAcls(result.aclBindingDeleteResults().stream()
                        .map(AclRequests::deleted)
                        .toList());
    }

    private static DeleteAclsMatchingAcl deleted(AclBindingDeleteResult result) {
        ResourcePattern pattern = result.aclBinding().pattern();
        AccessControlEntry entry = result.aclBinding().entry();
        return new DeleteAclsMatchingAcl()
                .setErrorCode(codeOf(result.exception()))
                .setErrorMessage(result.exception().map(Throwable::getMessage).orElse(null))
                .setResourceType(pattern.resourceType().code())
                .setResourceName(pattern.name())
                .setPatternType(pattern.patternType().code())
                .setPrincipal(entry.principal())
                .setHost(entry.host())
                .setOperation(entry.operation().code())
                .setPermissionType(entry.permissionType().code());
    }

    private static DescribeAclsResponse described(Iterable<AclBinding> bindings) {
        Map<ResourcePattern, DescribeAclsResource> resources = new LinkedHashMap<>();
        for (AclBinding binding : bindings) {
            AccessControlEntry entry = binding.entry();
            resources
                    .computeIfAbsent(
                            binding.pattern(),
                            pattern -> new DescribeAclsResource()
                                    .setResourceType(pattern.resourceType().code())
                                    .setResourceName(pattern.name())
                                    .setPatternType(pattern.patternType().code()))
                    .acls()
                    .add(new AclDescription()
                            .setPrincipal(entry.principal())
                            .setHost(entry.host())
                            .setOperation(entry.operation().code())
                            .setPermissionType(entry.permissionType().code()));
        }
        return new DescribeAclsResponse().setResources(new ArrayList<>(resources.values()));
    }

    private static short codeOf(Optional<ApiException> failure) {
        return failure.map(exception -> ERRORS.entrySet().stream()
                        .filter(error -> error.getKey().isInstance(exception))
                        .map(Map.Entry::getValue)
                        .findAny()
                        .orElse(ErrorCode.UNKNOWN_SERVER_ERROR))
                .orElse(ErrorCode.NONE)
                .code();
    }
}
