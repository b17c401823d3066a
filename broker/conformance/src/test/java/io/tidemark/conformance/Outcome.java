package io.tidemark.conformance;

/**
 * What a case did in one try.
 *
 * @param failure empty if it passed
 */
record Outcome(String name, long durationMs, String failure) {
    static Outcome parse(String row) {
        String[] columns = row.split("\t", -1);
        return new Outcome(columns[0], Long.parseLong(columns[1]), columns[2]);
    }

    boolean hasPassed() {
        return failure.isEmpty();
    }

    String row() {
        return name + "\t" + durationMs + "\t" + failure.replaceAll("\\s+", " ");
    }
}
