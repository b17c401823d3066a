package io.tidemark.chaos.replay.loop;

/**
 * How far one replay has come.
 *
 * <pre>
 *                         last portion sent
 *   SENDING ------------------------------------------&gt; AWAITING_END
 *      |  fault ended                                        |  fault ended
 *      v                  last portion sent                  v
 *   SENDING_AFTER_FAULT ------------------------------&gt; AWAITING_END_AFTER_FAULT
 *                                                            |  idle, and something is missing
 *                                                            v
 *                                           RESTARTED_WITH_INPUT_LEFT or RESTARTED_FOR_OUTPUT
 * </pre>
 *
 * A replay without a fault stays in the first row. No replay is restarted twice.
 */
enum ReplayState {
    /** Portions of the input are left to send. */
    SENDING,
    SENDING_AFTER_FAULT,
    /** All input is sent. The fault, if there is one, is still to come or under way. */
    AWAITING_END,
    /** The only state in which the application may be restarted. */
    AWAITING_END_AFTER_FAULT,
    /** The application had stalled before it had committed its input. */
    RESTARTED_WITH_INPUT_LEFT,
    /** The application had committed its input, but output was missing, which it may keep in a file or a table. */
    RESTARTED_FOR_OUTPUT;

    ReplayState afterLastPortion() {
        return switch (this) {
            case SENDING -> AWAITING_END;
            case SENDING_AFTER_FAULT -> AWAITING_END_AFTER_FAULT;
            default -> throw new IllegalStateException("No input is left in the state " + this);
        };
    }

    ReplayState afterFault() {
        return switch (this) {
            case SENDING -> SENDING_AFTER_FAULT;
            case AWAITING_END -> AWAITING_END_AFTER_FAULT;
            default -> throw new IllegalStateException("The fault has ended already in the state " + this);
        };
    }

    /** @param isCaughtUp true if the application has committed its input */
    ReplayState afterRestart(boolean isCaughtUp) {
        if (!mayRestart()) {
            throw new IllegalStateException("No restart is allowed in the state " + this);
        }
        return isCaughtUp ? RESTARTED_FOR_OUTPUT : RESTARTED_WITH_INPUT_LEFT;
    }

    boolean hasMoreInput() {
        return this == SENDING || this == SENDING_AFTER_FAULT;
    }

    boolean hasFaultEnded() {
        return this != SENDING && this != AWAITING_END;
    }

    boolean mayRestart() {
        return this == AWAITING_END_AFTER_FAULT;
    }

    boolean hasRestarted() {
        return this == RESTARTED_WITH_INPUT_LEFT || this == RESTARTED_FOR_OUTPUT;
    }
}
