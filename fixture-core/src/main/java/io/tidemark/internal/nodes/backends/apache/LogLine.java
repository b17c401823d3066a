package io.tidemark.internal.nodes.backends.apache;

import io.tidemark.broker.faults.event.NodeEvent;
import io.tidemark.broker.faults.event.NodeEvent.ClientRefused;
import io.tidemark.broker.faults.event.NodeEvent.LineLogged;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds events in the output of Apache Kafka: warnings, errors, and what a node has refused to a client. */
final class LogLine {
    /** Options of slf4j-simple that make Kafka log what its authorizer and its network refuse. */
    static final List<String> OPTIONS = List.of(
            "-Dorg.slf4j.simpleLogger.log.kafka.authorizer.logger=info",
            "-Dorg.slf4j.simpleLogger.log.org.apache.kafka.common.network.Selector=info");

    /** The level, the simple name of the class, a dash and the message. */
    private static final Pattern LOGGED = Pattern.compile("(INFO|WARN|ERROR) (\\S+) - (.*)");

    private static final Pattern DENIED =
            Pattern.compile(".*Principal = (\\S+) is Denied operation = (\\S+) from host = (\\S+) on resource ="
                    + " (\\w+):\\w+:(.*) for request = .* based on rule (.*)");

    private static final Pattern NOT_AUTHENTICATED =
            Pattern.compile(".*Failed (?:re-)?authentication with \\S*/([0-9a-f.:]+?)(?::\\d+)? .*\\((.*)\\)");

    private LogLine() {}

    /** Returns the event that a line of the output reports, or null if it reports none. */
    static @Nullable NodeEvent event(String line) {
        Matcher logged = LOGGED.matcher(line);
        if (!logged.matches()) {
            return null;
        }
        String source = logged.group(2);
        String message = logged.group(3);
        Matcher denied = DENIED.matcher(message);
        if (denied.matches()) {
            String type = denied.group(4).toLowerCase(Locale.ROOT).replace("transactionalid", "transactional id");
            return new ClientRefused(
                    source,
                    denied.group(1) + " at " + denied.group(3) + " may not "
                            + denied.group(2).toUpperCase(Locale.ROOT) + " "
                            + (type.equals("cluster") ? "the cluster" : type + " " + denied.group(5)) + ": "
                            + denied.group(6));
        }
        Matcher notAuthenticated = NOT_AUTHENTICATED.matcher(message);
        if (notAuthenticated.matches()) {
            return new ClientRefused(
                    source,
                    "A client at " + notAuthenticated.group(1) + " may not log in: " + notAuthenticated.group(2));
        }
        return logged.group(1).equals("INFO") ? null : new LineLogged(logged.group(1), source, message);
    }
}
