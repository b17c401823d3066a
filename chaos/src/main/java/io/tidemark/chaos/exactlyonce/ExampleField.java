package io.tidemark.chaos.exactlyonce;

import java.util.List;
import java.util.stream.Stream;

/**
 * A text or a number in an example.
 *
 * @param path begins with {@code key}, {@code value} or {@code header}
 */
record ExampleField(List<String> path, String text) {
    /** The step of a path into the elements of an array. */
    static final String ELEMENT = "[]";

    /** The step of a path into JSON that a string contains. */
    static final String EMBEDDED = "{}";

    /** The text of a field that cannot take the number of an input. */
    static final String FIXED = "\0";

    static List<String> below(List<String> path, String step) {
        return Stream.concat(path.stream(), Stream.of(step)).toList();
    }

    boolean isIn(String part) {
        return path.getFirst().equals(part);
    }

    /** Returns true if it is a whole key, value or header. */
    boolean isWhole() {
        return path.size() == (isIn("header") ? 2 : 1);
    }

    String name() {
        return path.getLast();
    }

    /** Returns for example {@code value.items[].sku}. */
    String shownPath() {
        return String.join(".", path).replace("." + ELEMENT, ELEMENT).replace("." + EMBEDDED, "");
    }
}
