package io.tidemark.broker.api.share;

import io.tidemark.broker.log.TimestampedOffset;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.replication.RemoteTier;
import java.io.IOException;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Determines where a share group starts to read a partition that it has never read. */
final class InitialOffset {
    private static final String BY_DURATION = "by_duration:";

    private InitialOffset() {}

    /**
     * Returns the start offset.
     *
     * @param reset the value of {@code share.auto.offset.reset}
     */
    static long of(HostedPartition partition, String reset, long nowMs) throws IOException {
        if (reset.equals("earliest")) {
            return partition.logStartOffset();
        }
        if (reset.startsWith(BY_DURATION)) {
            long fromMs = nowMs - durationMs(reset.substring(BY_DURATION.length()));
            TimestampedOffset found = partition.log().reader().offsetForTimestamp(fromMs);
            return committed(partition, found);
        }
        return partition.highWatermark();
    }

    /** Returns whether the start offset depends on timestamps in remote storage. */
    static boolean needsRemote(HostedPartition partition, String reset) {
        return reset.startsWith(BY_DURATION) && partition.log().localStartOffset() > partition.logStartOffset();
    }

    /** Finds the start offset if {@link #needsRemote}. The result is empty if remote storage cannot be read now. */
    static void findRemote(HostedPartition partition, String reset, long nowMs, Consumer<OptionalLong> done) {
        RemoteTier remote = partition.remote();
        if (remote == null) {
            done.accept(OptionalLong.empty());
            return;
        }
        remote.offsetForTimestamp(
                nowMs - durationMs(reset.substring(BY_DURATION.length())),
                0,
                (error, found) -> done.accept(
                        error == ErrorCode.NONE
                                ? OptionalLong.of(committed(partition, found.orElse(null)))
                                : OptionalLong.empty()));
    }

    private static long committed(HostedPartition partition, @Nullable TimestampedOffset found) {
        return found == null ? partition.highWatermark() : Math.min(found.offset(), partition.highWatermark());
    }

    private static long durationMs(String text) {
        try {
            return Duration.parse(text).toMillis();
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(
                    "Group config [share.auto.offset.reset] has the duration [" + text + "]; expected ISO 8601", e);
        }
    }
}
