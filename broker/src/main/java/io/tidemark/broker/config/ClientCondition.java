package io.tidemark.broker.config;

import io.tidemark.broker.pattern.BoundedPattern;
import java.util.List;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * A condition for the clients of a metrics subscription (KIP-714), for example {@code client_id=orders-.*}.
 *
 * @param property the property of the client; one of {@link #PROPERTIES}
 * @param pattern matches the whole value of the property
 */
public record ClientCondition(String property, BoundedPattern pattern) {
    public static final String INSTANCE_ID = "client_instance_id";
    public static final String CLIENT_ID = "client_id";
    public static final String SOFTWARE_NAME = "client_software_name";
    public static final String SOFTWARE_VERSION = "client_software_version";
    public static final String SOURCE_ADDRESS = "client_source_address";
    public static final String SOURCE_PORT = "client_source_port";

    /** The properties of a client that a condition can name. */
    public static final List<String> PROPERTIES =
            List.of(INSTANCE_ID, CLIENT_ID, SOFTWARE_NAME, SOFTWARE_VERSION, SOURCE_ADDRESS, SOURCE_PORT);

    /** Parses a condition. Returns null if it is invalid. */
    public static @Nullable ClientCondition parse(String text) {
        int equalsSign = text.indexOf('=');
        if (equalsSign < 0 || equalsSign == text.length() - 1 || text.indexOf('=', equalsSign + 1) >= 0) {
            return null;
        }
        String property = text.substring(0, equalsSign).trim();
        if (!PROPERTIES.contains(property)) {
            return null;
        }
        try {
            return new ClientCondition(
                    property,
                    BoundedPattern.ofJava(text.substring(equalsSign + 1).trim()));
        } catch (PatternSyntaxException e) {
            return null;
        }
    }

    /** Returns what is wrong with the pattern of a condition, as a remark in parentheses; empty if it is valid. */
    static String remarkOnPattern(String text) {
        try {
            BoundedPattern.ofJava(text.substring(text.indexOf('=') + 1).trim());
            return "";
        } catch (PatternSyntaxException e) {
            return " (" + e.getDescription() + ")";
        }
    }

    /** Returns whether a value of the property fulfils the condition. A client without the property does not. */
    public boolean isFulfilledBy(@Nullable String value) {
        return value != null && pattern.matches(value);
    }
}
