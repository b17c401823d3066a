package io.tidemark.chaos.judge.drive;

/** How far a run has come.  */
final class Phase {
    private boolean hasFaults;
    private boolean hasErrors;
    private boolean isBroken;
    private String whyGivenUp = "";
    private boolean hasResumed;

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

    /** Returns true if the run has a finding that it has not gone past, or has given up. */
    boolean isBroken() {
        return isBroken || hasGivenUp();
    }

    void giveUp(String why) {
        whyGivenUp = why;
    }

    boolean hasGivenUp() {
        return !whyGivenUp.isEmpty();
    }

    String whyGivenUp() {
        return whyGivenUp;
    }

    void resume() {
        isBroken = false;
        hasResumed = true;
    }

    /** Returns true if the run has gone on after a finding, and so can no longer pass. */
    boolean hasResumed() {
        return hasResumed;
    }
}
