package io.tidemark.internal.nodes.plugins;

import io.tidemark.internal.nodes.plugins.TeamPrincipals.Member;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.apache.kafka.server.authorizer.AclDeleteResult.AclBindingDeleteResult;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.authorizer.AuthorizerServerInfo;

/** Lets a team use the resources that begin with its name, and one team manage the cluster. It has one fixed ACL. */
public class TeamAuthorizer implements Authorizer {
    static final AclBinding ACL = new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, "shop.", PatternType.PREFIXED),
            new AccessControlEntry("Team:shop", "*", AclOperation.ALL, AclPermissionType.ALLOW));

    private String managers;
    private boolean trustsAnonymous;

    @Override
    public void configure(Map<String, ?> configs) {
        managers = (String) configs.get("managing.team");
        // Only the nodes of Apache Kafka need that.
        trustsAnonymous = String.valueOf(configs.get("super.users")).contains("User:ANONYMOUS");
    }

    @Override
    public Map<Endpoint, ? extends CompletionStage<Void>> start(AuthorizerServerInfo server) {
        return server.endpoints().stream()
                .collect(Collectors.toMap(endpoint -> endpoint, endpoint -> CompletableFuture.runAsync(() -> {})));
    }

    @Override
    public List<AuthorizationResult> authorize(AuthorizableRequestContext client, List<Action> actions) {
        return actions.stream()
                .map(action -> allows(client, action.resourcePattern())
                        ? AuthorizationResult.ALLOWED
                        : AuthorizationResult.DENIED)
                .toList();
    }

    private boolean allows(AuthorizableRequestContext client, ResourcePattern resource) {
        if (!(client.principal() instanceof Member member)) {
            return trustsAnonymous;
        }
        if (resource.name().equals("crash")) {
            throw new IllegalStateException("on purpose");
        }
        return resource.resourceType() == ResourceType.CLUSTER
                ? member.team.equals(managers)
                : resource.name().startsWith(member.team + ".");
    }

    @Override
    public AuthorizationResult authorizeByResourceType(
            AuthorizableRequestContext client, AclOperation operation, ResourceType type) {
        return client.principal() instanceof Member ? AuthorizationResult.ALLOWED : AuthorizationResult.DENIED;
    }

    /** Refuses every other ACL than its own, with what it knows of the request. */
    @Override
    public List<? extends CompletionStage<AclCreateResult>> createAcls(
            AuthorizableRequestContext client, List<AclBinding> acls) {
        Member member = (Member) client.principal();
        String seen = member.getName() + " of " + member.team + " by " + member.connection + ", request "
                + client.requestType() + " from " + client.clientId() + " on " + client.listenerName();
        return acls.stream()
                .map(acl -> CompletableFuture.supplyAsync(() -> acl.equals(ACL)
                        ? AclCreateResult.SUCCESS
                        : new AclCreateResult(new InvalidRequestException(seen))))
                .toList();
    }

    @Override
    public List<? extends CompletionStage<AclDeleteResult>> deleteAcls(
            AuthorizableRequestContext client, List<AclBindingFilter> filters) {
        return filters.stream()
                .map(filter -> CompletableFuture.completedFuture(new AclDeleteResult(
                        acls(filter).stream().map(AclBindingDeleteResult::new).toList())))
                .toList();
    }

    @Override
    public List<AclBinding> acls(AclBindingFilter filter) {
        return Stream.of(ACL).filter(filter::matches).toList();
    }

    @Override
    public void close() {}
}
