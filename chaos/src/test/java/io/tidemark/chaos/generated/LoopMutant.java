package io.tidemark.chaos.generated;

/** Switches off one rule by which a replay treats uncommitted records and timers. Its fields are those of a {@link ReplayMutant}. */
enum LoopMutant {
    RESTART_HIDES_A_DROPPED_RECORD("OneReplay", "purpose != Purpose.AFTER_PROBE", "false", 34),
    PROBE_CONVICTS_A_KEPT_RECORD("DropProbe", "if (more > 0)", "if (false)", 98),
    PROBE_CONVICTS_A_HELD_COMMIT(
            "DropProbe",
            "(uncommitted) ? Result.KEPT : Result.UNDECIDED",
            "(uncommitted) ? Result.DROPPED : Result.UNDECIDED",
            72),
    NO_TIMER_RUNS_EARLY("TimerRounds", "neverRest() ?", "true ?", 22),
    TIMER_RUNS_BEFORE_THE_WORK_IS_DONE("TimerRounds", "!awaitsRest ||", "true ||", 119),
    LEASE_IS_A_LOSS("OneReplay", "onEnd(Ending.WAITING)", "onEnd(Ending.FINISHED)", 18),
    RESTART_WITHOUT_A_FAULT_AWAITS_NO_MAIL(
            "ReplaySequence", "hasRestartedWithoutFault()", "purpose == Purpose.RESTART", 25);

    final String source;
    final String snippet;
    final String replacement;
    final long seed;

    LoopMutant(String type, String snippet, String replacement, long seed) {
        this.source = "replay/loop/" + type;
        this.snippet = snippet;
        this.replacement = replacement;
        this.seed = seed;
    }
}
