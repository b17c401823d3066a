package io.tidemark.broker.record;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.record.ProduceValidator.Rules;
import io.tidemark.broker.record.RecordsRejectedException.RecordError;
import io.tidemark.broker.types.TopicPartition;
import java.util.ArrayList;
import java.util.List;

/** Checks the records of one batch against a topic's rules, one by one, and computes their greatest timestamp. */
final class RecordChecks {
    private static final int SHOWN_ERRORS = 3;

    private final TopicPartition partition;
    private final Rules rules;
    private final long baseTimestamp;
    private final long batchMaxTimestamp;
    private final boolean bounded;
    private final long nowMs;
    private final boolean hasAppendTime;
    private final boolean keyRequired;
    private final List<RecordError> errors = new ArrayList<>(0);
    private boolean isMistimed;
    private int count;
    private long maxTimestamp = RecordBatch.NO_TIMESTAMP;

    /** @param bounded whether the topic's limits for timestamps apply, as they do to producers */
    RecordChecks(TopicPartition partition, Rules rules, RecordBatch batch, boolean bounded, long nowMs) {
        this.partition = partition;
        this.rules = rules;
        this.baseTimestamp = batch.baseTimestamp();
        this.batchMaxTimestamp = batch.maxTimestamp();
        this.bounded = bounded;
        this.nowMs = nowMs;
        this.hasAppendTime = batch.timestampType() == TimestampType.LOG_APPEND_TIME;
        this.keyRequired = rules.keyRequired() && !batch.isControl();
    }

    /** Checks the next record. If a required key is missing, its timestamp is not checked, as in Kafka. */
    void onRecord(long timestampDelta, boolean hasKey) {
        int index = count++;
        long timestamp = hasAppendTime ? batchMaxTimestamp : baseTimestamp + timestampDelta;
        maxTimestamp = Math.max(maxTimestamp, timestamp);
        if (keyRequired && !hasKey) {
            errors.add(new RecordError(index, "The record has no key; " + partition + " is compacted and needs one"));
        } else if (bounded) {
            checkTimestamp(index, timestamp);
        }
    }

    private void checkTimestamp(int index, long timestamp) {
        if (rules.timestampType() == TimestampType.CREATE_TIME && timestamp != RecordBatch.NO_TIMESTAMP) {
            // The difference may overflow; the result is then the same as in Kafka.
            long ageMs = nowMs - timestamp;
            if (ageMs > rules.timestampBeforeMaxMs() || -ageMs > rules.timestampAfterMaxMs()) {
                mistimed(
                        index,
                        "Timestamp " + timestamp + " of record " + index + " is out of range; expected at most "
                                + rules.timestampBeforeMaxMs() + " ms before and " + rules.timestampAfterMaxMs()
                                + " ms after the broker's time, " + nowMs);
            }
        } else if (hasAppendTime) {
            mistimed(
                    index,
                    "Producers may not set the timestamp type to LogAppendTime; the topic's message.timestamp.type does");
        }
    }

    private void mistimed(int index, String message) {
        isMistimed = true;
        errors.add(new RecordError(index, message));
    }

    /** Returns the greatest timestamp of the records so far, -1 if none has one. */
    long maxTimestamp() {
        return maxTimestamp;
    }

    /** @throws RecordsRejectedException if any record is invalid */
    void rejectIfAny() {
        if (!errors.isEmpty()) {
            throw new RecordsRejectedException(
                    isMistimed ? ErrorCode.INVALID_TIMESTAMP : ErrorCode.INVALID_RECORD,
                    "In " + partition + ", " + errors.size() + " records are invalid: "
                            + errors.subList(0, Math.min(SHOWN_ERRORS, errors.size())),
                    errors);
        }
    }
}
