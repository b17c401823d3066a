package io.tidemark.internal.audit.origins;

import io.tidemark.internal.audit.origins.Application.Role;

/**
 * Where a client comes from.
 *
 * @param place what follows "the producer" in a sentence, for example {@code created in shop.Audit.open}; empty if unknown
 * @param owner the class or the bean in that place, for example {@code Audit}
 */
public record Origin(Role role, String place, String owner) {
    static final Origin UNKNOWN = new Origin(Role.UNKNOWN, "", "");
    static final Origin FIXTURE = new Origin(Role.TEST, "", "");

    /** Returns a name such as {@code shop.Billing.onOrder}, without the parts that a compiler or the JVM has generated. */
    public static String nameOf(Class<?> type, String method) {
        String owner = type.getName().replaceFirst("\\$\\$.*", "").replace('$', '.');
        if (method.isEmpty() || method.startsWith("<")) {
            return owner;
        }
        return owner + "." + method.replaceFirst("^lambda\\$(.+)\\$\\d+$", "$1");
    }
}
