package io.tidemark.internal.explain.causes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.internal.content.logged.RootCause;
import io.tidemark.internal.support.text.RecordText;
import io.tidemark.state.ReplicaRecord.Header;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads why a record was set aside. Spring, Connect, Streams and Quarkus put the error into headers. */
public final class DeadLetterReason {
    private static final Pattern MESSAGE = Pattern.compile("(?i).*(exception[._-]message|dead-letter-reason)");
    private static final int LONGEST = 300;

    private DeadLetterReason() {}

    /** Returns the root cause if a header has a stack trace, and else the message. A record that was retried may have several. */
    public static Optional<String> in(List<Header> headers) {
        return textsOf(headers.stream())
                .flatMap(text -> RootCause.inTrace(text).stream())
                .reduce((earlier, later) -> later)
                .or(() -> textsOf(headers.stream()
                                .filter(header -> MESSAGE.matcher(header.name()).matches()))
                        .reduce((earlier, later) -> later))
                .map(reason -> RecordText.legible(RootCause.shortened(reason, LONGEST)));
    }

    private static Stream<String> textsOf(Stream<Header> headers) {
        return headers.flatMap(header -> Stream.ofNullable(header.value())).map(value -> new String(value, UTF_8));
    }
}
