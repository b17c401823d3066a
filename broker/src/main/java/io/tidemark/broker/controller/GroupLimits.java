package io.tidemark.broker.controller;

import io.tidemark.broker.config.ConfigValues;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The ranges that the configs of nodes set for the configs of groups. For example, {@code share.session.timeout.ms} is at
 * least {@code group.share.min.session.timeout.ms} and at most {@code group.share.max.session.timeout.ms}.
 */
record GroupLimits(ConfigValues node) {
    private static final String COUNT = "num.";
    private static final String SESSION = "session.timeout.ms";
    private static final String HEARTBEAT = "heartbeat.interval.ms";

    /** Returns why a valid value of a group's config is refused, or null if it is within its range. */
    @Nullable
    String problem(String name, String value, Map<String, String> group) {
        int dot = name.indexOf('.');
        String prefix = "group." + name.substring(0, dot + 1);
        String limited = name.substring(dot + 1);
        if (limited.startsWith(COUNT)) {
            limited = limited.substring(COUNT.length());
        }
        String least = prefix + "min." + limited;
        String most = prefix + "max." + limited;
        if (isLimit(least) && Integer.parseInt(value.trim()) < node.intValue(least)) {
            return "expected at least " + node.intValue(least) + ", the value of " + least;
        }
        if (isLimit(most) && Integer.parseInt(value.trim()) > node.intValue(most)) {
            return "expected at most " + node.intValue(most) + ", the value of " + most;
        }
        if (limited.equals(SESSION) || limited.equals(HEARTBEAT)) {
            String protocol = name.substring(0, dot + 1);
            int heartbeatMs = effective(protocol + HEARTBEAT, group);
            int sessionMs = effective(protocol + SESSION, group);
            if (heartbeatMs >= sessionMs) {
                return "expected " + protocol + HEARTBEAT + " [" + heartbeatMs + "] to be less than " + protocol
                        + SESSION + " [" + sessionMs + "]";
            }
        }
        return null;
    }

    private int effective(String name, Map<String, String> group) {
        String own = group.get(name);
        return own == null ? node.intValue("group." + name) : Integer.parseInt(own.trim());
    }

    private boolean isLimit(String name) {
        return node.definition().key(name) != null;
    }
}
