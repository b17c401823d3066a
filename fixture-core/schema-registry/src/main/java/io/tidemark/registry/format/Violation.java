package io.tidemark.registry.format;

/**
 * A reason why one schema cannot read the data of another.
 *
 * @param rule the name that Confluent's registry reports
 * @param place the part of the schema, and its values if they help
 */
public record Violation(String rule, String place) {
    @Override
    public String toString() {
        return rule + " at " + place;
    }
}
