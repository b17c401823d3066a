package io.tidemark.chaos.internal.members;

import io.tidemark.broker.protocol.ErrorCode;

/** The requests of one member in the protocol of its group. Only {@link #memberId} is thread-safe. */
sealed interface Membership permits ClassicMembership, HeartbeatMembership {
    /** Returns the id of the member; empty while it has none. */
    String memberId();

    /** Joins or sends a heartbeat. Returns an error that the member cannot handle itself, or {@code NONE}. */
    ErrorCode keepUp();

    /** Asks to leave the group, and returns the error of the response. */
    ErrorCode leave();
}
