package io.tidemark.broker.simulation.group;

import io.tidemark.broker.simulation.world.World;
import io.tidemark.broker.types.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Records that a member of a share group has received.
 *
 * @param lastOffset the last offset, inclusive
 * @param types how the member will acknowledge each offset
 * @param finishedUs when the member has finished them
 */
record HeldRecords(
        TopicPartition partition,
        SharePartitionModel.Delivery delivery,
        long firstOffset,
        long lastOffset,
        List<Byte> types,
        long finishedUs) {
    static final byte ACCEPT = 1;
    private static final byte RELEASE = 2;
    static final byte REJECT = 3;

    /** Draws what happens to the records. At the end of a run, members are quick and accept everything. */
    static HeldRecords draw(
            TopicPartition partition,
            SharePartitionModel.Delivery delivery,
            long firstOffset,
            long lastOffset,
            long nowUs,
            SplittableRandom random,
            boolean isEnding) {
        List<Byte> types = new ArrayList<>();
        boolean isPerfect = isEnding || random.nextInt(3) > 0;
        for (long offset = firstOffset; offset <= lastOffset; offset++) {
            int drawn = isPerfect ? 9 : random.nextInt(10);
            types.add(drawn < 3 ? RELEASE : drawn < 4 ? REJECT : ACCEPT);
        }
        boolean isSlow = !isEnding && random.nextInt(12) == 0;
        long delayMs = isEnding ? 1 : random.nextLong(1, isSlow ? 4_000 : 500);
        return new HeldRecords(partition, delivery, firstOffset, lastOffset, types, nowUs + delayMs * World.MS);
    }

    boolean isFinished(long nowUs) {
        return nowUs >= finishedUs;
    }

    void onAcknowledgeAsked(ShareMember member) {
        for (long offset = firstOffset; offset <= lastOffset; offset++) {
            byte type = types.get((int) (offset - firstOffset));
            member.shareOracle().onAcknowledgeAsked(member.keyOf(partition), member.memberId, offset, type);
        }
    }

    void onAcknowledged(ShareMember member) {
        for (long offset = firstOffset; offset <= lastOffset; offset++) {
            if (types.get((int) (offset - firstOffset)) == ACCEPT) {
                member.shareOracle().onAccepted(member.keyOf(partition), offset);
            }
        }
    }
}
