package io.tidemark.internal.content.security;

import io.tidemark.broker.acl.Acl;
import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.acl.PatternType;
import io.tidemark.broker.acl.Permission;
import io.tidemark.broker.acl.ResourceType;
import java.util.List;

/**
 * The operations that a user is allowed or denied on some resources.
 *
 * <pre>{@code
 * new AclSpec("billing", Permission.ALLOW, List.of(AclOperation.READ), ResourceType.TOPIC, "orders")
 * }</pre>
 *
 * @param user the name of the user, or {@code *} for all users
 * @param permission ALLOW or DENY
 * @param operations the operations, at least one
 * @param type the type of the resources
 * @param name the name of the resource; a prefix if it ends with {@code *}; {@code *} for all resources of the type
 */
public record AclSpec(
        String user, Permission permission, List<AclOperation> operations, ResourceType type, String name) {
    public AclSpec {
        operations = List.copyOf(operations);
        if (operations.isEmpty()) {
            throw new IllegalArgumentException(
                    "No operation is given for user [" + user + "]: name at least one, for example AclOperation.READ");
        }
        if (user.isEmpty() || name.isEmpty()) {
            throw new IllegalArgumentException(
                    "User [" + user + "] and resource [" + name + "] of an ACL need names; write * for all");
        }
    }

    /** Returns the principal of a user, as ACLs contain it. */
    public static String principal(String user) {
        return "User:" + user;
    }

    /** Returns one ACL for each operation. */
    public List<Acl> acls() {
        boolean isPrefix = name.length() > 1 && name.endsWith(Acl.WILDCARD);
        return operations.stream()
                .map(operation -> new Acl(
                        type,
                        isPrefix ? name.substring(0, name.length() - 1) : name,
                        isPrefix ? PatternType.PREFIXED : PatternType.LITERAL,
                        principal(user),
                        Acl.WILDCARD,
                        operation,
                        permission))
                .toList();
    }
}
