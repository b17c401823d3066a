package io.tidemark.chaos.internal.suite.effects;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.internal.suite.effects.Judgement.Finding;
import io.tidemark.chaos.internal.suite.effects.Judgement.Kind;
import io.tidemark.internal.audit.origins.Application;
import io.tidemark.internal.audit.origins.Application.Role;
import io.tidemark.internal.audit.origins.Subjects;
import io.tidemark.internal.content.fields.Fields;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.Delivery;
import io.tidemark.internal.nodes.account.RefusedWrite;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.nodes.account.Write;
import io.tidemark.internal.support.names.FixtureClients;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.settings.Habit;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges the writes of one test. */
final class ProducerWrites {
    /** Twice the default of {@code auto.commit.interval.ms}. */
    private static final long COMMIT_MS = 10_000;

    private static final String CURE_OF_RETRIES = "Leave retries at its default, and check the result of send().";

    private final List<Write> writes;
    private final List<RefusedWrite> refusals;
    private final Account account;
    private final When start;
    private final Subjects subjects;
    private final Application application;

    private ProducerWrites(Cluster cluster, When start, Subjects subjects) {
        this.subjects = subjects;
        this.application = Application.of(cluster);
        this.account = ClusterAccount.of(cluster);
        this.start = start;
        this.writes = account.writes().stream()
                .filter(write -> start.isBefore(write.when()))
                .toList();
        this.refusals = RefusedWrite.since(start, account);
    }

    static void judge(Cluster cluster, When start, Subjects subjects, Judgement judgement) {
        Wait.upTo(COMMIT_MS, "retries")
                .every(Duration.ofMillis(50))
                .until(
                        () -> new ProducerWrites(cluster, start, subjects),
                        seen -> cluster.isClosed() || !seen.awaitsRetry())
                .addTo(judgement);
    }

    private boolean awaitsRetry() {
        return refusals.stream()
                .anyMatch(refused -> refused.awaitsRetry() || (isMissing(refused) && mayComeAgain(refused)));
    }

    private void addTo(Judgement judgement) {
        Set<List<Object>> seen = new HashSet<>();
        for (Write write : writes) {
            if (write.acks() >= 0
                    && seen.add(List.of(write.clientId(), write.partition().topic(), write.acks()))) {
                String loss = write.acks() == 0
                        ? "it never learns that a record was refused."
                        : "an acknowledged record is lost if its leader fails before a follower has it.";
                String writer = "[" + write.clientId() + "] writes to "
                        + write.partition().topic();
                judgement.add(writer + " with acks=" + write.acks() + ", so " + loss, risk(write, "Set acks=all."));
            }
        }
        refusals.forEach(refused -> addRefused(refused, judgement));
        if (!account.hasAllWrites() && writes.size() == account.writes().size()) {
            judgement.gap("The test has more writes than Tidemark keeps. Only the newest were judged.");
        }
    }

    private void addRefused(RefusedWrite refused, Judgement judgement) {
        Write write = refused.write();
        String topic = write.partition().topic();
        String refusal =
                "A write of [" + write.clientId() + "] to " + topic + " was refused once with " + write.error();
        if (refused.isRetried()) {
            String risk = " without idempotence, so a lost answer duplicates records.";
            judgement.add(
                    "[" + write.clientId() + "] retries writes to " + topic + risk,
                    risk(write, "Set enable.idempotence=true."));
        } else if (isMissing(refused) && !mayComeAgain(refused)) {
            String loss = refusal + " and not sent again, so its records are not in the topic.";
            String producer = subjects.producer(write.clientId());
            Optional<Write> aside = refused.possibleDeadLetter();
            if (!isOfHabit(write, judgement)) {
                judgement.add(loss, risk(write, CURE_OF_RETRIES));
            } else if (aside.isPresent()) {
                String other = aside.get().partition().topic();
                judgement.add(
                        loss + " A later record went to " + other + ". They are lost unless that is their dead letter"
                                + " or retry topic.",
                        new Finding(Kind.RISK, producer, CURE_OF_RETRIES));
            } else if (isOfTest(write)) {
                // Many tests may create a producer from the same settings.
                judgement.add(
                        producer + ": " + loss, new Finding(Kind.DAMAGE, "The tests' own producers", CURE_OF_RETRIES));
            } else {
                judgement.add(loss, new Finding(Kind.DAMAGE, producer, CURE_OF_RETRIES));
            }
        } else if (!refused.isSentAgain()) {
            judgement.add(refusal + ", and the producer did not retry it.", risk(write, CURE_OF_RETRIES));
        }
    }

    /** The habit refuses only the first write of a client. The test has caused any other error, and presumably expects it. */
    private boolean isOfHabit(Write write, Judgement judgement) {
        return judgement.met().contains(Habit.RETRIABLE_ERRORS)
                && write.error() == ErrorCode.NOT_LEADER_OR_FOLLOWER
                && writes.stream()
                        .noneMatch(earlier -> earlier.clientId().equals(write.clientId())
                                && earlier.when().isBefore(write.when())
                                && earlier.isAcknowledged());
    }

    /**
     * Returns true if no later write can stand for the refused one. An application may build a record anew, with another time or id.
     * Such a record still has all that the first one has copied from the input.
     */
    private boolean isMissing(RefusedWrite refused) {
        String topic = refused.write().partition().topic();
        List<Write> later = refused.laterWritesToTopic().toList();
        if (later.isEmpty()) {
            return true;
        }
        if (refused.isSentAgain()
                || later.stream()
                        .anyMatch(
                                write -> write.records().size() < write.batch().recordCount())) {
            return false;
        }
        Set<String> copied = wordsOf(Stream.of(refused.write()));
        copied.retainAll(wordsOf(writes.stream()
                .filter(write -> write.when().isBefore(refused.write().when())
                        && !write.partition().topic().equals(topic))));
        return !wordsOf(later.stream()).containsAll(copied);
    }

    private static Set<String> wordsOf(Stream<Write> some) {
        return some.flatMap(write -> write.records().stream())
                .flatMap(record -> Fields.wordsOf(record).stream())
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Returns true if the application has not committed the input of a write, so that it may still process that input again. */
    private boolean mayComeAgain(RefusedWrite refused) {
        return !isOfTest(refused.write())
                && refused
                        .inputSince(start)
                        .filter(input -> application.roleOf(input.clientId()) != Role.TEST
                                && !FixtureClients.includes(input.clientId()))
                        .collect(Collectors.groupingBy(Delivery::groupId))
                        .values()
                        .stream()
                        .anyMatch(ofGroup -> ofGroup.stream().noneMatch(this::isCommitted));
    }

    private boolean isCommitted(Delivery input) {
        return account.commits().stream()
                .anyMatch(commit -> commit.groupId().equals(input.groupId())
                        && commit.partition().equals(input.partition())
                        && commit.offset() > input.fromOffset());
    }

    /** The settings of a test's producer never reach production. */
    private Finding risk(Write write, String cure) {
        String subject = subjects.producer(write.clientId());
        return isOfTest(write) ? new Finding(Kind.OF_TEST, subject, "") : new Finding(Kind.RISK, subject, cure);
    }

    private boolean isOfTest(Write write) {
        return subjects.isProducerOfTest(write.clientId());
    }
}
