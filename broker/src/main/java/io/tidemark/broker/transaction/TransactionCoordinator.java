package io.tidemark.broker.transaction;

import io.tidemark.broker.coordinator.Answer;
import io.tidemark.broker.coordinator.CommandResult;
import io.tidemark.broker.coordinator.CoordinatorRecord;
import io.tidemark.broker.coordinator.CoordinatorShard;
import io.tidemark.broker.pattern.BoundedPattern;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.DescribeTransactionsResponse;
import io.tidemark.broker.protocol.message.ListTransactionsRequest;
import io.tidemark.broker.protocol.message.ListTransactionsResponse;
import io.tidemark.broker.protocol.transaction.TransactionLogKey;
import io.tidemark.broker.protocol.transaction.TransactionLogValue;
import io.tidemark.broker.types.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The transaction coordinator for the transactional ids of one partition of {@code __transaction_state}.
 *
 * <p>It does not write markers itself. When the decision to end a transaction is committed, it requests them with a
 * {@link TransactionEffect.SendMarkers}; when all are written, {@link #complete} has to be called.
 */
public final class TransactionCoordinator implements CoordinatorShard {
    /** The timeout of transactions that never time out, which two-phase commit allows. */
    public static final int NO_TIMEOUT = TransactionMetadata.NO_TIMEOUT;

    /** The maximum number of ids to expire in one task; the next task continues. */
    private static final int EXPIRIES_A_TURN = 1_000;

    private final TransactionSettings settings;
    private final Supplier<TransactionVersion> version;
    private final Transactions transactions = new Transactions();
    private final List<TransactionEffect> effects = new ArrayList<>();

    /** By transactional id, how long the JVM was frozen during the transaction with this start. */
    private final Map<String, Freezes> freezes = new TreeMap<>();

    private boolean isLoaded;
    private long nextAbortScanMs = NEVER;
    private long nextExpiryScanMs = NEVER;

    private record Freezes(long startTimestampMs, long frozenMs) {}

    /** @param version returns the level of {@code transaction.version} that the cluster has finalized */
    public TransactionCoordinator(TransactionSettings settings, Supplier<TransactionVersion> version) {
        this.settings = settings;
        this.version = version;
    }

    // ---- requests of producers

    /**
     * Handles InitProducerId.
     *
     * @param expectedProducerId the producer id that the producer had before, or -1
     * @param expectedProducerEpoch the epoch that the producer had before, or -1
     * @param newProducerId an unused producer id, or -1 if none has been allocated for this request
     */
    public CommandResult<CoordinatorRecord, ProducerAnswer> initProducerId(
            String transactionalId,
            int timeoutMs,
            long expectedProducerId,
            short expectedProducerEpoch,
            long newProducerId,
            long nowMs) {
        if (transactions.isBusy(transactionalId)) {
            return CommandResult.of(ProducerAnswer.failed(ErrorCode.CONCURRENT_TRANSACTIONS));
        }
        InitProducerIdRules.Expected expected = expectedProducerId == TransactionMetadata.NO_PRODUCER_ID
                ? null
                : new InitProducerIdRules.Expected(expectedProducerId, expectedProducerEpoch);
        Decision decision = InitProducerIdRules.decide(
                transactionalId,
                transactions.find(transactionalId),
                expected,
                timeoutMs,
                version.get(),
                newProducerId,
                nowMs);
        // An open transaction is aborted first. CONCURRENT_TRANSACTIONS makes the producer retry until that is done.
        return result(
                decision,
                next -> next.state() == TransactionState.EMPTY
                        ? ProducerAnswer.of(next)
                        : ProducerAnswer.failed(ErrorCode.CONCURRENT_TRANSACTIONS));
    }

    /** Validates the parameters of an InitProducerId request with a transactional id. Returns the error, or NONE. */
    public static ErrorCode checkTerms(
            TransactionSettings settings,
            String transactionalId,
            int timeoutMs,
            boolean isTwoPhaseCommit,
            boolean keepsPrepared) {
        if (transactionalId.isEmpty()) {
            return ErrorCode.INVALID_REQUEST;
        }
        if (isTwoPhaseCommit && !settings.isTwoPhaseCommitEnabled()) {
            return ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
        }
        if (keepsPrepared) {
            return ErrorCode.UNSUPPORTED_VERSION;
        }
        boolean isTimeoutValid = isTwoPhaseCommit || (timeoutMs > 0 && timeoutMs <= settings.maxTimeoutMs());
        return isTimeoutValid ? ErrorCode.NONE : ErrorCode.INVALID_TRANSACTION_TIMEOUT;
    }

    /** Adds partitions to the transaction. The first ones begin it. */
    public CommandResult<CoordinatorRecord, ErrorCode> addPartitions(
            String transactionalId,
            long producerId,
            short producerEpoch,
            SortedSet<TopicPartition> partitions,
            TransactionVersion clientVersion,
            long nowMs) {
        ErrorCode fault = transactionalId.isEmpty()
                ? ErrorCode.INVALID_REQUEST
                : transactions.isBusy(transactionalId)
                        ? ErrorCode.CONCURRENT_TRANSACTIONS
                        : producerFault(transactionalId, producerId, producerEpoch);
        TransactionMetadata current = transactions.find(transactionalId);
        if (fault != ErrorCode.NONE || current == null) {
            return CommandResult.of(fault);
        }
        if (current.state() == TransactionState.ONGOING && current.partitions().containsAll(partitions)) {
            return CommandResult.of(ErrorCode.NONE);
        }
        return change(current.withPartitions(partitions, clientVersion, nowMs), ErrorCode.NONE);
    }

    /**
     * Checks whether partitions are in the transaction. Partition leaders request this before they append the first
     * batch of a transaction (KIP-890).
     */
    public SortedMap<TopicPartition, ErrorCode> verifyPartitions(
            String transactionalId, long producerId, short producerEpoch, SortedSet<TopicPartition> partitions) {
        ErrorCode fault = transactionalId.isEmpty()
                ? ErrorCode.INVALID_REQUEST
                : producerFault(transactionalId, producerId, producerEpoch);
        TransactionMetadata current = transactions.find(transactionalId);
        if (fault == ErrorCode.NONE && current != null && current.state().isPrepared()) {
            fault = ErrorCode.CONCURRENT_TRANSACTIONS;
        }
        SortedMap<TopicPartition, ErrorCode> outcomes = new TreeMap<>();
        for (TopicPartition partition : partitions) {
            boolean isIn = current != null && current.partitions().contains(partition);
            outcomes.put(
                    partition,
                    fault != ErrorCode.NONE ? fault : isIn ? ErrorCode.NONE : ErrorCode.TRANSACTION_ABORTABLE);
        }
        return outcomes;
    }

    private ErrorCode producerFault(String transactionalId, long producerId, short producerEpoch) {
        if (transactions.isBehind(transactionalId)) {
            return ErrorCode.CONCURRENT_TRANSACTIONS;
        }
        TransactionMetadata current = transactions.find(transactionalId);
        if (current == null || current.producerId() != producerId) {
            return ErrorCode.INVALID_PRODUCER_ID_MAPPING;
        }
        return current.producerEpoch() == producerEpoch ? ErrorCode.NONE : ErrorCode.PRODUCER_FENCED;
    }

    /**
     * Handles EndTxn. A successful answer means that the outcome is final; the markers are written afterwards.
     *
     * @param newProducerId an unused producer id, or -1 if none has been allocated for this request
     */
    public CommandResult<CoordinatorRecord, ProducerAnswer> end(EndTxn request, long newProducerId, long nowMs) {
        TransactionMetadata current = transactions.find(request.transactionalId());
        boolean isBusy = transactions.isBusy(request.transactionalId());
        if (request.transactionalId().isEmpty()
                || current == null
                || transactions.isBehind(request.transactionalId())) {
            return CommandResult.of(ProducerAnswer.failed(
                    request.transactionalId().isEmpty()
                            ? ErrorCode.INVALID_REQUEST
                            : isBusy ? ErrorCode.CONCURRENT_TRANSACTIONS : ErrorCode.INVALID_PRODUCER_ID_MAPPING));
        }
        Decision decision = EndTxnRules.decide(current, isBusy, request, newProducerId, nowMs);
        // The answer has the producer id and epoch that the producer uses after this transaction.
        return result(decision, next -> ProducerAnswer.of(next.completed(nowMs)));
    }

    /** Aborts a transaction that has timed out, unless its producer has ended it or was fenced in the meantime. */
    public CommandResult<CoordinatorRecord, ProducerAnswer> abortTimedOut(
            TransactionEffect.AbortTimedOut timedOut, long newProducerId, long nowMs) {
        TransactionMetadata current = transactions.find(timedOut.transactionalId());
        if (current == null
                || transactions.isBusy(timedOut.transactionalId())
                || current.producerId() != timedOut.producerId()
                || current.producerEpoch() != timedOut.producerEpoch()
                || !current.isTimedOut(nowMs)) {
            return CommandResult.of(ProducerAnswer.failed(ErrorCode.CONCURRENT_TRANSACTIONS));
        }
        Decision decision = EndTxnRules.fence(current, version.get(), newProducerId, nowMs);
        return result(decision, next -> ProducerAnswer.of(next.completed(nowMs)));
    }

    private CommandResult<CoordinatorRecord, ProducerAnswer> result(
            Decision decision, Function<TransactionMetadata, ProducerAnswer> answer) {
        if (decision instanceof Decision.Change change) {
            return change(change.next(), answer.apply(change.next()));
        }
        if (decision instanceof Decision.Repeated repeated) {
            return CommandResult.of(ProducerAnswer.of(repeated.as()));
        }
        return CommandResult.of(
                decision instanceof Decision.Refused refused
                        ? ProducerAnswer.failed(refused.error())
                        : ProducerAnswer.NEEDS_PRODUCER_ID);
    }

    private <R> CommandResult<CoordinatorRecord, R> change(TransactionMetadata next, R reply) {
        transactions.propose(next);
        return new CommandResult<>(List.of(TransactionRecords.of(next, version.get())), reply);
    }

    // ---- markers

    /**
     * Completes a transaction after all its markers have been written.
     *
     * @return true if this call has completed it, false if it was already complete or the id has changed since
     */
    public CommandResult<CoordinatorRecord, Boolean> complete(TransactionEffect.SendMarkers written, long nowMs) {
        TransactionMetadata current = transactions.find(written.transactionalId());
        if (current == null
                || transactions.isInTransition(written.transactionalId())
                || !current.state().isPrepared()
                || current.producerId() != written.producerId()
                || current.producerEpoch() != written.producerEpoch()) {
            return CommandResult.of(false);
        }
        return change(current.completed(nowMs), true);
    }

    /** Returns the effects since the last call, in order. */
    public List<TransactionEffect> takeEffects() {
        List<TransactionEffect> taken = List.copyOf(effects);
        effects.clear();
        return taken;
    }

    // ---- views

    /**
     * Describes a transactional id.
     *
     * @param ended the partitions that already have the marker of the current transaction
     */
    public DescribeTransactionsResponse.TransactionState describe(String transactionalId, Set<TopicPartition> ended) {
        return TransactionViews.describe(transactionalId, transactions.described(transactionalId), ended);
    }

    /**
     * Lists transactional ids.
     *
     * @param idPattern a pattern that must match the whole id, or null
     */
    public List<ListTransactionsResponse.TransactionState> list(
            ListTransactionsRequest request, @Nullable BoundedPattern idPattern, long nowMs) {
        return TransactionViews.list(transactions.allDescribed(), request, idPattern, nowMs);
    }

    // ---- the shard

    @Override
    public void replay(long offset, CoordinatorRecord record) {
        if (record.key() instanceof TransactionLogKey key) {
            String transactionalId = key.transactionalId();
            TransactionMetadata metadata = record.value() instanceof TransactionLogValue value
                    ? TransactionRecords.read(transactionalId, value)
                    : null;
            transactions.replay(offset, transactionalId, metadata);
        }
    }

    @Override
    public void onCommitted(long endOffset) {
        transactions.onCommitted(endOffset, committed -> {
            if (isLoaded && committed.state().isPrepared()) {
                effects.add(markersOf(committed));
            }
        });
    }

    @Override
    public void onLoaded(long nowMs) {
        isLoaded = true;
        transactions.onLoaded();
        for (TransactionMetadata metadata : transactions.all()) {
            // An id in transition is skipped: its uncommitted record can only be the one that completes the
            // transaction.
            if (metadata.state().isPrepared() && !transactions.isInTransition(metadata.transactionalId())) {
                effects.add(markersOf(metadata));
            }
        }
        nextAbortScanMs = nowMs + settings.abortIntervalMs();
        nextExpiryScanMs = nowMs + settings.expiryIntervalMs();
    }

    private static TransactionEffect markersOf(TransactionMetadata prepared) {
        return new TransactionEffect.SendMarkers(
                prepared.transactionalId(),
                prepared.producerId(),
                prepared.producerEpoch(),
                prepared.state() == TransactionState.PREPARE_COMMIT,
                prepared.partitions(),
                prepared.clientVersion());
    }

    @Override
    public void onClockLeap(long leapMs) {
        if (leapMs < 0 && isLoaded) {
            nextAbortScanMs += leapMs;
            nextExpiryScanMs += leapMs;
        }
    }

    @Override
    public void onFreeze(long frozenMs) {
        for (TransactionMetadata metadata : transactions.all()) {
            if (metadata.state() == TransactionState.ONGOING) {
                freezes.put(
                        metadata.transactionalId(),
                        new Freezes(metadata.startTimestampMs(), frozenMs(metadata) + frozenMs));
            }
        }
    }

    private long frozenMs(TransactionMetadata metadata) {
        Freezes known = freezes.get(metadata.transactionalId());
        return known != null && known.startTimestampMs() == metadata.startTimestampMs() ? known.frozenMs() : 0;
    }

    @Override
    public void onClockPush(long nowMs) {
        nextAbortScanMs = nowMs;
        nextExpiryScanMs = nowMs;
    }

    @Override
    public long nextDeadlineMs() {
        return Math.min(nextAbortScanMs, nextExpiryScanMs);
    }

    @Override
    public CommandResult<CoordinatorRecord, List<Answer<?>>> onDeadline(long nowMs) {
        if (nextAbortScanMs <= nowMs) {
            nextAbortScanMs = nowMs + settings.abortIntervalMs();
            for (TransactionMetadata metadata : transactions.all()) {
                if (metadata.isTimedOut(nowMs - frozenMs(metadata))
                        && !transactions.isBusy(metadata.transactionalId())) {
                    effects.add(new TransactionEffect.AbortTimedOut(
                            metadata.transactionalId(), metadata.producerId(), metadata.producerEpoch()));
                }
            }
        }
        List<CoordinatorRecord> tombstones = nextExpiryScanMs <= nowMs ? expire(nowMs) : List.of();
        return new CommandResult<>(tombstones, List.of());
    }

    private List<CoordinatorRecord> expire(long nowMs) {
        List<CoordinatorRecord> tombstones = new ArrayList<>();
        nextExpiryScanMs = nowMs + settings.expiryIntervalMs();
        for (TransactionMetadata metadata : transactions.all()) {
            boolean isExpired = metadata.state().isIdle()
                    && !transactions.isBusy(metadata.transactionalId())
                    && metadata.lastUpdateTimestampMs() <= nowMs - settings.idExpirationMs();
            if (isExpired && tombstones.size() == EXPIRIES_A_TURN) {
                nextExpiryScanMs = nowMs;
                break;
            }
            if (isExpired) {
                tombstones.add(TransactionRecords.tombstone(metadata.transactionalId()));
            }
        }
        return tombstones;
    }
}
