package io.tidemark.internal.explain.causes;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.transaction.TransactionState;
import io.tidemark.internal.nodes.account.Milestone;
import io.tidemark.internal.nodes.account.Write;
import io.tidemark.state.EventDetail;
import io.tidemark.state.EventDetail.Action;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import io.tidemark.state.TransactionOutcome;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Says why the records of a write cannot be read. Each text continues a sentence whose subject is the record. */
final class WriteFates {
    /** The faults after which a broker may lose what only it has, each with its words in a finding. */
    private static final Map<Action, String> ENDINGS = Map.of(
            Action.KILL,
            " was killed",
            Action.STOP,
            " was stopped",
            Action.PAUSE,
            " was paused",
            Action.POWER_LOSS,
            " lost power");

    private final Facts facts;

    WriteFates(Facts facts) {
        this.facts = facts;
    }

    /** Returns nothing if all is well, or if the log is unknown. */
    Optional<Cause> of(Write write) {
        ErrorCode error = write.error();
        if (error != null && error != ErrorCode.NONE) {
            return Optional.of(refused(write, error));
        }
        return write.isAcknowledged() ? acknowledged(write) : unanswered(write);
    }

    /** Returns the fate of an acknowledged write only if it was truncated. */
    Optional<Cause> truncationOf(Write write) {
        // The other ways to leave a log are no harm.
        return write.isAcknowledged() && inLog(write).isEmpty()
                ? acknowledged(write).filter(fate -> fate.weight() == Cause.Weight.HARM)
                : Optional.empty();
    }

    private Cause refused(Write write, ErrorCode error) {
        if (facts.isInjected(write)) {
            String text = sent(write) + ", and refused with " + Words.of(error, true) + consequenceOf(error);
            return error.isRetriable() ? Cause.unusual(write.when(), text) : Cause.harm(write.when(), text);
        }
        String detail = error == ErrorCode.MESSAGE_TOO_LARGE
                ? ": its batch has " + write.batch().sizeInBytes() + " bytes"
                : facts.account.errors().stream()
                        .filter(seen -> seen.error() == error
                                && seen.subject().equals(write.partition().toString()))
                        .map(ClientCauses::messageOf)
                        .findFirst()
                        .orElse("");
        String text = sent(write) + ", and refused with " + error + detail + Cures.of(error) + consequenceOf(error);
        // The state of the partition, or the refusal with its ACL, says more.
        return error.isRetriable() || ClientCauses.isOfRights(error)
                ? Cause.unusual(write.when(), text)
                : Cause.harm(write.when(), text);
    }

    private static String consequenceOf(ErrorCode error) {
        return error.isRetriable()
                ? ". No retry has succeeded: see retries and delivery.timeout.ms"
                : ". The application learns of this only from the future or the callback of send()";
    }

    private static String sent(Write write) {
        return "was sent to " + write.partition() + " by " + Words.client(write.clientId());
    }

    private Optional<Cause> unanswered(Write write) {
        if (write.acks() != 0) {
            return Optional.of(Cause.unusual(
                    write.when(),
                    sent(write) + ", which has had no answer from broker " + write.brokerId() + " for "
                            + write.when().msUntil(facts.account.now()) + " ms"));
        }
        LeaderLog log = facts.logs.get(write.partition());

        boolean isMissing = log != null
                && log.knownFromOffset() == 0
                && log.state().logStartOffset().orElse(-1) == 0
                && !isCompacted(write)
                && log.records().stream().noneMatch(mayBeFirstOf(write));
        return isMissing
                ? Optional.of(
                        Cause.harm(
                                write.when(),
                                sent(write)
                                        + " with acks=0, and is not in the log. With acks=0 a producer learns of no error. Set acks=all"))
                : Optional.empty();
    }

    /** Recognizes the first record of a write whose offset is unknown. */
    static Predicate<ReplicaRecord> mayBeFirstOf(Write write) {
        List<ReplicaRecord> sent = write.records();
        return record -> sent.isEmpty()
                ? record.timestampMs() >= write.batch().baseTimestamp()
                : Facts.contentOf(record).equals(Facts.contentOf(sent.getFirst()));
    }

    /** Returns the first record of an acknowledged write, if the log still has it. */
    private Optional<ReplicaRecord> inLog(Write write) {
        return Optional.ofNullable(facts.logs.get(write.partition()))
                .flatMap(log -> log.at(write.baseOffset()))
                .filter(record -> isFirstOf(write, record) && !facts.isOverwritten(write));
    }

    private Optional<Cause> acknowledged(Write write) {
        LeaderLog log = facts.logs.get(write.partition());
        long offset = write.baseOffset();
        Optional<ReplicaRecord> kept = inLog(write);
        if (kept.isPresent()) {
            return kept.filter(record -> record.transactionOutcome() == TransactionOutcome.ABORTED)
                    .map(record -> aborted(write));
        }
        if (facts.deletedMs(write.partition().topic()) >= write.when().timeMs()) {
            return removed(write, "its topic was deleted afterwards");
        }
        if (log == null || log.state().highWatermark().isEmpty()) {
            return Optional.empty();
        }
        long startOffset = log.state().logStartOffset().orElse(0);
        if (offset < startOffset) {
            return removed(
                    write,
                    "retention or deleteRecords has moved the start of the log to " + startOffset
                            + ". retention.ms counts from the timestamp of a record, here "
                            + Instant.ofEpochMilli(write.batch().maxTimestamp()));
        }
        if (log.at(offset).isPresent()
                || offset
                        >= log.state()
                                .logEndOffset(log.state().leader().orElse(-1))
                                .orElse(Long.MAX_VALUE)) {
            return Optional.of(truncated(write, log.state()));
        }
        return offset >= log.knownFromOffset() && isCompacted(write)
                ? removed(
                        write,
                        "compaction has removed it. With cleanup.policy=compact, only the last record of a key stays")
                : Optional.empty();
    }

    private static boolean isFirstOf(Write write, ReplicaRecord record) {
        return record.producerId() == write.batch().producerId()
                && write.records().stream()
                        .limit(1)
                        .allMatch(first -> Facts.contentOf(first).equals(Facts.contentOf(record)));
    }

    private boolean isCompacted(Write write) {
        return facts.events(Kind.CONFIG)
                .anyMatch(event -> event.detail() instanceof EventDetail.Config config
                        && config.topic().equals(Optional.of(write.partition().topic()))
                        && config.name().equals("cleanup.policy")
                        && config.value().orElse("").contains("compact"));
    }

    private Optional<Cause> removed(Write write, String how) {
        String text = "was written to " + write.partition() + " at offset " + write.baseOffset() + ", but " + how;
        return Optional.of(
                facts.wasDelivered(write) ? Cause.hint(write.when(), text) : Cause.unusual(write.when(), text));
    }

    private Cause truncated(Write write, PartitionState state) {
        String broker = "broker " + write.brokerId();
        String after = facts.events(Kind.FAULT)
                .filter(event -> TestTimeline.brokerOf(event).equals(OptionalInt.of(write.brokerId()))
                        && event.timestampMs() >= write.when().timeMs())
                .flatMap(event -> Stream.ofNullable(ENDINGS.get(TestTimeline.actionOf(event))))
                .findFirst()
                .map(ending -> " after " + broker + ending)
                .orElse("");
        boolean isUnclean = state.uncleanElection()
                || facts.events(Kind.FAULT)
                        .anyMatch(event -> event.subject().equals(state.name())
                                && TestTimeline.actionOf(event) == Action.UNCLEAN_ELECTION);
        boolean isAlone = state.replicas().size() == 1;
        String cure =
                "No replica that became leader had it on its disk. Raise the replication factor and min.insync.replicas";
        if (write.acks() == 1) {
            cure = isAlone ? cure + ", and set acks=all" : "Set acks=all";
        } else if (isUnclean && !isAlone) {
            cure =
                    "An unclean election loses records. Set unclean.leader.election.enable=false and min.insync.replicas=2";
        }
        String who = isAlone || write.acks() == 1 ? " while only " + broker + " had it" : "";
        return Cause.harm(
                write.when(),
                "was acknowledged to " + Words.client(write.clientId()) + " with acks="
                        + (write.acks() == 1 ? "1" : "all") + who + ", and was truncated from " + write.partition()
                        + after + ". " + cure);
    }

    private Cause aborted(Write write) {
        Optional<Milestone> end = facts.account.milestones().stream()
                .filter(step -> (step.type() == Milestone.Type.ABORTED || step.type() == Milestone.Type.INITIALIZED)
                        && step.owner().equals(write.transactionalId())
                        && write.when().isBefore(step.when()))
                .findFirst();
        long abortedMs = facts.events(Kind.TRANSACTION)
                .filter(event -> event.subject().equals(write.transactionalId())
                        && Span.stateOf(event).equals(TransactionState.PREPARE_ABORT.wireName())
                        && event.timestampMs() >= write.when().timeMs())
                .mapToLong(TimelineEvent::timestampMs)
                .min()
                .orElse(0);
        boolean isOverdue = abortedMs - write.when().timeMs()
                >= facts.account.client(write.clientId()).transactionTimeoutMs();
        String text =
                "is in " + write.partition() + ", but its transaction " + write.transactionalId() + " was aborted ";
        if (end.isEmpty() || isOverdue) {
            return Cause.harm(
                    write.when(),
                    text
                            + "by the coordinator, perhaps after transaction.timeout.ms. If so, commit sooner, or raise that timeout");
        }
        String client = Words.client(end.get().clientId());
        Optional<String> passed = end.filter(step -> step.type() == Milestone.Type.ABORTED)
                .flatMap(abort -> new PassedInput(facts.account, write, abort.when()).sentence());
        if (passed.isPresent()) {
            return Cause.harm(write.when(), text + "by " + client + ". " + passed.get());
        }
        return end.get().type() == Milestone.Type.ABORTED
                ? Cause.unusual(
                        write.when(),
                        text + "by " + client
                                + ", so read_committed consumers skip it. Look for an exception, or a close() before the commit")
                : Cause.harm(
                        write.when(),
                        text + "when " + client
                                + " started with the same transactional.id. Give each running producer its own");
    }
}
