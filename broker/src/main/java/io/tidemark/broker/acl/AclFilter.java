package io.tidemark.broker.acl;

import org.jspecify.annotations.Nullable;

/**
 * A filter for ACLs, as in DescribeAcls and DeleteAcls requests. A null matches everything.
 *
 * @param type the type, or ANY
 * @param name the resource name
 * @param patternType the pattern type, ANY, or MATCH for all ACLs that apply to the resource of this name
 * @param principal the principal
 * @param host the host, compared as text
 * @param operation the operation, or ANY
 * @param permission the permission, or ANY
 */
@org.jetbrains.annotations.ApiStatus.Internal
public record AclFilter(
        ResourceType type,
        @Nullable String name,
        PatternType patternType,
        @Nullable String principal,
        @Nullable String host,
        AclOperation operation,
        Permission permission) {
    /** Returns true if one of the codes in the filter is unknown to this broker. */
    public boolean isUnknown() {
        return type == ResourceType.UNKNOWN
                || patternType == PatternType.UNKNOWN
                || operation == AclOperation.UNKNOWN
                || permission == Permission.UNKNOWN;
    }

    public boolean matches(Acl acl) {
        return (type == ResourceType.ANY || type == acl.type())
                && matchesName(acl)
                && (principal == null || principal.equals(acl.principal()))
                && (host == null || host.equals(acl.host()))
                && (operation == AclOperation.ANY || operation == acl.operation())
                && (permission == Permission.ANY || permission == acl.permission());
    }

    private boolean matchesName(Acl acl) {
        boolean isOfPatternType =
                patternType == PatternType.ANY || patternType == PatternType.MATCH || patternType == acl.patternType();
        if (!isOfPatternType || name == null) {
            return isOfPatternType;
        }
        if (patternType != PatternType.MATCH) {
            return name.equals(acl.name());
        }
        return acl.patternType() == PatternType.PREFIXED
                ? name.startsWith(acl.name())
                : name.equals(acl.name()) || acl.isForEveryName();
    }
}
