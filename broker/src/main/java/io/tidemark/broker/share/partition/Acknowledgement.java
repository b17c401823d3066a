package io.tidemark.broker.share.partition;

import io.tidemark.broker.protocol.ErrorCode;
import java.util.List;

/**
 * A member's acknowledgement of consecutive offsets.
 *
 * @param lastOffset the last offset, inclusive
 * @param types one type for all offsets, or one for each
 */
public record Acknowledgement(long firstOffset, long lastOffset, List<Byte> types) {
    /** The offset has no record, for example because the log was compacted. */
    public static final byte GAP = 0;

    public static final byte ACCEPT = 1;
    public static final byte RELEASE = 2;
    public static final byte REJECT = 3;

    /** The member needs more time (KIP-1222). */
    public static final byte RENEW = 4;

    /** Whether a request may renew locks. */
    public enum Renewal {
        /** The request does not say that it renews locks. */
        NOT_ANNOUNCED,
        /** The group does not allow it. */
        DISABLED,
        ALLOWED;

        /**
         * Returns the constant for a request.
         *
         * @param isAnnounced whether the request says that it renews locks
         * @param isEnabled {@code share.renew.acknowledge.enable} of the group
         */
        public static Renewal of(boolean isAnnounced, boolean isEnabled) {
            if (!isAnnounced) {
                return NOT_ANNOUNCED;
            }
            return isEnabled ? ALLOWED : DISABLED;
        }
    }

    public Acknowledgement {
        types = List.copyOf(types);
    }

    /**
     * Checks the acknowledgements of a partition.
     *
     * @return NONE, INVALID_REQUEST if they are not in order or have invalid types, or INVALID_RECORD_STATE if they renew
     *     locks of a group that does not allow it
     */
    public static ErrorCode check(List<Acknowledgement> acknowledgements, Renewal renewal) {
        long previous = -1;
        for (Acknowledgement each : acknowledgements) {
            long size = each.lastOffset - each.firstOffset + 1;
            boolean hasValidTypes = each.types.size() == 1 || each.types.size() == size;
            if (each.firstOffset <= previous || size < 1 || !hasValidTypes) {
                return ErrorCode.INVALID_REQUEST;
            }
            for (byte type : each.types) {
                if (type < GAP || type > (renewal == Renewal.NOT_ANNOUNCED ? REJECT : RENEW)) {
                    return ErrorCode.INVALID_REQUEST;
                }
                if (type == RENEW && renewal == Renewal.DISABLED) {
                    return ErrorCode.INVALID_RECORD_STATE;
                }
            }
            previous = each.lastOffset;
        }
        return ErrorCode.NONE;
    }

    byte type(long offset) {
        return types.size() == 1 ? types.getFirst() : types.get((int) (offset - firstOffset));
    }
}
