package io.tidemark.internal.explain.causes;

import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.content.logged.LoggedError;
import io.tidemark.internal.content.records.ReplicaRecords;
import io.tidemark.internal.nodes.account.Delivery;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.state.ReplicaRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Quotes the errors that the application has logged, with the records at which they happened. */
final class LoggedCauses {
    /** An error that comes later than this after a delivery is not taken for a result of it. */
    private static final int RIGHT_AFTER_MS = 2_000;

    private final Facts facts;
    private final Failure failure;
    private final List<LoggedError> errors;
    private final List<LoggedError> warnings;

    /** The errors after which the application and the test have gone on. */
    private final List<LoggedError> passed;

    LoggedCauses(Facts facts, Failure failure, List<LoggedError> errors) {
        this.facts = facts;
        this.failure = failure;
        this.warnings = errors.stream().filter(line -> !line.isError()).toList();
        // A record that this cluster lacks belongs to the application of another one.
        this.errors = errors.stream()
                .filter(LoggedError::isError)
                .filter(error -> whenOf(error).isBefore(facts.account.now()))
                .filter(error -> error.place() == null
                        || facts.logs.containsKey(error.place().partition()))
                .toList();
        Progress progress = new Progress(facts, failure);
        this.passed = this.errors.stream()
                .filter(error -> recordOf(error)
                        .filter(place -> progress.hasPassed(place.partition(), place.offset(), whenOf(error)))
                        .isPresent())
                .toList();
    }

    private static When whenOf(LoggedError error) {
        return new When(0, error.nanos());
    }

    /** Returns the record that an error names, or else the last one at which it can have happened. */
    private Optional<LoggedError.Place> recordOf(LoggedError error) {
        return Optional.ofNullable(error.place())
                .or(() -> deliveryBefore(error)
                        .map(sent -> new LoggedError.Place(sent.partition(), sent.endOffset() - 1)));
    }

    /** Returns true if the application has failed at this record, and has gone on. */
    boolean hasPassed(TopicPartition partition, long offset) {
        return passed.stream()
                .flatMap(error -> recordOf(error).stream())
                .anyMatch(new LoggedError.Place(partition, offset)::equals);
    }

    /** Returns true if a group has failed at a record, which shows that it gets its input. */
    boolean hasFailedIn(String groupId) {
        return errors.stream()
                .flatMap(error -> recordOf(error).stream())
                .anyMatch(place -> facts.deliveries(place.partition())
                        .anyMatch(sent -> sent.groupId().equals(groupId) && sent.covers(place.offset())));
    }

    /** Returns true if an error names the record at which the work of the application has ended. */
    boolean namesTheEnd() {
        return Stream.concat(of(LoggedError.Kind.PROCESSING), of(LoggedError.Kind.SKIPPED))
                .flatMap(error -> Stream.ofNullable(error.place()))
                .anyMatch(place -> failure.links().includes(place.partition().topic()));
    }

    /** Finds the errors after which the application has gone on, the newest first. */
    Stream<Cause> earlier() {
        Set<String> told = errors.stream()
                .filter(error -> !passed.contains(error))
                .map(LoggedError::quote)
                .collect(Collectors.toCollection(HashSet::new));
        List<LoggedError> newestFirst = new ArrayList<>(passed);
        Collections.reverse(newestFirst);
        return newestFirst.stream()
                .filter(error -> error.kind() != LoggedError.Kind.UNREADABLE && told.add(error.quote()))
                .map(error -> about(
                        error,
                        new Cause(
                                Cause.Weight.PASSED,
                                facts.account.now(),
                                "The application has "
                                        + (error.kind() == LoggedError.Kind.PROCESSING ? "failed" : "logged an error")
                                        + tell(error) + ". It has gone on since")));
    }

    /** Finds errors of listeners, serdes and stream threads. */
    Stream<Cause> ofProcessing() {
        return of(LoggedError.Kind.PROCESSING)
                .map(error ->
                        about(error, Cause.harm(facts.account.now(), "The application has failed" + tell(error))));
    }

    Stream<Cause> skippedRecords() {
        return of(LoggedError.Kind.SKIPPED)
                .filter(error -> of(LoggedError.Kind.PROCESSING).findAny().isEmpty())
                .map(error ->
                        about(error, Cause.harm(facts.account.now(), "The application has logged" + tell(error))));
    }

    /** Finds errors that clients have got. The brokers usually know more about them. */
    Stream<Cause> ofKafka() {
        return of(LoggedError.Kind.OF_KAFKA)
                .map(error -> Cause.unusual(facts.account.now(), "The application has logged an error" + tell(error)));
    }

    /** Finds errors that name no part of Kafka, as in the application's own poll loop, and that came right after a record. */
    Stream<Cause> afterRecords() {
        return of(LoggedError.Kind.OTHER)
                .map(error -> about(
                        error,
                        Cause.unusual(facts.account.now(), "The application has logged an error" + tell(error))));
    }

    /** Returns the warnings of frameworks. A client that has tried another address shows that they have kept nothing from starting. */
    Stream<String> warningsWithoutAnAttemptToConnect() {
        return warnings.stream()
                        .anyMatch(line -> line.kind() == LoggedError.Kind.NETWORK
                                && facts.account.clients().keySet().stream()
                                        .noneMatch(id -> Symptom.timesIn(line.quote(), id) > 0))
                ? Stream.empty()
                : warnings.stream()
                        .filter(line -> line.kind() == LoggedError.Kind.WARNING)
                        .map(line -> withoutPeriod(line.quote().strip()));
    }

    /** Returns true if a consumer has logged that its deserializer has thrown. */
    boolean cannotDeserialize(String clientId) {
        return errors.stream()
                .anyMatch(error -> error.kind() == LoggedError.Kind.UNREADABLE
                        && error.quote().contains("clientId=" + clientId + ","));
    }

    private Stream<LoggedError> of(LoggedError.Kind kind) {
        // What a thread logs after an error is mostly a result of it, unless it is about another record.
        Set<Object> told = new HashSet<>();
        return errors.stream()
                .filter(error -> error.kind() == kind
                        && (kind != LoggedError.Kind.OTHER || recordOf(error).isPresent())
                        && !passed.contains(error)
                        && told.add(error.quote()))
                .filter(error -> {
                    boolean isAtNewRecord = error.place() != null && told.add(error.place());
                    return told.add(error.thread()) || isAtNewRecord;
                });
    }

    /** Gives a cause the record that its error names. An error that names no part of Kafka belongs to the delivery before it. */
    private Cause about(LoggedError error, Cause cause) {
        LoggedError.Place place = error.place();
        if (place != null) {
            return cause.at(
                            place.partition().topic(),
                            facts.valid(place.partition(), place.offset(), place.offset() + 1))
                    .logged();
        }
        return error.kind() == LoggedError.Kind.OTHER
                ? cause.inTopics(
                        deliveryBefore(error).map(sent -> sent.partition().topic()).stream()
                                .toList())
                : cause.logged();
    }

    private String tell(LoggedError error) {
        return (whenOf(error).isBefore(failure.testStart) ? " before the first test" : "")
                + placeOf(error) + ": " + withoutPeriod(error.quote())
                + (error.context().isEmpty() ? "" : ". It was reported as " + withoutPeriod(error.context()))
                + " (thread " + Words.client(error.thread()) + ")";
    }

    private static String withoutPeriod(String text) {
        return text.replaceFirst("(?<!\\.)\\.$", "");
    }

    private String placeOf(LoggedError error) {
        LoggedError.Place place = error.place();
        if (place != null) {
            List<ReplicaRecord> named = facts.valid(place.partition(), place.offset(), place.offset() + 1);
            return " at " + (named.isEmpty() ? "" : "the record " + Words.of(named) + ", ") + "offset " + place.offset()
                    + " of " + place.partition();
        }
        return deliveryBefore(error)
                .map(sent -> " right after " + Words.client(sent.clientId()) + " was sent "
                        + Words.of(facts.valid(sent.partition(), sent.fromOffset(), sent.endOffset())) + " from "
                        + sent.partition())
                .orElse("");
    }

    /** Returns the last delivery before an error. If several clients had one, the error's thread or text must single one out. */
    private Optional<Delivery> deliveryBefore(LoggedError error) {
        When logged = whenOf(error);
        List<Delivery> recent = failure.deliveries()
                .filter(sent -> sent.when().isBefore(logged) && sent.when().msUntil(logged) < RIGHT_AFTER_MS)
                .toList();
        return lastOfOneClient(recent.stream())
                .or(() -> lastOfOneClient(recent.stream().filter(sent -> isOfThread(sent, error.thread()))))
                .or(() -> lastOfOneClient(recent.stream()
                        .skip(Math.max(0, recent.size() - Diagnosis.MOST_EXAMINED))
                        .filter(sent -> isQuoted(sent, error))));
    }

    private static Optional<Delivery> lastOfOneClient(Stream<Delivery> deliveries) {
        List<Delivery> all = deliveries.toList();
        return all.stream().map(Delivery::clientId).distinct().count() == 1
                ? Optional.of(all.getLast())
                : Optional.empty();
    }

    /** Kafka Streams names its consumers after their threads, and applications often name a thread after its client or group. */
    private static boolean isOfThread(Delivery sent, String thread) {
        return sent.clientId().startsWith(thread + "-")
                || Stream.of(sent.clientId(), sent.groupId())
                        .anyMatch(id -> !id.isEmpty() && (thread + "-").startsWith(id + "-"));
    }

    private boolean isQuoted(Delivery sent, LoggedError error) {
        return facts.valid(sent.partition(), sent.fromOffset(), sent.endOffset()).stream()
                .limit(Diagnosis.MOST_EXAMINED)
                .map(ReplicaRecords::exactValue)
                .anyMatch(value -> value != null && Symptom.timesIn(error.quote(), value) > 0);
    }
}
