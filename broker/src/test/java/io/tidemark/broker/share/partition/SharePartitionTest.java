package io.tidemark.broker.share.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.share.state.StateBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SharePartitionTest {
    private static final DeliverySettings SETTINGS = new DeliverySettings(5, 100, 30_000, false);
    private static final AcquireLimit ANY = new AcquireLimit(1_000, 1_000, false);
    private static final byte AVAILABLE = 0;
    private static final byte ACKNOWLEDGED = 2;
    private static final byte ARCHIVING = 3;
    private static final byte ARCHIVED = 4;

    private final SharePartition share = new SharePartition(0, List.of());
    private long nowMs = 1_000;

    @Test
    void acceptedRecordsAreFinal() {
        acquire("a", 0, 9);

        DeliveryChange change = acknowledge("a", 0, 9, Acknowledgement.ACCEPT);
        share.onStored(change, true);

        assertThat(change.batches()).containsExactly(new StateBatch(0, 9, ACKNOWLEDGED, (short) 1));
        assertThat(share.startOffset()).isEqualTo(10);
        assertThat(share.fetchOffset(SETTINGS)).isEqualTo(10);
    }

    @Test
    void releasedRecordsAreDeliveredAgainWithAHigherCount() {
        acquire("a", 0, 9);

        share.onStored(acknowledge("a", 2, 3, Acknowledgement.RELEASE), true);

        assertThat(share.fetchOffset(SETTINGS)).isEqualTo(2);
        assertThat(acquire("b", 0, 9)).containsExactly(new AcquiredRange(2, 3, (short) 2));
    }

    @Test
    void rejectedRecordsAndGapsAreArchived() {
        acquire("a", 0, 3);

        DeliveryChange change = result(share.acknowledge(
                "a",
                List.of(new Acknowledgement(
                        0,
                        3,
                        List.of(
                                Acknowledgement.REJECT,
                                Acknowledgement.GAP,
                                Acknowledgement.ACCEPT,
                                Acknowledgement.ACCEPT))),
                SETTINGS,
                nowMs));
        share.onStored(change, true);

        assertThat(change.batches())
                .containsExactly(
                        new StateBatch(0, 0, ARCHIVED, (short) 1),
                        new StateBatch(1, 1, ARCHIVED, (short) 1),
                        new StateBatch(2, 3, ACKNOWLEDGED, (short) 1));
        assertThat(share.startOffset()).isEqualTo(4);
    }

    @Test
    void rejectedRecordIsFinalOnlyAfterItsDeadLetter() {
        DeliverySettings settings = new DeliverySettings(5, 100, 30_000, true);
        acquire("a", 0, 3);

        DeliveryChange rejection = result(share.acknowledge(
                "a", List.of(new Acknowledgement(0, 1, List.of(Acknowledgement.REJECT))), settings, nowMs));
        share.onStored(rejection, true);

        DeadLetters letters = new DeadLetters(0, 1, (short) 1, true);
        assertThat(rejection.batches()).containsExactly(new StateBatch(0, 1, ARCHIVING, (short) 1));
        assertThat(rejection.deadLetters()).containsExactly(letters);
        assertThat(share.startOffset())
                .as("start offset before the dead letter")
                .isZero();
        assertThat(share.archive(letters).batches()).containsExactly(new StateBatch(0, 1, ARCHIVED, (short) 1));
        assertThat(share.startOffset()).isEqualTo(2);
    }

    @Test
    void nextLeaderFinishesDeadLetters() {
        DeliverySettings settings = new DeliverySettings(5, 100, 30_000, true);

        SharePartition next = new SharePartition(
                0, List.of(new StateBatch(0, 1, ARCHIVING, (short) 5), new StateBatch(2, 2, ARCHIVING, (short) 1)));

        assertThat(next.fetchOffset(settings)).isEqualTo(3);
        assertThat(next.unfinishedDeadLetters(settings))
                .containsExactly(new DeadLetters(0, 1, (short) 5, false), new DeadLetters(2, 2, (short) 1, true));
    }

    @Test
    void renewedLockLastsLongerAndDoesNotCountAsADelivery() {
        acquire("a", 0, 3);
        nowMs += 20_000;

        AcknowledgeResult result = share.acknowledge(
                "a", List.of(new Acknowledgement(0, 1, List.of(Acknowledgement.RENEW))), SETTINGS, nowMs);

        assertThat(result).isEqualTo(new AcknowledgeResult(ErrorCode.NONE, null));
        nowMs += 10_000;
        assertThat(share.releaseExpired(SETTINGS, nowMs).batches())
                .as("records whose lock was not renewed")
                .containsExactly(new StateBatch(2, 3, AVAILABLE, (short) 1));
        assertThat(share.nextDeadlineMs()).isEqualTo(nowMs + 20_000);
    }

    @Test
    void lockEndsAfterItsTimeAndNotBefore() {
        acquire("a", 0, 3);
        nowMs += 29_999;
        assertThat(share.releaseExpired(SETTINGS, nowMs)).isNull();

        nowMs += 1;
        assertThat(share.releaseExpired(SETTINGS, nowMs)).isNotNull();

        assertThat(refusal("a", 0, 3)).as("acknowledgement after the lock").isEqualTo(ErrorCode.INVALID_RECORD_STATE);
        assertThat(acquire("b", 0, 3)).containsExactly(new AcquiredRange(0, 3, (short) 2));
    }

    @Test
    void failedWriteLeavesTheRecordsAcquired() {
        acquire("a", 0, 3);

        DeliveryChange change = acknowledge("a", 0, 3, Acknowledgement.ACCEPT);
        assertThat(refusal("a", 0, 3)).as("second acknowledgement").isEqualTo(ErrorCode.INVALID_RECORD_STATE);
        share.onStored(change, false);

        assertThat(share.startOffset()).isZero();
        assertThat(share.nextDeadlineMs()).as("end of the lock").isEqualTo(31_000);
        assertThat(acknowledge("a", 0, 3, Acknowledgement.ACCEPT)).isNotNull();
    }

    @Test
    void lockThatEndsDuringAFailedWriteReleasesTheRecords() {
        acquire("a", 0, 3);
        DeliveryChange change = acknowledge("a", 0, 3, Acknowledgement.ACCEPT);
        nowMs += 40_000;
        assertThat(share.releaseExpired(SETTINGS, nowMs))
                .as("release during the write")
                .isNull();

        share.onStored(change, false);

        assertThat(share.nextDeadlineMs()).isLessThan(nowMs);
        assertThat(share.releaseExpired(SETTINGS, nowMs)).isNotNull();
    }

    @Test
    void acknowledgementThatIsBeingWrittenWinsOverTheEndOfItsLock() {
        acquire("a", 0, 3);
        DeliveryChange change = acknowledge("a", 0, 1, Acknowledgement.ACCEPT);
        nowMs += 30_000;
        assertThat(share.releaseExpired(SETTINGS, nowMs).batches())
                .as("records without an acknowledgement")
                .containsExactly(new StateBatch(2, 3, AVAILABLE, (short) 1));

        share.onStored(change, true);

        assertThat(refusal("a", 2, 3)).as("late acknowledgement").isEqualTo(ErrorCode.INVALID_RECORD_STATE);
        assertThat(acquire("b", 0, 3)).containsExactly(new AcquiredRange(2, 3, (short) 2));
    }

    @Test
    void oneInvalidOffsetMakesAllAcknowledgementsOfTheCallInvalid() {
        acquire("a", 0, 3);
        acquire("b", 4, 7);

        AcknowledgeResult result = share.acknowledge(
                "a",
                List.of(
                        new Acknowledgement(0, 3, List.of(Acknowledgement.ACCEPT)),
                        new Acknowledgement(4, 4, List.of(Acknowledgement.ACCEPT))),
                SETTINGS,
                nowMs);

        assertThat(result.error()).isEqualTo(ErrorCode.INVALID_RECORD_STATE);
        assertThat(acknowledge("a", 0, 3, Acknowledgement.ACCEPT)).isNotNull();
        assertThat(refusal("b", 8, 8)).as("offset that was never delivered").isEqualTo(ErrorCode.INVALID_REQUEST);
    }

    @Test
    void recordIsArchivedAfterTheLastDeliveryAndItsNeighboursAreDeliveredAlone() {
        acquire("a", 0, 9);
        for (int count = 1; count < 3; count++) {
            share.onStored(share.release("a", SETTINGS), true);
            assertThat(acquire("a", 0, 9)).containsExactly(new AcquiredRange(0, 9, (short) (count + 1)));
        }
        share.onStored(share.release("a", SETTINGS), true);

        assertThat(acquire("a", 0, 9)).as("fourth delivery").containsExactly(new AcquiredRange(0, 4, (short) 4));
        share.onStored(share.release("a", SETTINGS), true);
        assertThat(acquire("a", 0, 9)).as("last delivery").containsExactly(new AcquiredRange(0, 0, (short) 5));
        DeliveryChange last = share.release("a", SETTINGS);
        share.onStored(last, true);

        assertThat(last.batches()).containsExactly(new StateBatch(0, 0, ARCHIVED, (short) 5));
        assertThat(share.startOffset()).isEqualTo(1);
        assertThat(acquire("a", 0, 9)).containsExactly(new AcquiredRange(1, 1, (short) 5));
    }

    @Test
    void recordsDeliveredOftenComeInPartsOfTheirFirstDelivery() {
        List<FetchedBatch> batches = LongStream.range(0, 10)
                .mapToObj(offset -> new FetchedBatch(offset, offset, false))
                .toList();
        List<Long> sizes = new ArrayList<>();
        while (share.startOffset() < 10) {
            List<AcquiredRange> acquired = share.acquire("a", 0, batches, ANY, SETTINGS, nowMs);
            sizes.add(acquired.stream()
                    .mapToLong(range -> range.lastOffset() - range.firstOffset() + 1)
                    .sum());
            share.onStored(share.release("a", SETTINGS), true);
        }

        assertThat(sizes)
                .as("as Apache Kafka does")
                .containsExactly(10L, 10L, 10L, 5L, 1L, 1L, 1L, 1L, 1L, 5L, 1L, 1L, 1L, 1L, 1L);
    }

    @Test
    void partOfADeliveryIsNotFilledUpWithOtherRecords() {
        for (int count = 1; count <= 3; count++) {
            acquire("a", 0, 9);
            if (count == 3) {
                share.onStored(acknowledge("a", 0, 6, Acknowledgement.ACCEPT), true);
            }
            share.onStored(share.release("a", SETTINGS), true);
        }
        acquire("b", 10, 19);

        List<FetchedBatch> batches = List.of(
                new FetchedBatch(0, 9, false), new FetchedBatch(10, 19, false), new FetchedBatch(20, 29, false));
        assertThat(share.acquire("a", 7, batches, ANY, SETTINGS, nowMs))
                .containsExactly(new AcquiredRange(7, 9, (short) 4));
        assertThat(share.endOffset()).isEqualTo(20);
    }

    @Test
    void locksAreRenewedOnlyIfTheRequestAndTheGroupAllowIt() {
        List<Acknowledgement> renewal = List.of(new Acknowledgement(0, 0, List.of(Acknowledgement.RENEW)));

        assertThat(Acknowledgement.check(renewal, Acknowledgement.Renewal.of(true, true)))
                .isEqualTo(ErrorCode.NONE);
        assertThat(Acknowledgement.check(renewal, Acknowledgement.Renewal.of(true, false)))
                .isEqualTo(ErrorCode.INVALID_RECORD_STATE);
        assertThat(Acknowledgement.check(renewal, Acknowledgement.Renewal.of(false, true)))
                .isEqualTo(ErrorCode.INVALID_REQUEST);
    }

    @Test
    void sessionThatEndsReleasesItsRecordsOnly() {
        acquire("a", 0, 3);
        acquire("b", 4, 7);

        share.onStored(share.release("a", SETTINGS), true);

        assertThat(share.release("a", SETTINGS)).as("second release").isNull();
        assertThat(acquire("c", 0, 7)).containsExactly(new AcquiredRange(0, 3, (short) 2));
    }

    @Test
    void strictLimitSplitsRecordBatches() {
        AcquireLimit strict = new AcquireLimit(3, 1_000, true);

        assertThat(acquire("a", 0, 9, strict)).containsExactly(new AcquiredRange(0, 2, (short) 1));
        assertThat(share.fetchOffset(SETTINGS)).isEqualTo(3);
        assertThat(acquire("b", 0, 9, strict)).containsExactly(new AcquiredRange(3, 5, (short) 1));
    }

    @Test
    void strictLimitEndsAtTheFreeLocksAndLeavesTheRestOfTheBatchInFlight() {
        AcquireLimit strict = new AcquireLimit(500, 500, true);

        assertThat(acquire("a", 0, 149, strict)).containsExactly(new AcquiredRange(0, 99, (short) 1));
        assertThat(share.inFlight()).as("delivered records").hasSize(1);
        assertThat(refusal("a", 100, 100)).isEqualTo(ErrorCode.INVALID_RECORD_STATE);
        assertThat(share.fetchOffset(SETTINGS)).isEqualTo(100);
        assertThat(share.acquire("b", 100, batches(150, 2), strict, SETTINGS, nowMs))
                .containsExactly(new AcquiredRange(100, 149, (short) 1));
        assertThat(share.fetchOffset(SETTINGS)).isEqualTo(SharePartition.NOTHING_TO_FETCH);
    }

    @Test
    void freeLocksAlsoLimitRecordsThatAreDeliveredAgain() {
        acquire("a", 0, 89);
        share.onStored(share.release("a", SETTINGS), true);

        assertThat(acquire("b", 0, 89, new AcquireLimit(500, 500, true)))
                .containsExactly(new AcquiredRange(0, 9, (short) 2));
    }

    @Test
    void otherLimitsRepeatAFirstDeliveryAsAWhole() {
        share.acquire("a", 0, batches(10, 9), new AcquireLimit(500, 60, false), SETTINGS, nowMs);
        share.onStored(share.release("a", SETTINGS), true);

        assertThat(share.acquire("b", 0, batches(10, 9), ANY, SETTINGS, nowMs))
                .as("the delivery in which the 10 free locks end")
                .containsExactly(new AcquiredRange(0, 59, (short) 2));
    }

    @Test
    void abortedRecordsCountTowardsTheLimit() {
        List<FetchedBatch> log = List.of(new FetchedBatch(0, 59, true), new FetchedBatch(60, 199, false));

        assertThat(share.acquire("a", 0, log, new AcquireLimit(500, 500, true), SETTINGS, nowMs))
                .containsExactly(new AcquiredRange(60, 99, (short) 1));
    }

    @Test
    void abortedRecordsBeforeAStoredStateCountTowardsTheLimitOfANewLeader() {
        SharePartition loaded = new SharePartition(0, List.of(new StateBatch(2, 4, ACKNOWLEDGED, (short) 1)));
        List<FetchedBatch> log =
                List.of(new FetchedBatch(0, 1, true), new FetchedBatch(2, 4, false), new FetchedBatch(5, 9, false));

        assertThat(loaded.acquire("a", 0, log, new AcquireLimit(3, 3, true), SETTINGS, nowMs))
                .containsExactly(new AcquiredRange(5, 5, (short) 1));
    }

    @Test
    void abortedRecordsBeyondAStrictLimitAreLeftToTheNextFetch() {
        List<FetchedBatch> log =
                List.of(new FetchedBatch(0, 1, false), new FetchedBatch(2, 4, true), new FetchedBatch(5, 9, false));
        AcquireLimit three = new AcquireLimit(3, 3, true);

        share.acquire("a", 0, log, three, SETTINGS, nowMs);

        assertThat(share.fetchOffset(SETTINGS)).isEqualTo(3);
        assertThat(share.acquire("a", 3, log.subList(1, 3), three, SETTINGS, nowMs))
                .containsExactly(new AcquiredRange(5, 5, (short) 1));
    }

    private static List<FetchedBatch> batches(int size, int count) {
        return LongStream.range(0, count)
                .mapToObj(batch -> new FetchedBatch(batch * size, (batch + 1) * size - 1, false))
                .toList();
    }

    @Test
    void otherLimitsKeepRecordBatchesWhole() {
        assertThat(share.acquire(
                        "a",
                        0,
                        List.of(new FetchedBatch(0, 4, false), new FetchedBatch(5, 9, false)),
                        new AcquireLimit(3, 1_000, false),
                        SETTINGS,
                        nowMs))
                .containsExactly(new AcquiredRange(0, 4, (short) 1));
    }

    @Test
    void noMoreThanTheMaximumIsInFlight() {
        acquire("a", 0, 99);

        assertThat(share.fetchOffset(SETTINGS)).isEqualTo(SharePartition.NOTHING_TO_FETCH);
        assertThat(acquire("b", 100, 109)).isEmpty();

        share.onStored(acknowledge("a", 0, 49, Acknowledgement.ACCEPT), true);
        assertThat(share.fetchOffset(SETTINGS)).isEqualTo(100);
    }

    @Test
    void abortedRecordsAndCompactedOffsetsAreSkipped() {
        assertThat(share.acquire(
                        "a",
                        0,
                        List.of(
                                new FetchedBatch(2, 4, false),
                                new FetchedBatch(5, 6, true),
                                new FetchedBatch(7, 7, false)),
                        ANY,
                        SETTINGS,
                        nowMs))
                .containsExactly(new AcquiredRange(2, 4, (short) 1), new AcquiredRange(7, 7, (short) 1));
        assertThat(share.startOffset()).isEqualTo(2);

        share.onStored(acknowledge("a", 2, 4, Acknowledgement.ACCEPT), true);
        assertThat(share.startOffset()).isEqualTo(7);
    }

    @Test
    void abortedRecordsTakeRecordLocksUntilTheNextStoredChange() {
        List<FetchedBatch> log = List.of(
                new FetchedBatch(0, 0, false),
                new FetchedBatch(1, 99, true),
                new FetchedBatch(100, 199, true),
                new FetchedBatch(200, 200, false));
        share.acquire("a", 0, log, ANY, SETTINGS, nowMs);
        share.onStored(acknowledge("a", 0, 0, Acknowledgement.ACCEPT), true);
        assertThat(share.fetchOffset(SETTINGS)).isEqualTo(100);

        assertThat(share.acquire("a", 100, log.subList(2, 4), ANY, SETTINGS, nowMs))
                .isEmpty();

        assertThat(share.fetchOffset(SETTINGS)).isEqualTo(SharePartition.NOTHING_TO_FETCH);
    }

    @Test
    void nextLeaderContinuesFromTheStoredState() {
        SharePartition next = new SharePartition(
                3,
                List.of(
                        new StateBatch(3, 4, ACKNOWLEDGED, (short) 1),
                        new StateBatch(7, 8, AVAILABLE, (short) 2),
                        new StateBatch(9, 9, ARCHIVED, (short) 5)));

        assertThat(next.startOffset()).isEqualTo(5);
        assertThat(next.endOffset()).isEqualTo(10);
        assertThat(next.acquire("a", 5, List.of(new FetchedBatch(0, 9, false)), ANY, SETTINGS, nowMs))
                .as("records that were acquired from the last leader, and released ones")
                .containsExactly(new AcquiredRange(5, 6, (short) 1), new AcquiredRange(7, 8, (short) 3));
    }

    @Test
    void deletedRecordsNeedNoAcknowledgement() {
        acquire("a", 0, 9);

        share.onLogStart(5);

        assertThat(share.startOffset()).isEqualTo(5);
        DeliveryChange change = acknowledge("a", 0, 9, Acknowledgement.ACCEPT);
        assertThat(change.batches()).containsExactly(new StateBatch(5, 9, ACKNOWLEDGED, (short) 1));
    }

    private List<AcquiredRange> acquire(String memberId, long first, long last) {
        return acquire(memberId, first, last, ANY);
    }

    private List<AcquiredRange> acquire(String memberId, long first, long last, AcquireLimit limit) {
        return share.acquire(memberId, first, List.of(new FetchedBatch(first, last, false)), limit, SETTINGS, nowMs);
    }

    private DeliveryChange acknowledge(String memberId, long first, long last, byte type) {
        return result(
                share.acknowledge(memberId, List.of(new Acknowledgement(first, last, List.of(type))), SETTINGS, nowMs));
    }

    private static DeliveryChange result(AcknowledgeResult result) {
        assertThat(result.error()).isEqualTo(ErrorCode.NONE);
        assertThat(result.change()).isNotNull();
        return result.change();
    }

    private ErrorCode refusal(String memberId, long first, long last) {
        return share.acknowledge(
                        memberId,
                        List.of(new Acknowledgement(first, last, List.of(Acknowledgement.ACCEPT))),
                        SETTINGS,
                        nowMs)
                .error();
    }
}
