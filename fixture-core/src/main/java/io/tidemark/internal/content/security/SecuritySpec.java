package io.tidemark.internal.content.security;

import io.tidemark.security.Security;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The declared security of a cluster.
 *
 * <pre>{@code
 * SecuritySpec spec = new SecuritySpec(Security.PLAIN, Map.of("billing", "secret"));
 * }</pre>
 *
 * @param users the password of each user, in the order of their declaration
 */
public record SecuritySpec(Security security, Map<String, String> users) {
    /** The user of clients if a test declares none. */
    private static final String DEFAULT_USER = "test";

    /** The characters that are escaped in the distinguished name of a certificate (RFC 2253). */
    private static final Pattern ESCAPED = Pattern.compile("[,+=\"\\\\<>;#]|^ | $");

    public SecuritySpec {
        if (!users.isEmpty() && !security.hasUsers()) {
            throw new IllegalArgumentException("Users " + users.keySet() + " cannot log in to a cluster with security "
                    + security + ": choose another one, for example " + Security.SCRAM_SHA_512);
        }
        for (String user : users.keySet()) {
            if (security == Security.MUTUAL_TLS && ESCAPED.matcher(user).find()) {
                throw new IllegalArgumentException("User [" + user + "] cannot have a certificate: the name of its"
                        + " principal would differ. Choose a name without spaces at its ends and without , + = \" \\"
                        + " < > ; #");
            }
        }
        Map<String, String> all = new LinkedHashMap<>(users);
        if (all.isEmpty() && security.hasUsers()) {
            all.put(DEFAULT_USER, defaultPassword(DEFAULT_USER));
        }
        users = Collections.unmodifiableMap(all);
    }

    /** Returns the password of a user who is declared without one. */
    public static String defaultPassword(String user) {
        return user + "-secret";
    }

    /** Returns the security and the names of the users, without their passwords. */
    @Override
    public String toString() {
        return security + " for " + users.keySet();
    }
}
