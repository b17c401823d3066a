package io.tidemark.chaos.generated;

/** Switches one rule of the judge off, by one change of its source. */
enum Mutant {
    RULE_1_WRITE_IS_NOT_ACCOUNTED_FOR(
            "numbered/twins/Accounting",
            "history.writes().forEach(this::accountFor);",
            "",
            JudgeProperties.Property.HARM_NEVER_PASSES,
            82),
    RULE_2_NAME_GRANTS_A_WAIVER(
            "numbered/twins/TwinComparison",
            "if (!rule.allowsRepeats() && isOneMore) {",
            "if (!rule.allowsRepeats() && isOneMore && !doubts.mayBeLog()) {",
            JudgeProperties.Property.NAMES_ROWS_AND_SPEED_GRANT_NO_PASS,
            198),
    RULE_3_SIGN_RAISES_NO_QUESTION(
            "numbered/twins/Doubt",
            "return !hasSign && ",
            "return ",
            JudgeProperties.Property.NO_HARM_IS_NEVER_BROKEN,
            92),
    RULE_3_WAIVER_IS_WIDER_THAN_ITS_REASON(
            "engine/result/Policy",
            "allowed.contains(named)",
            "true",
            JudgeProperties.Property.LINES_DO_NOT_LET_HARM_PASS,
            230),
    RULE_4_REPEATS_MAY_DIFFER(
            "numbered/twins/TwinComparison",
            "isOtherDecision || rule.allowsRepeats()",
            "isOtherDecision",
            JudgeProperties.Property.HARM_NEVER_PASSES,
            393),
    RULE_4_FIELD_THAT_DIFFERS_BETWEEN_TWINS_IS_LEFT_OUT(
            "numbered/twins/Rule",
            "field -> !evidence.hasChanged(field)",
            "field -> true",
            JudgeProperties.Property.HARM_NEVER_PASSES,
            81),
    RULE_5_INPUT_MAY_HAVE_TWO_OUTCOMES(
            "numbered/twins/Outcomes",
            "deviations.add(detour.deviation(sample, besideEffects(detour, expected)))",
            "{}",
            JudgeProperties.Property.LINES_DO_NOT_LET_HARM_PASS,
            376),
    RULE_6_RESTART_COUNTS_AS_SURVIVAL(
            "engine/waiting/Recovery",
            "return RecoveryDecision.SEND_MORE;",
            "return restart(RecoveryDecision.RESTART_FINISHED);",
            JudgeProperties.Property.HARM_NEVER_PASSES,
            53),
    LOOP_GIVES_UP_AT_THE_FIRST_SILENCE(
            "engine/waiting/ApplicationWait",
            "return !cannotComplete(open);",
            "return false;",
            JudgeProperties.Property.NO_HARM_IS_NEVER_BROKEN,
            221),
    EXACT_SUM_HAS_A_TOLERANCE(
            "numbered/twins/Rate",
            "(isExact ? Math.min(",
            "(false ? Math.min(",
            JudgeProperties.Property.HARM_NEVER_PASSES,
            15),
    RIGHT_SUM_HIDES_ITS_ROWS(
            "numbered/twins/TotalsComparison",
            "span.doubtful() == 0 && isOfInput(gauge)",
            "false",
            JudgeProperties.Property.HARM_NEVER_PASSES,
            11),
    COUNTER_MAY_BE_A_CURSOR(
            "numbered/twins/Evidence",
            "baseline.isCounter(place, field)",
            "false",
            JudgeProperties.Property.HARM_NEVER_PASSES,
            10),
    GENERATED_VALUE_MAY_DIFFER_BETWEEN_PLACES(
            "numbered/twins/Model",
            "SharedValue.learn(rules.values(), baseline)",
            "List.of()",
            JudgeProperties.Property.HARM_NEVER_PASSES,
            12),

    DESCRIBED_OUTPUT_MAY_REPEAT(
            "numbered/described/Promise",
            "same.size() > wanted && !allowsRepeats",
            "false",
            JudgeProperties.Property.PLAIN_HARM_IS_BROKEN,
            1,
            Call.DESCRIBED),
    ALLOWED_REPEAT_IS_A_FINDING(
            "numbered/described/Promise",
            "wanted && !allowsRepeats",
            "wanted",
            JudgeProperties.Property.DESCRIBED_CORRECT_FORM_HOLDS,
            28,
            Call.DESCRIBED),
    FINAL_VALUE_MAY_BE_WRONG(
            "numbered/described/ExactlyOnceChecker",
            "wrong -> add(values, wrong)",
            "wrong -> {}",
            JudgeProperties.Property.PLAIN_HARM_IS_BROKEN,
            2,
            Call.DESCRIBED);

    /** The file, below the package {@code io.tidemark.chaos} and without its extension. */
    final String source;

    /** Occurs exactly once in the file. */
    final String snippet;

    final String replacement;

    /** Fails with this mutant for {@link #seed}. */
    final JudgeProperties.Property property;

    final long seed;

    final Call call;

    Mutant(String source, String snippet, String replacement, JudgeProperties.Property property, long seed) {
        this(source, snippet, replacement, property, seed, Call.VERIFY);
    }

    Mutant(String source, String snippet, String replacement, JudgeProperties.Property property, long seed, Call call) {
        this.call = call;
        this.source = source;
        this.snippet = snippet;
        this.replacement = replacement;
        this.property = property;
        this.seed = seed;
    }
}
