package io.tidemark.chaos.generated;

/** Switches off one rule by which a replay treats uncommitted records and timers. Its fields are those of a {@link ReplayMutant}. */
enum LoopMutant {
    RESTART_HIDES_A_DROPPED_RECORD("OneReplay", "doubt = new Doubt(output.outcome(), pollsOn());", "", 34),
    FURTHER_RECORD_SHOWS_EACH_PLACE(
            "DropCheck",
            "lacksOf(ofFurtherRecordAlone()).forEach(one -> guarantees.removeDoubts(one.target(), settled.keySet()));",
            "guarantees.findings().keySet().forEach(place -> guarantees.removeDoubts(place, settled.keySet()));",
            4289),
    OVERTAKEN_RECORD_IS_DROPPED(
            "DropCheck", "ending == Ending.FINISHED && (lacksInput || (lacks.isEmpty() && !isInDoubt))", "true", 233),
    ROW_OF_A_SLOW_RELAY_IS_DUE("DropCheck", "usual.contains(one.target())", "true", 6167),
    NO_TIMER_RUNS_EARLY("TimerRounds", "neverRest() ?", "true ?", 390),
    LEASE_IS_A_LOSS("OneReplay", "onEnd(Ending.WAITING)", "onEnd(Ending.FINISHED)", 18),
    NO_WORK_IS_PENDING("OneReplay", "missing.pending() == Pending.NOTHING", "true", 18),
    UNCOMMITTED_INPUT_GETS_NO_LONG_WAIT(
            "OneReplay", "|| hasWaitedLong(isCommitted)", "|| !isCommitted || hasWaitedLong(true)", 2),
    CONTROL_IS_LEFT_OUT("ReplaySequence", "baseline.addControl(end.outcome());", "", 1432);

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
