package io.tidemark.chaos.model;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The calls of a run as Java, for a test in this package. In the texts that it is given, a single quote stands for a double one. */
final class Transcript {
    private final List<String> statements = new ArrayList<>();

    void add(String java) {
        statements.add(java.replace('\'', '"') + ";");
    }

    /** Makes the last statement a part of another. */
    void wrapLast(UnaryOperator<String> outer) {
        String last = statements.remove(size() - 1);
        add(outer.apply(last.substring(0, last.length() - 1)));
    }

    int size() {
        return statements.size();
    }

    /** Returns the methods of the last statement without their arguments, by which two failures count as the same. */
    String lastMethods() {
        return Pattern.compile("\\w+(?=\\()")
                .matcher(statements.get(size() - 1))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining("."));
    }

    /** Returns strings or numbers as the arguments of a call. */
    static String arguments(Collection<?> values) {
        return values.stream()
                .map(value -> value instanceof String text ? literal(text) : value.toString())
                .collect(Collectors.joining(", "));
    }

    private static String literal(String text) {
        return text.chars()
                .mapToObj(c -> c < 128 ? Character.toString(c) : "\\" + Integer.toOctalString(c))
                .collect(Collectors.joining("", "'", "'"));
    }

    @Override
    public String toString() {
        return String.join("\n", statements);
    }
}
