package io.tidemark.broker.acl;

/**
 * The authorizer's decision on one operation.
 *
 * @param isAllowed whether the client may carry it out
 * @param reason the reason, for example {@code no ACL allows it}
 */
@org.jetbrains.annotations.ApiStatus.Internal
public record Verdict(boolean isAllowed, String reason) {
    static final Verdict SUPER_USER = new Verdict(true, "the client is a super user");
    static final Verdict NOT_ALLOWED = new Verdict(false, "no ACL allows it");
    static final Verdict UNPROTECTED =
            new Verdict(true, "no ACL names the resource, and allow.everyone.if.no.acl.found is true");

    private static final Verdict ALLOWED = new Verdict(true, "an ACL allows it");

    /** Returns the verdict of the decisive ACL. Only a denial names it, since most decisions allow. */
    static Verdict of(Acl acl) {
        return acl.permission() == Permission.ALLOW ? ALLOWED : new Verdict(false, "denied by the ACL [" + acl + "]");
    }
}
