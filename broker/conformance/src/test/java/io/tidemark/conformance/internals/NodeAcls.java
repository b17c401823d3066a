package io.tidemark.conformance.internals;

import io.tidemark.broker.faults.control.BrokerCommand;
import io.tidemark.broker.protocol.message.DescribeAclsRequest;
import io.tidemark.broker.protocol.message.DescribeAclsResponse;
import io.tidemark.conformance.cluster.SuiteNode;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Reads the ACLs that one node has applied. */
final class NodeAcls {
    private NodeAcls() {}

    static List<AclBinding> of(SuiteNode node, AclBindingFilter filter) {
        DescribeAclsRequest request = new DescribeAclsRequest()
                .setResourceTypeFilter(filter.patternFilter().resourceType().code())
                .setResourceNameFilter(filter.patternFilter().name())
                .setPatternTypeFilter(filter.patternFilter().patternType().code())
                .setPrincipalFilter(filter.entryFilter().principal())
                .setHostFilter(filter.entryFilter().host())
                .setOperation(filter.entryFilter().operation().code())
                .setPermissionType(filter.entryFilter().permissionType().code());
        DescribeAclsResponse response = (DescribeAclsResponse) node.ask(new BrokerCommand.CallApi(request));
        if (response.errorCode() != 0) {
            throw new IllegalStateException("Node " + node.id() + " did not describe its ACLs: " + response);
        }
        return response.resources().stream().flatMap(NodeAcls::bindings).toList();
    }

    private static Stream<AclBinding> bindings(DescribeAclsResponse.DescribeAclsResource resource) {
        ResourcePattern pattern = new ResourcePattern(
                ResourceType.fromCode(resource.resourceType()),
                resource.resourceName(),
                PatternType.fromCode(resource.patternType()));
        return resource.acls().stream()
                .map(acl -> new AccessControlEntry(
                        acl.principal(),
                        acl.host(),
                        AclOperation.fromCode(acl.operation()),
                        AclPermissionType.fromCode(acl.permissionType())))
                .map(entry -> new AclBinding(pattern, entry));
    }
}
