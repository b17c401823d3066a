package io.tidemark.registry.internal.http;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the header {@code Authorization} of each request must have.
 *
 * @param scheme empty if no login is needed
 * @param isValid checks what follows the scheme
 */
public record Login(String scheme, Predicate<String> isValid) {
    public static final Login NONE = new Login("", credentials -> true);

    /** @param passwords by user */
    public static Login basic(Map<String, String> passwords) {
        return new Login("Basic", credentials -> {
            try {
                String[] parts =
                        new String(Base64.getDecoder().decode(credentials), StandardCharsets.UTF_8).split(":", 2);
                return parts.length == 2 && parts[1].equals(passwords.get(parts[0]));
            } catch (IllegalArgumentException noBase64) {
                return false;
            }
        });
    }

    public static Login bearer(Predicate<String> isToken) {
        return new Login("Bearer", isToken);
    }

    /** The messages never show the header, which may have a real password. */
    void check(@Nullable String header) {
        if (scheme.isEmpty()) {
            return;
        }
        String[] parts = String.valueOf(header).strip().split(" +", 2);
        if (parts.length < 2 || !parts[0].equalsIgnoreCase(scheme)) {
            throw Denial.unauthorized("Unauthorized: the request has no header [Authorization: " + scheme
                    + " ...]; cluster.clientConfig() has the settings for the login");
        }
        if (!isValid.test(parts[1])) {
            throw Denial.unauthorized("Unauthorized: the "
                    + (scheme.equals("Basic") ? "user or the password is wrong" : "token is wrong or has expired"));
        }
    }
}
