package io.tidemark.broker.simulation.mutation;

import io.tidemark.broker.simulation.transaction.TransactionOptions;
import java.util.List;

/** The mutations that remove a rule of transactions. Only runs with transactions can detect them. */
final class TransactionMutations {
    private TransactionMutations() {}

    /** Returns whether the run of a seed can detect a mutation: one of transactions needs a run that has some. */
    static boolean mayShow(Mutation mutation, long seed) {
        return !ALL.contains(mutation) || TransactionOptions.isDrawn(seed);
    }

    static final List<Mutation> ALL = List.of(
            // --- the coordinator
            new Mutation(
                    "a transaction is complete after its first marker",
                    "INV-44",
                    "transaction/markers/EndingTransaction",
                    "return missing.remove(partition) && missing.isEmpty();",
                    "return missing.remove(partition);"),
            new Mutation(
                    "markers are written before the end of the transaction is durable",
                    "INV-44",
                    "transaction/TransactionCoordinator",
                    "transactions.replay(offset, transactionalId, metadata);",
                    "transactions.replay(offset, transactionalId, metadata);\n"
                            + "if (isLoaded && metadata != null && metadata.state().isPrepared()) {"
                            + " effects.add(markersOf(metadata)); }"),
            new Mutation(
                    "a coordinator answers before its decision is durable",
                    "INV-44",
                    "coordinator/runtime/ShardHost",
                    "                return;\n            }\n        }\n        commits.await(writtenOffset, timeoutMs + diskDelayMs, error ->"
                            + " outcome.on(CoordinatorErrors.forClients(error)));",
                    "                return;\n            }\n        }\n        outcome.on(ErrorCode.NONE);"),
            new Mutation(
                    "a new coordinator does not send the missing markers",
                    "INV-44",
                    "transaction/TransactionCoordinator",
                    "if (metadata.state().isPrepared() && !transactions.isInTransition(metadata.transactionalId())) {",
                    "if (metadata == null) {"),
            new Mutation(
                    "the transaction state is only partly loaded",
                    "INV-45",
                    "coordinator/runtime/ShardLoader",
                    "        return true;\n    }\n\n    private void endTransaction",
                    "        return false;\n    }\n\n    private void endTransaction"),
            new Mutation(
                    "a transactional id starts a transition during another one",
                    "INV-47",
                    "transaction/Transactions",
                    "return entry != null\n                && (entry.inTransition\n",
                    "return entry != null\n                && (false && entry.inTransition\n"),
            new Mutation(
                    "a repeated EndTxn ends the transaction again",
                    "INV-47",
                    "transaction/EndTxnRules",
                    "yield wasCommit == request.isCommit() ? new Decision.Repeated(current) : invalidState();",
                    "yield wasCommit == request.isCommit() ? end(current, request, newProducerId, nowMs) :"
                            + " invalidState();"),
            new Mutation(
                    "a fenced producer ends a transaction (version 1)",
                    "INV-47",
                    "transaction/EndTxnRules",
                    "if (current.producerEpoch() != request.producerEpoch()) {",
                    "if (current == null) {"),
            new Mutation(
                    "a fenced producer ends a transaction (version 2)",
                    "INV-47",
                    "transaction/EndTxnRules",
                    "if (!isCurrent && !(mayBeRepeat && isRepeat)) {",
                    "if (false) {"),
            new Mutation(
                    "a fenced producer adds partitions",
                    "INV-48",
                    "transaction/TransactionCoordinator",
                    "return current.producerEpoch() == producerEpoch ? ErrorCode.NONE : ErrorCode.PRODUCER_FENCED;",
                    "return ErrorCode.NONE;"),
            new Mutation(
                    "a fenced producer gets the next epoch",
                    "INV-48",
                    "transaction/InitProducerIdRules",
                    "                || expected.producerEpoch() == current.producerEpoch()) {",
                    "                || expected.producerEpoch() <= current.producerEpoch()) {"),
            new Mutation(
                    "InitProducerId does not raise the epoch",
                    "INV-48",
                    "transaction/InitProducerIdRules",
                    "short bumped = (short) (current.producerEpoch() + 1);",
                    "short bumped = (short) Math.max(0, current.producerEpoch());"),
            new Mutation(
                    "InitProducerId is answered before the open transaction is aborted",
                    "INV-48",
                    "transaction/TransactionCoordinator",
                    "next -> next.state() == TransactionState.EMPTY\n",
                    "next -> next != null\n"),
            new Mutation(
                    "the end of a transaction does not raise the epoch",
                    "INV-46",
                    "transaction/TransactionMetadata",
                    "step.producerEpoch = bumpedUnlessLast();\n            step.lastProducerEpoch = producerEpoch;",
                    "step.lastProducerEpoch = producerEpoch;"),
            new Mutation(
                    "a producer whose transaction times out is not fenced",
                    "INV-49",
                    "transaction/TransactionMetadata",
                    "step.producerEpoch = bumpedUnlessLast();\n        step.lastProducerEpoch = NO_PRODUCER_EPOCH;",
                    "step.lastProducerEpoch = NO_PRODUCER_EPOCH;"),
            new Mutation(
                    "transactions never time out",
                    "INV-49",
                    "transaction/TransactionCoordinator",
                    "if (metadata.isTimedOut(nowMs - frozenMs(metadata))",
                    "if (nowMs < 0"),
            // --- markers
            new Mutation(
                    "a rejected marker counts as written",
                    "INV-44",
                    "transaction/markers/MarkerSender",
                    "                    place(marker);\n                    yield false;",
                    "                    onWritten(marker);\n                    yield true;"),
            new Mutation(
                    "an abort does not wait for the leader of a new offsets topic",
                    "INV-44",
                    "transaction/markers/MarkerSender",
                    "return switch (error) {",
                    "boolean isNew = marker.partition().topic().startsWith(\"__\")\n"
                            + "&& image.get().topics().partition(marker.partition()).partitionEpoch() == 0;\n"
                            + "boolean isSkipped = isNew && error == ErrorCode.NOT_LEADER_OR_FOLLOWER\n"
                            + "&& !marker.transaction().markers().isCommit();\n"
                            + "return switch (isSkipped ? ErrorCode.NONE : error) {"),
            new Mutation(
                    "an abort marker is not written for a producer that has only markers in its epoch",
                    "INV-44",
                    "api/transaction/MarkerWrite",
                    "ByteBuf batch = marker.toBatch(nowMs);",
                    "for (var known : partition.log().producers().active()) {\n"
                            + "if (!marker.commit() && known.producerId() == marker.producerId()\n"
                            + "&& known.producerEpoch() == marker.producerEpoch() && known.lastSequence() < 0\n"
                            + "&& known.coordinatorEpoch() == marker.coordinatorEpoch()\n"
                            + "&& partition.highWatermark() == partition.logEndOffset()) {\n"
                            + "done.accept(ErrorCode.NONE); return; } }\n"
                            + "ByteBuf batch = marker.toBatch(nowMs);"),
            new Mutation(
                    "markers without a response are not sent again",
                    "INV-44",
                    "transaction/markers/MarkerSender",
                    "sent.forEach(MarkerSender.this::place);",
                    ""),
            new Mutation(
                    "a marker is acknowledged before it is replicated",
                    "INV-44",
                    "api/transaction/MarkerWrite",
                    "return partitions.acksAllOutcome(partition, endOffset, leaderEpoch);",
                    "return ErrorCode.NONE;"),
            new Mutation(
                    "a marker of an older coordinator is accepted",
                    "INV-45",
                    "log/producer/ProducerRules",
                    "if (marker.coordinatorEpoch() < state.coordinatorEpoch()) {",
                    "if (false) {"),
            new Mutation(
                    "a late marker ends the next transaction",
                    "INV-46",
                    "log/producer/ProducerRules",
                    "} else if (producerEpoch <= state.epoch() && !isRepeatedMarker(state, producerEpoch)) {",
                    "} else if (false) {"),
            // --- the partitions
            new Mutation(
                    "the last stable offset passes open transactions",
                    "INV-42",
                    "log/producer/ProducerStates",
                    "        if (!open.isEmpty()) {\n            stable",
                    "        if (false) {\n            stable"),
            new Mutation(
                    "the last stable offset does not wait for the marker to be replicated",
                    "INV-42",
                    "log/producer/ProducerStates",
                    "        if (!uncommitted.isEmpty()) {\n            stable",
                    "        if (false) {\n            stable"),
            new Mutation(
                    "the first offset of an open transaction is that of its last batch",
                    "INV-22",
                    "log/producer/ProducerState",
                    "if (batch.isTransactional() && openTransactionOffset == NO_OFFSET) {",
                    "if (batch.isTransactional()) {"),
            new Mutation(
                    "ListOffsets with read_committed returns the high watermark",
                    "INV-41",
                    "api/records/ListOffsetsHandler",
                    "return request.isolationLevel() == READ_COMMITTED ? partition.lastStableOffset() :",
                    "return request.isolationLevel() == 9 ? partition.lastStableOffset() :"),
            new Mutation(
                    "an aborted transaction is missing in the transaction index",
                    "INV-40",
                    "log/LogProducers",
                    "if (completed != null && completed.aborted()) {",
                    "if (completed != null && completed.aborted() && batch == null) {"),
            new Mutation(
                    "a read_committed fetch returns records up to the high watermark",
                    "INV-40",
                    "replication/PartitionReader",
                    "return consumer.isReadCommitted() ? partition.lastStableOffset() : partition.highWatermark();",
                    "return partition.highWatermark();"),
            new Mutation(
                    "partitions are not verified (version 1)",
                    "INV-50",
                    "verification/VerificationSettings",
                    "return isEnabled || support.addsPartitions();",
                    "return support.addsPartitions();"),
            new Mutation(
                    "verifying a partition also adds it (version 1)",
                    "INV-50",
                    "verification/CoordinatorQueue",
                    ".setVerifyOnly(!question.support().addsPartitions())",
                    ".setVerifyOnly(false)"),
            new Mutation(
                    "a write with an old producer epoch is accepted",
                    "INV-33",
                    "log/producer/ProducerRules",
                    "        if (producerEpoch < state.epoch()) {",
                    "        if (false) {"),
            // --- offsets
            new Mutation(
                    "transactional offsets are visible before the commit",
                    "INV-52",
                    "group/offset/OffsetStore",
                    "pending.add(producerId, new PendingOffsets.Pending(logOffset, groupId, partition, value));",
                    "write(logOffset, logOffset, groupId, partition, value);"),
            new Mutation(
                    "transactional offsets are lost on commit",
                    "INV-43",
                    "group/offset/OffsetStore",
                    "if (commit && ended.logOffset()",
                    "if (!commit && logOffset < 0 && ended.logOffset()"),
            new Mutation(
                    "transactional offsets are visible after an abort",
                    "INV-52",
                    "group/offset/OffsetStore",
                    "if (commit && ended.logOffset()",
                    "if (ended.logOffset()"),
            new Mutation(
                    "the offsets of an open transaction count as stable",
                    "INV-52",
                    "group/offset/OffsetStore",
                    "return pending.contains(groupId, partition);",
                    "return false;"),
            new Mutation(
                    "offset commits of an unknown group member are accepted",
                    "INV-51",
                    "group/offset/TransactionalOffsetRules",
                    "fault == ErrorCode.NONE ? commit",
                    "fault != null ? commit"),
            new Mutation(
                    "a marker in __consumer_offsets is acknowledged before it is replicated",
                    "INV-44",
                    "coordinator/runtime/ShardHost",
                    "        } finally {\n            batch.release();\n        }\n        commits.await(writtenOffset,"
                            + " timeoutMs + diskDelayMs, error -> outcome.on(CoordinatorErrors.forClients(error)));",
                    "        } finally {\n            batch.release();\n        }\n        outcome.on(ErrorCode.NONE);"));
}
