package io.tidemark.chaos.strike;

/**
 * A kill or a disturbance at one step.
 *
 * @param variant counts strikes of the same action at the same step, from 0
 */
public record Strike(Action action, Step step, int variant) {
    /** What happens to the instance. */
    public enum Action {
        KILL_AFTER("a kill after"),
        KILL_BEFORE("a kill before"),
        /** The request is delayed while the other threads of the instance go on, and never arrives. */
        KILL_DURING("a kill during a slow"),
        /** The same, for as long as a periodic commit takes to come. */
        KILL_AT_PERIODIC_COMMIT("a kill at a periodic commit during a slow"),
        /** For writes that no gateway sees. */
        KILL_TIMED("a kill some time after"),
        LOST_ANSWER("a lost answer to"),
        ABORTABLE_ERROR("an aborted transaction at"),
        FENCED_PRODUCER("a fenced producer before"),
        REBALANCE("a member that joins and leaves during"),
        /** Before a commit, this also makes the coordinator refuse it. */
        ZOMBIE("a zombie before"),
        LEADER_CHANGE("a leader change before");

        private final String text;

        Action(String text) {
            this.text = text;
        }

        public boolean isKill() {
            return compareTo(KILL_TIMED) <= 0;
        }
    }

    Strike(Action action, Step step) {
        this(action, step, 0);
    }

    @Override
    public String toString() {
        return action.text + " " + step.name();
    }
}
