package io.tidemark.broker.faults.request;

/**
 * The action of a fault on a request: a record of plain values. Its methods run on the loop of the node that received
 * the request.
 *
 * <p>For a new kind of fault, add a record to one of the permitted interfaces, and a method to the fixture's
 * {@code RequestRule}.
 */
public sealed interface RequestAction
        permits AnswerAction, ConnectionAction, FetchAnswerAction, ObserveAction, TimingAction {
    /** Returns true if the action is possible for this request. Otherwise the fault is not triggered. */
    default boolean canApply(FaultPipeline pipeline) {
        return true;
    }

    /**
     * Called before the request is handled. Returns true if the action has taken over the request, which then continues
     * later or not at all.
     */
    default boolean before(FaultPipeline pipeline, ActiveFault fault) {
        return false;
    }

    /**
     * Called after the request was handled. Returns true if the action has taken over the answer, see {@link #before}.
     */
    default boolean after(FaultPipeline pipeline, ActiveFault fault) {
        return false;
    }

    /** Returns the stage at which the action takes place and the fault counts as triggered. */
    default Stage stage() {
        return Stage.BEFORE;
    }

    /** The stage at which a fault counts as triggered. */
    enum Stage {
        /** When the request arrives. */
        BEFORE,
        /** When the request is answered. */
        AFTER,
        /** When the action calls {@link ActiveFault#tell}, for example when a request starts to wait. */
        OWN
    }

    /** Returns true if the action decides by the content of the answer whether it applies. */
    default boolean readsAnswer() {
        return false;
    }

    /**
     * Returns true if the action also applies to the answers of requests that arrived before the fault was declared.
     */
    default boolean isOfLink() {
        return false;
    }

    /** Returns true if the action may apply to the answer of a request that it could not apply to. */
    default boolean decidesAgainAtAnswer() {
        return false;
    }

    /** Returns true if the action applies only to the links that were open when the fault was declared. */
    default boolean sparesNewLinks() {
        return false;
    }

    /** Returns true if the action needs the offsets of a fetch, also those that only its session has. */
    default boolean needsFetchOffsets() {
        return false;
    }
}
