package io.tidemark.chaos.internal.replay.comparison;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An entry of an undisturbed run, with variables in place of its generated values.
 *
 * @param open the values of the fields that have a variable, by their paths
 */
public record Template(Entry entry, Map<String, List<Value>> open) {
    /**
     * Something that has one value in a run.
     *
     * @param domain the variables of one domain have different values; empty for a time
     * @param name its value in the undisturbed run, or any other text that tells it from the others
     */
    public record Symbol(String domain, String name) {
        /** The domain of all ids but the counted keys, of which each table has its own. */
        static final String ID = "id";

        boolean isTime() {
            return domain.isEmpty();
        }

        public boolean isCounted() {
            return !isTime() && !domain.equals(ID);
        }
    }

    /**
     * A word of a value.
     *
     * @param symbols none if it is fixed. Several if it is a number that was the id of a new row in several tables
     * @param isCode true if it is one of the {@link RandomCodes}, which may have signs in it
     */
    public record Part(String text, List<Symbol> symbols, boolean isCode) {}

    public record Value(List<Part> parts) {}

    /** The value that an entry has at a variable. */
    record Use(String path, List<Symbol> symbols, String value) {}

    /** Returns the words that are not fixed. */
    public Stream<Part> variables() {
        return open.values().stream()
                .flatMap(List::stream)
                .flatMap(value -> value.parts().stream())
                .filter(part -> !part.symbols().isEmpty());
    }

    /** Returns the values that an entry has for the variables; nothing if it differs in anything else. */
    Optional<List<Use>> usesIn(Entry other) {
        List<Use> uses = new ArrayList<>();
        boolean fits = entry.target().equals(other.target())
                && entry.fields().keySet().equals(other.fields().keySet())
                && entry.fields().keySet().stream().allMatch(path -> fitsAt(path, other, uses));
        return fits ? Optional.of(uses) : Optional.empty();
    }

    /** Returns true if an entry differs in this field at most at variables, and adds their values. */
    boolean fitsAt(String path, Entry other, List<Use> uses) {
        List<Value> values = open.get(path);
        List<String> usual = entry.valuesAt(path);
        List<String> actual = other.valuesAt(path);
        if (usual.size() == 1 && actual.size() > 1 && Tokens.isTime(usual.getFirst())) {
            actual = TimeArrays.asTimeOfDay(actual);
        }
        if (values == null || values.size() != actual.size()) {
            return SameTimes.WITHOUT_COLUMNS.areSame(usual, actual);
        }
        for (int index = 0; index < values.size(); index++) {
            if (!fits(path, values.get(index), actual.get(index), uses)) {
                return false;
            }
        }
        return true;
    }

    private static boolean fits(String path, Value value, String actual, List<Use> uses) {
        int position = 0;
        for (Part part : value.parts()) {
            if (part.symbols().isEmpty()) {
                String word = fixedWordAt(actual, position, part.text());
                if (!SameTimes.WITHOUT_COLUMNS.areSame(part.text(), word)) {
                    return false;
                }
                position += word.length();
            } else {
                String word = Tokens.at(actual, position, part.isCode());
                if (!hasSameForm(part, word)) {
                    return false;
                }
                uses.add(new Use(path, part.symbols(), word));
                position += word.length();
            }
        }
        return position == actual.length();
    }

    /** Returns what a value has in place of a fixed word. A time may have another length, also if it begins alike. */
    private static String fixedWordAt(String value, int position, String fixed) {
        return value.startsWith(fixed, position) && !(Character.isDigit(fixed.charAt(0)) && Tokens.isTime(fixed))
                ? fixed
                : Tokens.at(value, position, false);
    }

    /** A word such as {@code null} is no other id. */
    private static boolean hasSameForm(Part variable, String token) {
        return variable.symbols().getFirst().isTime()
                ? Tokens.isTime(token)
                : Tokens.isNumber(token) || 2 * token.length() > variable.text().length();
    }
}
