package io.tidemark.internal.content.logged;

import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.support.failures.CauseChain;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An error that an application has logged, as short texts. It holds none of the application's objects.
 *
 * @param nanos when it was logged, by {@link System#nanoTime}
 * @param quote the root cause with the application's line, or the logged message if there is no exception
 * @param context the exception around the root cause, if it says more; otherwise empty
 * @param place the record that the log names
 */
public record LoggedError(
        long nanos,
        String thread,
        Kind kind,
        String quote,
        String context,
        @Nullable Place place) {

    private static final int LONGEST_QUOTE = 400;
    private static final int LONGEST_SEARCHED = 2_000;

    /** A longer line is data and no chain of causes. The thread that logs it must not pay for reading it. */
    private static final int LONGEST_LINE = 5_000;

    /** The ways in which Kafka's clients, Kafka Streams and Spring name a record. */
    private static final List<Pattern> PLACES = List.of(
            Pattern.compile(
                    "topic\\W{1,4}([\\w.-]+)\\W{1,4}partition\\W{1,4}(\\d{1,9})\\W.{0,30}?offset\\W{1,4}(\\d{1,18})"),
            Pattern.compile("(?<![\\w.-])([\\w.-]+)-(\\d{1,9})(?:@| at offset )(\\d{1,18})"));

    private static final List<String> FRAMEWORKS = List.of(
            "org.apache.kafka.",
            "org.springframework.kafka.",
            "org.springframework.cloud.stream.",
            "org.springframework.cloud.function.",
            "io.smallrye.reactive.messaging.",
            "io.micronaut.configuration.kafka.",
            "reactor.kafka.");

    /** Healthy applications log these while they start, rebalance or stop. */
    private static final Set<String> ROUTINE = Set.of(
            "InstanceAlreadyExistsException",
            "InterruptedException",
            "InterruptException",
            "WakeupException",
            "RebalanceInProgressException",
            "TaskMigratedException",
            "DisconnectException",
            "ClosedByInterruptException");

    /** What has gone wrong. */
    public enum Kind {
        /** A listener, a deserializer, a serializer or a stream thread has thrown. */
        PROCESSING,
        /** Kafka Streams has dropped a record. The log has no exception. */
        SKIPPED,
        /** A consumer could not deserialize a record. Only the caller of poll() has the exception. */
        UNREADABLE,
        /** A client has got an error from a broker or has timed out. The cause of that is elsewhere. */
        OF_KAFKA,
        /** A framework around the clients has warned without an exception. It counts only if the application consumes nothing. */
        WARNING,
        /** A client has warned about a connection or an answer, so it runs. */
        NETWORK,
        /** Nothing in it refers to Kafka, or to this cluster. It counts only at a record, or right after one. */
        OTHER
    }

    /** Where a record is. */
    public record Place(TopicPartition partition, long offset) {}

    /** Returns nothing for a line that explains no failure. Call it in the thread that logs. */
    static Optional<LoggedError> of(LogLine line) {
        List<Throwable> chain = CauseChain.of(line.thrown());
        return kindOf(line, chain)
                .map(kind -> new LoggedError(
                        System.nanoTime(),
                        firstLine(line.thread()),
                        kind,
                        chain.isEmpty() ? firstLine(line.message()) : quote(chain.getFirst()),
                        contextOf(chain),
                        Stream.concat(Stream.of(line.message()), chain.stream().map(Throwable::getMessage))
                                .filter(Objects::nonNull)
                                .flatMap(LoggedError::placesIn)
                                .findFirst()
                                .orElse(null)));
    }

    private static Optional<Kind> kindOf(LogLine line, List<Throwable> chain) {
        if (chain.isEmpty()) {
            if (line.message().contains("Deserializers with error")) {
                return Optional.of(Kind.UNREADABLE);
            }
            if (line.message().contains("Skipping record")) {
                return Optional.of(Kind.SKIPPED);
            }
            // Clients also throw what they log like this, and the brokers know more about it.
            boolean isOfApplication = !line.logger().startsWith("org.apache.kafka.")
                    && !line.logger().startsWith("io.tidemark.");
            if (!isOfApplication) {
                return line.logger().equals("org.apache.kafka.clients.NetworkClient")
                        ? Optional.of(Kind.NETWORK)
                        : Optional.empty();
            }
            if (line.isError()) {
                return Optional.of(Kind.OTHER);
            }
            return FRAMEWORKS.stream().anyMatch(line.logger()::startsWith)
                    ? Optional.of(Kind.WARNING)
                    : Optional.empty();
        }
        if (chain.stream().anyMatch(error -> ROUTINE.contains(error.getClass().getSimpleName()))) {
            return Optional.empty();
        }
        if (isA(chain.getLast(), "org.apache.kafka.common.errors.ApiException")
                || isA(chain.getLast(), "org.apache.kafka.clients.consumer.CommitFailedException")) {
            return line.isError() ? Optional.of(Kind.OF_KAFKA) : Optional.empty();
        }
        List<String> classes = chain.stream()
                .flatMap(error -> Stream.concat(
                        Stream.of(error.getClass().getName()),
                        Stream.of(error.getStackTrace()).map(StackTraceElement::getClassName)))
                .toList();
        if (!line.isError()) {
            // A handler that continues after such an error logs only a warning.
            return classes.stream().anyMatch(name -> name.contains("Deserializer"))
                            || placesIn(line.message()).findAny().isPresent()
                    ? Optional.of(Kind.PROCESSING)
                    : Optional.empty();
        }
        boolean isAroundKafka =
                classes.stream().anyMatch(name -> FRAMEWORKS.stream().anyMatch(name::startsWith));
        return Optional.of(isAroundKafka ? Kind.PROCESSING : Kind.OTHER);
    }

    private static boolean isA(Throwable error, String type) {
        return Stream.<Class<?>>iterate(error.getClass(), Objects::nonNull, Class::getSuperclass)
                .anyMatch(each -> each.getName().equals(type));
    }

    /** Returns the root cause of an error, and the line of the application that has met it. */
    public static String quote(Throwable error) {
        Throwable root = CauseChain.rootOf(error);
        return firstLine(root.toString())
                + CodeLine.ofApplication(
                                List.of(root.getStackTrace()),
                                Thread.currentThread().getContextClassLoader())
                        .findFirst()
                        .map(line -> ", in " + line)
                        .orElse("");
    }

    /** Returns the innermost wrapper, unless it only repeats its cause or says that something has failed. */
    private static String contextOf(List<Throwable> chain) {
        for (int i = chain.size() - 2; i >= 0; i--) {
            String message = chain.get(i).getMessage();
            if (message != null
                    && !message.equals(chain.get(i + 1).toString())
                    && Stream.of(
                                    "Exception caught in process",
                                    "Listener failed",
                                    "Listener method '",
                                    "Seek to current",
                                    "invokeHandler Failed")
                            .noneMatch(message::startsWith)) {
                return chain.get(i).getClass().getSimpleName() + ": " + firstLine(message);
            }
        }
        return "";
    }

    private static String firstLine(String text) {
        String line = text.substring(0, Math.min(text.length(), LONGEST_LINE + 1))
                .lines()
                .findFirst()
                .orElse("");
        return line.length() > LONGEST_LINE
                ? line.substring(0, LONGEST_QUOTE) + "..."
                : RootCause.shortened(line, LONGEST_QUOTE);
    }

    private static Stream<Place> placesIn(String text) {
        return PLACES.stream()
                .map(pattern -> pattern.matcher(text.substring(0, Math.min(text.length(), LONGEST_SEARCHED))))
                .filter(Matcher::find)
                .map(found -> new Place(
                        new TopicPartition(found.group(1), Integer.parseInt(found.group(2))),
                        Long.parseLong(found.group(3))));
    }

    /** Returns false for a line that only tells how the application has started. */
    public boolean isError() {
        return kind != Kind.WARNING && kind != Kind.NETWORK;
    }

    /** Returns what this error means for a cluster for which its thread may or may not work. */
    Optional<LoggedError> ofUnknownThread() {
        if (!isError()) {
            return Optional.empty();
        }
        if (place != null || kind == Kind.UNREADABLE) {
            return Optional.of(this);
        }
        // A forgotten application keeps timing out on its closed cluster.
        return kind == Kind.OF_KAFKA
                ? Optional.empty()
                : Optional.of(new LoggedError(nanos, thread, Kind.OTHER, quote, context, null));
    }

    /** Returns this error with the record that a later line about it names. */
    LoggedError completedBy(LoggedError later) {
        return place != null ? this : new LoggedError(nanos, thread, kind, quote, context, later.place);
    }
}
