package io.tidemark.chaos.generated;

/** Switches one rule of a replay off, by one change of its source. */
enum ReplayMutant {
    OWN_RUN_IS_NOT_COMPARED(
            "exact/Expectation", "int run = runs.size() - 1; run > 0", "int run = runs.size() - 2; run > 0", 0),
    REPLAYS_ARE_NOT_COMPARED("exact/Expectation", "run > 0; run--", "run >= replays.size(); run--", 463),
    EACH_WORD_THAT_DIFFERS_IS_GENERATED("exact/GeneratedValues", "anyMatch(Tokens::isId)", "anyMatch(any -> true)", 4),
    NO_ID_IS_GENERATED("exact/GeneratedValues", "anyMatch(Tokens::isId)", "anyMatch(any -> false)", 1),
    NO_TIME_IS_GENERATED("exact/GeneratedValues", "&& !isAmount(slot)", "&& false", 0),
    LARGE_AMOUNT_IS_A_TIME("exact/GeneratedValues", "&& !isAmount(slot)", "", 463),
    FOREIGN_KEY_IS_NOT_GENERATED("exact/GeneratedValues", "&& isCopyOf(slot, key)", "&& false", 13),
    SIGNS_SPLIT_A_CODE("exact/Codes", "examine(slot, List.copyOf(phrases.keySet()));", "", 15),
    PLACES_MAY_DISAGREE_ON_A_GENERATED_VALUE("exact/Matching", "return known.equals(value);", "return true;", 2),
    REPEAT_WITH_A_NEW_ID_IS_EQUAL(
            "exact/Differences", "entry.isEqualTo(entries.get(one))", "originalOf(entry).isPresent()", 5),
    REPEAT_WITH_A_NEW_ID_HIDES_A_LOSS(
            "exact/Differences", "|| originalOf(other).isEmpty()", "|| true", "repeatWithANewIdDoesNotHideALoss"),
    ORDER_OF_A_KEY_DOES_NOT_COUNT("exact/Entries", "&& !effect.key().isEmpty()", "&& false", 203),
    FAILED_SEND_LETS_NOTHING_OVERTAKE("exact/Differences", "(!mayOvertake &&", "(true &&", 98_080_912),
    CHANGED_ENTRY_BINDS_NO_ID("exact/Differences", "changed.put(template, uses);", "", 98_083_332),
    ORDER_OF_OTHER_KEYS_COUNTS(
            "exact/Entries", "target + \" \" + effect.key()", "target.toString()", "recordsOfOtherKeysMayOvertake"),
    ORDER_OF_A_RESOURCE_DOES_NOT_COUNT("exact/HttpRules", "hasResource ? resourceOf(request) : \"\"", "\"\"", 1328),
    LAST_PUT_DOES_NOT_COUNT(
            "exact/Differences", "first.replacesState() &&", "false &&", "repeatOfAnEarlierPutUndoesTheLast"),
    EQUAL_PUT_COUNTS_TWICE("exact/HttpRules", "&& !repeatsLast(request)", "", 5),
    GET_WRITES("exact/HttpRules", "SAFE.contains(request.method())", "false", 24),
    REFUSED_REQUEST_WRITES("exact/HttpRules", "request.status() / 100 != 2", "false", 8),
    IDEMPOTENCY_KEY_COUNTS_TWICE("exact/HttpRules", "!repeatsKey(request) &&", "", 31),
    DEAD_LETTER_IS_A_LOSS(
            "exact/Expectation", "ofOtherInput.map(this::compare).ifPresent(found::explainDeadLettersBy);", "", 6),
    DEAD_LETTER_EXPLAINS_OTHER_RECORDS(
            "exact/Differences", "ofOtherInput.lacking()", "templates", "deadLetterExplainsOnlyItsOwnRecord"),
    LOSS_GETS_NO_LONG_WAIT("loop/Replays", "one.mayHeal() &&", "false &&", 4),
    ONE_LONG_WAIT_SERVES_ALL_FAULTS("loop/Replays", ", fault.map(Fault::kind));", ");", 44),
    COUNTERS_IN_STEP_ARE_ONE_VALUE("loop/Replays", "expected.hasCountedKey(target)", "false", 93_033_326),
    PLACE_WITH_FEWER_ENTRIES_IS_BLAMED("exact/Matching", "Math.min(conflict, template)", "conflict", 93_031_376),
    FIRST_RUN_DOES_NOT_AWAIT_REQUESTS("loop/OneReplay", "LATE_REQUEST_MS = 3_000", "LATE_REQUEST_MS = 150", 281),
    UNREAD_PLACE_IS_LEFT_OUT(
            "exact/Guarantees", "outcome.unseen().forEach((target, why) -> all.addUnseen(target, why, \"\"));", "", 29),
    UNDISTURBED_PLACE_IS_EXACTLY_ONCE("exact/Guarantees", "met.equals(target.name())", "true", 49);

    /** The file, below the package {@code io.tidemark.chaos} and without its extension. */
    final String source;

    /** Occurs exactly once in the file. */
    final String snippet;

    final String replacement;

    /** The shop whose report is false with this mutant. */
    final long seed;

    /** Or the method of {@code ExpectationTest} that fails, because other faults hide the difference in a shop's report. */
    final String example;

    ReplayMutant(String source, String snippet, String replacement, long seed) {
        this(source, snippet, replacement, seed, "");
    }

    ReplayMutant(String source, String snippet, String replacement, String example) {
        this(source, snippet, replacement, -1, example);
    }

    ReplayMutant(String source, String snippet, String replacement, long seed, String example) {
        this.source = source;
        this.snippet = snippet;
        this.replacement = replacement;
        this.seed = seed;
        this.example = example;
    }
}
