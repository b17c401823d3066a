package io.tidemark.beside.logbench;

/**
 * The result of one measurement.
 *
 * @param name the name of the measurement
 * @param unit the unit of the value
 * @param value the measured time; less is better
 */
record Result(String name, String unit, double value) {
    /** The prefix with which a forked JVM prints results, to distinguish them from other output. */
    private static final String PREFIX = "result:";

    private static final String SEPARATOR = ";";

    static boolean isLine(String line) {
        return line.startsWith(PREFIX);
    }

    static Result ofLine(String line) {
        String[] fields = line.substring(PREFIX.length()).split(SEPARATOR);
        return new Result(fields[0], fields[1], Double.parseDouble(fields[2]));
    }

    String toLine() {
        return PREFIX + String.join(SEPARATOR, name, unit, Double.toString(value));
    }
}
