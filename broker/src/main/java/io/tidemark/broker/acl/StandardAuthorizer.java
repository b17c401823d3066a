package io.tidemark.broker.acl;

import io.tidemark.broker.types.KafkaPrincipal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides like Kafka's {@code StandardAuthorizer}. A super user may do everything. Otherwise, of all ACLs that match the
 * resource, the principal, the host and the operation, any DENY wins, then any ALLOW. Without a match, the operation is
 * denied, unless the resource has no ACL at all and {@code allow.everyone.if.no.acl.found} is true.
 */
@org.jetbrains.annotations.ApiStatus.Internal
public final class StandardAuthorizer {
    /** The name of Kafka's class, by which {@code authorizer.class.name} selects this authorizer. */
    public static final String CLASS_NAME = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    /** The resource name with which Kafka checks whether a client may use any resource of a type. */
    private static final String ANY_NAME = "hardcode";

    private final Set<KafkaPrincipal> superUsers;
    private final boolean allowsUnprotected;

    /** @param allowsUnprotected {@code allow.everyone.if.no.acl.found} */
    public StandardAuthorizer(Set<KafkaPrincipal> superUsers, boolean allowsUnprotected) {
        this.superUsers = new LinkedHashSet<>(superUsers);
        this.allowsUnprotected = allowsUnprotected;
    }

    public boolean isSuperUser(KafkaPrincipal principal) {
        return superUsers.contains(principal);
    }

    /** @param host the client's IP address */
    public Verdict decide(
            AclSet acls,
            KafkaPrincipal principal,
            String host,
            AclOperation operation,
            ResourceType type,
            String name) {
        if (isSuperUser(principal)) {
            return Verdict.SUPER_USER;
        }
        Search search = new Search();
        acls.forEachMatching(type, name, acl -> {
            search.isProtected = true;
            if (acl.covers(operation) && acl.concerns(principal, host)) {
                search.found(acl);
            }
        });
        if (search.decisive != null) {
            return Verdict.of(search.decisive);
        }
        return allowsUnprotected && !search.isProtected ? Verdict.UNPROTECTED : Verdict.NOT_ALLOWED;
    }

    /** The ACLs found so far. */
    private static final class Search {
        private boolean isProtected;
        private @Nullable Acl decisive;

        private void found(Acl acl) {
            if (decisive == null || acl.permission() != Permission.ALLOW) {
                decisive = acl;
            }
        }
    }

    /**
     * Returns true if the client may carry out the operation on at least one resource of the type (KIP-679). No such
     * resource needs to exist.
     */
    public boolean allowsAny(
            AclSet acls, KafkaPrincipal principal, String host, AclOperation operation, ResourceType type) {
        if (decide(acls, principal, host, operation, type, ANY_NAME).isAllowed()) {
            return true;
        }
        List<Acl> allowing = new ArrayList<>();
        List<Acl> denying = new ArrayList<>();
        for (Acl acl : acls.all()) {
            // Here, as in Kafka, no operation implies another one.
            if (acl.type() == type
                    && (acl.operation() == operation || acl.operation() == AclOperation.ALL)
                    && acl.concerns(principal, host)) {
                (acl.permission() == Permission.ALLOW ? allowing : denying).add(acl);
            }
        }
        return denying.stream().noneMatch(Acl::isForEveryName)
                && allowing.stream().anyMatch(allow -> denying.stream().noneMatch(deny -> deniesAll(deny, allow)));
    }

    /** Returns true if one ACL denies every resource that the other one allows. */
    private static boolean deniesAll(Acl deny, Acl allow) {
        if (allow.isForEveryName()) {
            return false;
        }
        return deny.patternType() == PatternType.PREFIXED
                ? allow.name().startsWith(deny.name())
                : allow.patternType() == PatternType.LITERAL && allow.name().equals(deny.name());
    }
}
