package io.tidemark.internal.lifecycle;

import io.tidemark.broker.acl.Acl;
import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.acl.PatternType;
import io.tidemark.broker.acl.Permission;
import io.tidemark.broker.acl.ResourceType;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.CreateAclsRequest;
import io.tidemark.broker.protocol.message.CreateAclsRequest.AclCreation;
import io.tidemark.broker.protocol.message.CreateAclsResponse;
import io.tidemark.broker.protocol.message.CreateAclsResponse.AclCreationResult;
import io.tidemark.broker.protocol.message.DeleteAclsRequest;
import io.tidemark.broker.protocol.message.DeleteAclsRequest.DeleteAclsFilter;
import io.tidemark.broker.protocol.message.DeleteAclsResponse;
import io.tidemark.broker.protocol.message.DeleteAclsResponse.DeleteAclsFilterResult;
import io.tidemark.broker.protocol.message.DescribeAclsRequest;
import io.tidemark.broker.protocol.message.DescribeAclsResponse;
import io.tidemark.broker.protocol.message.DescribeAclsResponse.AclDescription;
import io.tidemark.broker.protocol.message.DescribeAclsResponse.DescribeAclsResource;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.state.NodeState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Creates and deletes ACLs. A change is in force on every running node on return. Thread-safe. */
public final class AclChanges {
    private static final String DESCRIBE = "describe the ACLs";

    private final ClusterNodes nodes;

    AclChanges(ClusterNodes nodes) {
        this.nodes = nodes;
    }

    /** Creates ACLs and returns those that did not exist before. */
    public List<Acl> create(List<Acl> acls) {
        List<Acl> existing = all();
        List<Acl> added = acls.stream().filter(acl -> !existing.contains(acl)).toList();
        if (added.isEmpty()) {
            return added;
        }
        CreateAclsResponse response = nodes.callController(
                new CreateAclsRequest()
                        .setCreations(added.stream().map(AclChanges::creation).toList()),
                CreateAclsResponse.class,
                "create ACLs");
        for (AclCreationResult result : response.results()) {
            check(result.errorCode(), result.errorMessage());
        }
        awaitOnBrokers(known -> known.containsAll(added));
        return added;
    }

    private static AclCreation creation(Acl acl) {
        return new AclCreation()
                .setResourceType(acl.type().code())
                .setResourceName(acl.name())
                .setResourcePatternType(acl.patternType().code())
                .setPrincipal(acl.principal())
                .setHost(acl.host())
                .setOperation(acl.operation().code())
                .setPermissionType(acl.permission().code());
    }

    /** Deletes all ACLs. An authorizer of the user that fails to list any is taken to have none. */
    void deleteAll() {
        DescribeAclsResponse listed = describe();
        if (listed.errorCode() != ErrorCode.UNKNOWN_SERVER_ERROR.code()) {
            delete(acl -> true);
        }
    }

    /** Deletes the ACLs that match a condition, and returns them. */
    public List<Acl> delete(Predicate<Acl> condition) {
        List<Acl> deleted = all().stream().filter(condition).toList();
        if (deleted.isEmpty()) {
            return deleted;
        }
        DeleteAclsResponse response = nodes.callController(
                new DeleteAclsRequest()
                        .setFilters(deleted.stream().map(AclChanges::filter).toList()),
                DeleteAclsResponse.class,
                "delete ACLs");
        for (DeleteAclsFilterResult result : response.filterResults()) {
            check(result.errorCode(), result.errorMessage());
        }
        awaitOnBrokers(known -> Collections.disjoint(known, deleted));
        return deleted;
    }

    /**
     * Waits until every running broker decides by the changed ACLs. Those of Apache Kafka apply them a little later than
     * the rest of the metadata.
     */
    private void awaitOnBrokers(Predicate<List<Acl>> isChanged) {
        Readiness.awaitNewestMetadata(nodes);
        Readiness.awaitNothing(
                nodes,
                () -> nodes.brokers().stream()
                        .filter(broker -> broker.state() == NodeState.RUNNING)
                        .filter(broker -> broker.callUnlessEnded(everything(), DescribeAclsResponse.class, DESCRIBE)
                                .filter(known -> !isChanged.test(aclsIn(known)))
                                .isPresent())
                        .toList(),
                "Brokers still decide by other ACLs",
                nodes.timeoutMs());
    }

    private static DeleteAclsFilter filter(Acl acl) {
        return new DeleteAclsFilter()
                .setResourceTypeFilter(acl.type().code())
                .setResourceNameFilter(acl.name())
                .setPatternTypeFilter(acl.patternType().code())
                .setPrincipalFilter(acl.principal())
                .setHostFilter(acl.host())
                .setOperation(acl.operation().code())
                .setPermissionType(acl.permission().code());
    }

    /** Returns all ACLs of the cluster. */
    public List<Acl> all() {
        Readiness.awaitNewestMetadata(nodes);
        return aclsIn(describe());
    }

    private DescribeAclsResponse describe() {
        return nodes.callBroker(everything(), DescribeAclsResponse.class, DESCRIBE);
    }

    private static DescribeAclsRequest everything() {
        return new DescribeAclsRequest()
                .setResourceTypeFilter(ResourceType.ANY.code())
                .setResourceNameFilter(null)
                .setPatternTypeFilter(PatternType.ANY.code())
                .setPrincipalFilter(null)
                .setHostFilter(null)
                .setOperation(AclOperation.ANY.code())
                .setPermissionType(Permission.ANY.code());
    }

    private static List<Acl> aclsIn(DescribeAclsResponse response) {
        check(response.errorCode(), response.errorMessage());
        List<Acl> all = new ArrayList<>();
        for (DescribeAclsResource resource : response.resources()) {
            resource.acls().forEach(description -> all.add(acl(resource, description)));
        }
        return all;
    }

    private static Acl acl(DescribeAclsResource resource, AclDescription description) {
        return new Acl(
                ResourceType.forCode(resource.resourceType()),
                resource.resourceName(),
                PatternType.forCode(resource.patternType()),
                description.principal(),
                description.host(),
                AclOperation.forCode(description.operation()),
                Permission.forCode(description.permissionType()));
    }

    private static void check(short errorCode, @Nullable String message) {
        if (errorCode == ErrorCode.SECURITY_DISABLED.code()) {
            throw new IllegalStateException("The cluster has no authorizer, so every client may do everything: start it"
                    + " with Cluster.builder().authorizer()");
        }
        if (errorCode != ErrorCode.NONE.code()) {
            throw new ClusterException("Could not change the ACLs: " + ErrorCode.forCode(errorCode)
                    + (message == null ? "" : ", " + message));
        }
    }
}
