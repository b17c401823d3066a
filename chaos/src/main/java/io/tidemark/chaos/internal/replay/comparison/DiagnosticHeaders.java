package io.tidemark.chaos.internal.replay.comparison;

import io.tidemark.chaos.internal.engine.http.TraceHeaders;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The headers that describe one attempt for those who run the application, and say nothing about what was written. */
final class DiagnosticHeaders {
    /** Those of Spring Kafka, Spring Cloud Stream, Connect and Streams. The class of the exception is compared. */
    private static final String EXCEPTION =
            "(?:(?:kafka_(?:dlt-)?(?:key-)?|x-)exception-|__(?:connect|streams)\\.errors\\.(?:exception\\.)?)(?:message|stacktrace)";

    private static final Pattern PATH =
            Pattern.compile("(?is)header\\.(?:(" + TraceHeaders.NAMES + ")|" + EXCEPTION + ")(?:[.\\[].*)?");

    private DiagnosticHeaders() {}

    /** Returns the rule by which a field is left out, as a clause; nothing if it is compared. */
    static Optional<String> ruleFor(String path) {
        return Optional.of(PATH.matcher(path))
                .filter(Matcher::matches)
                .map(
                        header -> header.group(1) != null
                                ? "trace headers have no effect, so they are not compared"
                                : "the message and the stack trace of an exception in a header have no effect, so they are not compared");
    }
}
