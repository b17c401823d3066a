package io.tidemark.internal.explain.causes;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.content.records.ReplicaRecords;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.Commit;
import io.tidemark.internal.nodes.account.Delivery;
import io.tidemark.internal.nodes.account.Seek;
import io.tidemark.internal.nodes.account.Seek.Origin;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TransactionOutcome;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds records that a consumer has got, and probably did not expect. */
final class SurplusCauses {
    private final Facts facts;
    private final Account account;

    private final Failure failure;

    SurplusCauses(Facts facts, Failure failure) {
        this.failure = failure;
        this.facts = facts;
        this.account = facts.account;
    }

    private static String readerOf(Delivery delivery) {
        return delivery.groupId().isEmpty() ? Words.client(delivery.clientId()) : "group " + delivery.groupId();
    }

    private Collection<List<Delivery>> byReader(LeaderLog log) {
        return facts.deliveries(log.partition())
                .collect(Collectors.groupingBy(SurplusCauses::readerOf, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private List<ReplicaRecord> recordsOf(Delivery delivery) {
        return facts.valid(delivery.partition(), delivery.fromOffset(), delivery.endOffset());
    }

    private Stream<LeaderLog> logsWhoseReadersMatter() {
        return facts.applicationLogs()
                .filter(log -> failure.mayComeFromReadersOf(log.state().topic()));
    }

    Stream<Cause> redelivered(LoggedCauses logged) {
        return logsWhoseReadersMatter()
                .flatMap(log -> byReader(log).stream())
                .flatMap(sent -> lastRepetition(sent, logged).stream());
    }

    private Optional<Cause> lastRepetition(List<Delivery> sent, LoggedCauses logged) {
        for (int i = sent.size() - 1; i > 0; i--) {
            Delivery again = sent.get(i);
            List<ReplicaRecord> repeated = facts.valid(
                    again.partition(),
                    again.fromOffset(),
                    Math.min(again.endOffset(), sent.get(i - 1).endOffset()));
            List<Delivery> all = repeated.isEmpty()
                    ? List.of()
                    : sent.stream()
                            .filter(each -> each.covers(repeated.getFirst().offset()))
                            .toList();
            // A rebalance repeats a delivery, which explains a surplus. Only a consumer that keeps asking again
            // explains a lack.
            boolean isStuck = all.stream()
                                    .filter(each -> each.clientId().equals(again.clientId()))
                                    .count()
                            > 2
                    && !facts.isCommittedPast(again, again.fromOffset());
            Symptom.Kind kind = failure.symptom.kind();
            if (all.size() > 1
                    && (isStuck
                            || kind == Symptom.Kind.EXCESS
                            || (kind == Symptom.Kind.OTHER
                                    && !logged.hasPassed(
                                            again.partition(),
                                            repeated.getFirst().offset())))) {
                return Optional.of(new Cause(
                                isStuck ? Cause.Weight.HARM : Cause.Weight.UNUSUAL,
                                again.when(),
                                Words.of(repeated) + " at offset "
                                        + repeated.getFirst().offset() + " of " + again.partition()
                                        + " was sent " + (all.size() == 2 ? "twice" : all.size() + " times") + " to "
                                        + readerOf(again) + ": " + reasonOf(sent.get(i - 1), again))
                        .in(again.partition().topic()));
            }
        }
        return Optional.empty();
    }

    private String reasonOf(Delivery before, Delivery again) {
        String first = Words.client(before.clientId());
        String second = Words.client(again.clientId());
        Origin origin = account.seeks().stream()
                .filter(seek -> seek.clientId().equals(again.clientId())
                        && seek.partition().equals(again.partition())
                        && seek.offset() == again.fromOffset()
                        && before.when().isBefore(seek.when()))
                .map(Seek::origin)
                .findFirst()
                .orElse(Origin.OWN);
        List<Commit> commits = account.commits().stream()
                .filter(commit -> commit.groupId().equals(again.groupId())
                        && commit.partition().equals(again.partition())
                        && commit.when().isBefore(again.when()))
                .toList();
        if (origin == Origin.OWN && first.equals(second)) {
            return second + " has asked for it again. An error handler seeks back like this while the listener throws";
        }
        if (commits.stream().anyMatch(commit -> commit.offset() > again.fromOffset())) {
            return "the group had committed past it, but "
                    + (origin == Origin.COMMITTED
                            ? "perhaps that commit was aborted, or a lower one has replaced it"
                            : second
                                    + " did not start there. Perhaps it seeks, or the offset was deleted, has expired (offsets.retention.minutes) or was out of range");
        }
        if (again.fromOffset() == before.endOffset() - 1
                && commits.stream()
                        .anyMatch(commit -> commit.offset() == again.fromOffset()
                                && before.when().isBefore(commit.when()))) {
            return first + " committed " + again.fromOffset()
                    + ", the offset of the record itself. After a record, commit its offset plus 1";
        }
        if (failure.wasKilledBefore(again.when())) {
            return "Tidemark killed the application before it had committed this record";
        }
        return account.errors().stream()
                .filter(seen -> seen.clientId().equals(before.clientId())
                        && seen.api() == ApiKey.OFFSET_COMMIT
                        && before.when().isBefore(seen.when()))
                .map(seen -> "the commit of " + first + " was refused with "
                        + Words.of(seen.error(), facts.isInjected(seen)) + ". Make the processing idempotent")
                .findFirst()
                .orElse(first + " had not committed it when " + second
                        + " started there. Commit or acknowledge after processing, and before closing"
                        + (account.client(again.clientId()).pollIntervalMs() == 0
                                ? ". Consumers that use assign() do not share partitions"
                                : ""));
    }

    Stream<Cause> uncommitted() {
        return logsWhoseReadersMatter()
                .flatMap(log -> facts.deliveries(log.partition())
                        .filter(delivery -> !account.client(delivery.clientId()).isReadCommitted())
                        .flatMap(delivery -> log.between(delivery.fromOffset(), delivery.endOffset()).stream()
                                .filter(record -> !Facts.isValid(record))
                                .limit(1)
                                .map(record -> Cause.harm(
                                                delivery.when(),
                                                Words.client(delivery.clientId()) + " was sent " + Words.of(record)
                                                        + " from "
                                                        + log.partition() + ", whose transaction "
                                                        + (record.transactionOutcome() == TransactionOutcome.OPEN
                                                                ? "is still open"
                                                                : "was aborted")
                                                        + ". Set isolation.level=read_committed")
                                        .at(log.state().topic(), List.of(record))))
                        .limit(1));
    }

    /** Many tests pass over old records, so these count only if the failure names one of them or has found too many. */
    Stream<Cause> leftovers() {
        When testStart = failure.testStart;
        Map<TopicPartition, List<Delivery>> delivered =
                failure.deliveries().collect(Collectors.groupingBy(Delivery::partition));
        return facts.applicationLogs().flatMap(log -> {
            long endOfOld = facts.writes(log.partition())
                    .filter(write -> write.isAcknowledged()
                            && write.when().isBefore(testStart)
                            && write.when().timeMs()
                                    > facts.deletedMs(log.state().topic()))
                    .mapToLong(write -> write.baseOffset() + write.batch().recordCount())
                    .max()
                    .orElse(0);
            return delivered.getOrDefault(log.partition(), List.of()).stream()
                    .flatMap(delivery -> Stream.of(facts.valid(
                                    log.partition(), delivery.fromOffset(), Math.min(endOfOld, delivery.endOffset())))
                            .filter(old -> !old.isEmpty()
                                    && (failure.symptom.kind() == Symptom.Kind.EXCESS
                                            || old.stream()
                                                    .limit(Diagnosis.MOST_EXAMINED)
                                                    .anyMatch(this::isNamed)))
                            .map(old -> Cause.unusual(
                                            delivery.when(),
                                            Words.client(delivery.clientId()) + " was sent " + Words.of(old)
                                                    + " from " + log.partition()
                                                    + ", which was written before this test began. Use a topic for each test, or reset() the cluster")
                                    .at(log.state().topic(), old)))
                    .limit(1);
        });
    }

    private boolean isNamed(ReplicaRecord record) {
        return failure.symptom.names(String.valueOf(ReplicaRecords.exactValue(record)));
    }

    /** Finds a failure that has counted each record once for each group. */
    Stream<Cause> severalGroups() {
        return logsWhoseReadersMatter().flatMap(log -> {
            List<Delivery> firsts = byReader(log).stream()
                    .map(sent -> sent.getFirst())
                    .filter(first -> !recordsOf(first).isEmpty())
                    .toList();
            List<Delivery> same = firsts.stream()
                    .filter(first -> first.fromOffset() == firsts.getFirst().fromOffset())
                    .toList();
            return same.stream()
                    .filter(first -> failure.symptom
                            .counts()
                            .filter(both -> both.actual() == both.expected() * same.size())
                            .isPresent())
                    .skip(1)
                    .limit(1)
                    .map(second -> Cause.hint(
                                    second.when(),
                                    Words.of(recordsOf(second).getFirst()) + " of " + log.partition()
                                            + " was sent to each of "
                                            + Words.listed(same.stream().map(SurplusCauses::readerOf))
                                            + ". Only consumers that subscribe with the same group.id share the records")
                            .in(log.state().topic()));
        });
    }

    Stream<Cause> markers() {
        return facts.applicationLogs()
                .filter(log -> failure.symptom.isAboutOffsets()
                        || failure.symptom
                                .counts()
                                .equals(Optional.of(new Symptom.Counts(
                                        log.records().size(),
                                        log.state().highWatermark().orElse(0)))))
                .filter(log -> log.knownFromOffset() == 0
                        && log.state().highWatermark().orElse(0) > log.records().size()
                        && log.records().stream()
                                .anyMatch(record -> record.transactionOutcome() == TransactionOutcome.COMMITTED))
                .map(log -> Cause.hint(
                                account.now(),
                                log.partition() + " ends at offset "
                                        + log.state().highWatermark().orElse(0) + " and has "
                                        + Words.count(log.records().size(), "record")
                                        + ": each transaction marker takes an offset. Do not count records or lag by offsets")
                        .in(log.state().topic()));
    }
}
