package io.tidemark.registry.internal.format;

/**
 * A reason why one schema cannot read the data of another.
 *
 * @param rule the name that Confluent's registry reports
 * @param place the part of the schema, and its values if they help
 */
public record Violation(String rule, String place) {
    /** For one pair of schemas. */
    static final int MAX_REPORTED = 100;

    private static final int MAX_PLACE_CHARS = 1000;

    public Violation {
        place = shortened(place);
    }

    /** Leaves out the middle of a long text. */
    static String shortened(String text) {
        int half = MAX_PLACE_CHARS / 2;
        return text.length() <= MAX_PLACE_CHARS
                ? text
                : text.substring(0, half - 3) + "..." + text.substring(text.length() - half);
    }

    @Override
    public String toString() {
        return rule + " at " + place;
    }
}
