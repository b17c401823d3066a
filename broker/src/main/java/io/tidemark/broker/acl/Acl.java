package io.tidemark.broker.acl;

import io.tidemark.broker.protocol.metadata.AccessControlEntryRecord;
import io.tidemark.broker.types.KafkaPrincipal;
import io.tidemark.broker.types.Uuid;
import java.util.Locale;

/**
 * An access control list entry: it allows or denies a principal an operation on the resources that match a pattern.
 *
 * @param type the type of the resources
 * @param name the name or prefix of the resources
 * @param patternType LITERAL or PREFIXED
 * @param principal {@code User:name}, or {@code User:*} for every user
 * @param host the client's address, a range of addresses such as {@code 10.0.0.0/8} (KIP-1276), or {@code *}
 * @param operation the operation
 * @param permission ALLOW or DENY
 */
@org.jetbrains.annotations.ApiStatus.Internal
public record Acl(
        ResourceType type,
        String name,
        PatternType patternType,
        String principal,
        String host,
        AclOperation operation,
        Permission permission) {
    /** Stands for every resource, principal or host. */
    public static final String WILDCARD = "*";

    private static final String EVERY_USER = "User:*";

    public static Acl of(AccessControlEntryRecord record) {
        return new Acl(
                ResourceType.forCode(record.resourceType()),
                record.resourceName(),
                PatternType.forCode(record.patternType()),
                record.principal(),
                record.host(),
                AclOperation.forCode(record.operation()),
                Permission.forCode(record.permissionType()));
    }

    /** Returns the metadata record that creates this ACL. */
    public AccessControlEntryRecord toRecord(Uuid id) {
        return new AccessControlEntryRecord()
                .setId(id)
                .setResourceType(type.code())
                .setResourceName(name)
                .setPatternType(patternType.code())
                .setPrincipal(principal)
                .setHost(host)
                .setOperation(operation.code())
                .setPermissionType(permission.code());
    }

    /** Returns true if this ACL names the client's principal and host, whatever the resource and the operation. */
    boolean concerns(KafkaPrincipal client, String clientHost) {
        return (principal.equals(EVERY_USER) || isPrincipal(client))
                && (host.equals(WILDCARD) || host.equals(clientHost) || HostRange.contains(host, clientHost));
    }

    /** Compares without creating the text {@code type:name}, because this is called for each ACL of a resource. */
    private boolean isPrincipal(KafkaPrincipal client) {
        int typeLength = client.type().length();
        return principal.length() == typeLength + 1 + client.name().length()
                && principal.startsWith(client.type())
                && principal.charAt(typeLength) == ':'
                && principal.endsWith(client.name());
    }

    /** Returns true if this ACL allows or denies the operation. Only an ALLOW implies other operations. */
    boolean covers(AclOperation asked) {
        return permission == Permission.ALLOW
                ? operation.implies(asked)
                : operation == AclOperation.ALL || operation == asked;
    }

    boolean isForEveryName() {
        return patternType == PatternType.LITERAL && name.equals(WILDCARD);
    }

    /** Returns the ACL as a sentence, for example {@code ALLOW User:billing READ on topic orders from *}. */
    @Override
    public String toString() {
        return permission + " " + principal + " " + operation + " on "
                + type.name().toLowerCase(Locale.ROOT) + " " + name + (patternType == PatternType.PREFIXED ? "*" : "")
                + " from " + host;
    }
}
