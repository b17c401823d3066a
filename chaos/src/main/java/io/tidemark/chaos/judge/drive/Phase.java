package io.tidemark.chaos.judge.drive;

/** How far a run has come. Each fact stays true once it is. */
final class Phase {
    private boolean hasFaults;
    private boolean hasErrors;
    private boolean isBroken;

    void beginFaults() {
        hasFaults = true;
    }

    /** Returns true if a trial or the script may have disturbed the application. */
    boolean hasFaults() {
        return hasFaults;
    }

    void beginErrors() {
        hasErrors = true;
    }

    /** Returns true if the application may have got errors, and so may have set records aside. */
    boolean hasErrors() {
        return hasErrors;
    }

    void markBroken() {
        isBroken = true;
    }

    /** Returns true if the run has a finding, or has given up. */
    boolean isBroken() {
        return isBroken;
    }
}
