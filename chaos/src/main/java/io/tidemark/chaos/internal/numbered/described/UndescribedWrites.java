package io.tidemark.chaos.internal.numbered.described;

import io.tidemark.chaos.internal.engine.result.Question;
import io.tidemark.chaos.internal.engine.run.Services;
import io.tidemark.chaos.internal.proxy.redis.RedisCommand;
import io.tidemark.chaos.internal.proxy.sql.SqlWrite;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Asks about the writes that the description of the output does not cover. */
public final class UndescribedWrites {
    private static final String HARMLESS = "Is it harmless if a fault loses or repeats ";

    /** Stands for the requests that the proxy cannot read, which may write anything. */
    private static final String UNKNOWN = "unknown data";

    private static final Set<String> REDIS_TRANSACTION = Set.of("MULTI", "EXEC", "DISCARD", "WATCH", "UNWATCH");

    private UndescribedWrites() {}

    public static Question ofTopic(String topic, boolean isReadBack) {
        return new Question(
                "writes to the topic " + topic,
                "The application writes to the topic " + topic + (isReadBack ? " and reads it" : "")
                        + ". The test does not describe that output, so its records were not checked."
                        + " To check them, describe it with expect(ExpectedOutput.inTopic(...))",
                HARMLESS + "records in " + topic + "?");
    }

    /**
     * Returns a question for each service with more tables or kinds of requests than sinks.
     *
     * @param sinks the service of each sink; empty if it is unknown, so that it may be any
     */
    public static List<Question> ofServices(Collection<Services.Sent> writes, List<Optional<String>> sinks) {
        Map<String, Set<String>> targets = new TreeMap<>();
        writes.stream()
                .filter(sent -> !sent.isOnlyAtStart())
                .map(Services.Sent::kind)
                .forEach(kind -> targetsOf(kind)
                        .forEach(target -> targets.computeIfAbsent(kind.service(), first -> new TreeSet<>())
                                .add(target)));
        List<Question> questions = new ArrayList<>();
        targets.forEach((service, written) -> {
            // A sink whose service is unknown covers one only if there is no other.
            long covered = sinks.stream()
                    .filter(sink -> sink.map(service::equals).orElse(targets.size() == 1))
                    .count();
            if (written.size() > covered || written.contains(UNKNOWN)) {
                questions.add(ofService(service, written, covered > 0));
            }
        });
        return questions;
    }

    /** Returns the tables that a request writes, or else its kind; nothing if it changes no data. */
    private static List<String> targetsOf(Services.Kind kind) {
        RedisCommand command = kind.command();
        return switch (kind.language()) {
            case SQL ->
                SqlWrite.of(kind.statement()).map(UndescribedWrites::targetsOf).orElse(List.of());
            case REDIS ->
                command != null
                                && (command.reach() == RedisCommand.Reach.NO_DATA
                                        || REDIS_TRANSACTION.contains(command.name()))
                        ? List.of()
                        : List.of(kind.statement());
            case HTTP -> List.of(kind.statement());
            case UNKNOWN -> List.of(UNKNOWN);
        };
    }

    private static List<String> targetsOf(SqlWrite sql) {
        Stream<String> tables =
                sql.targets().stream().map(target -> target.table().inLowerCase());
        boolean mayWriteMore = sql.isOpaque()
                || sql.leavesTables()
                || (sql.targets().isEmpty() && !sql.functions().isEmpty());
        return Stream.concat(tables, mayWriteMore ? Stream.of(UNKNOWN) : Stream.empty())
                .toList();
    }

    private static Question ofService(String service, Set<String> written, boolean hasSink) {
        String what = String.join(", ", written) + " at " + service;
        return new Question(
                "writes to " + what,
                "The application writes to " + what + ". "
                        + (hasSink ? "The test checks only what its sink returns" : "The test has no sink for that")
                        + ". To check more, describe it with expect(ExpectedOutput.inSink(...))",
                HARMLESS + (hasSink ? "the writes that the sink does not show?" : "these writes?"));
    }
}
