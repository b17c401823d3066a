package io.tidemark.chaos.internal.suite.effects;

import io.tidemark.internal.content.fields.Fields;
import io.tidemark.internal.content.fields.Names;
import io.tidemark.internal.content.fields.Times;
import io.tidemark.internal.content.secrets.SecretRule;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.support.html.Html;
import io.tidemark.internal.support.text.WrittenTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * The records that one delivery has caused in one topic.
 *
 * @param records the {@link Fields} of each
 */
record Answer(String topic, List<Map<String, List<String>>> records) {
    private static final int LONGEST_PATH = 80;
    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?([eE][+-]?\\d+)?");
    private static final Pattern TIME_IN_TEXT = Pattern.compile(WrittenTime.IN_TEXT + "|\\d:\\d\\d(:\\d\\d)?|\\d{10,}");

    /** A token or a personal number has another form. */
    private static final Pattern SHOWN =
            Pattern.compile("-?\\d{1,8}(\\.\\d{1,8})?|(?=.{1,40}$)(?:(?:[A-Z]?[a-z]{1,14}|[A-Z]{1,14})(?:[ _.-]|$))+");

    /**
     * @param text for example {@code value.state is [already used] instead of [used]}
     * @param isSure false for a number that changes irregularly, as a measured time does
     */
    record Difference(String text, boolean isSure) {}

    /**
     * Describes a field in which two repeated answers both differ from this one, a sure one if there is any. They tell what is
     * generated anew.
     *
     * @param soFar all answers before the second one
     */
    Optional<Difference> differenceTo(Answer soFar, Answer second, Answer third) {
        List<Difference> all = new ArrayList<>();
        for (String path : second.paths()) {
            Set<String> original = valuesAt(path);
            Set<String> later = third.valuesAt(path);
            if (!Names.isBookkeeping(path.substring(path.lastIndexOf('.') + 1))) {
                second.valuesAt(path).stream()
                        .filter(value -> !original.contains(value))
                        .filter(differenceAt(path, original, later))
                        .limit(1)
                        .forEach(value -> all.add(new Difference(
                                describe(path, value, original), isRegular(soFar.valuesAt(path), value, later))));
            }
        }
        missingField(second, third).ifPresent(text -> all.add(new Difference(text, true)));
        return all.stream()
                .filter(Difference::isSure)
                .findFirst()
                .or(() -> all.stream().findFirst());
    }

    /** Returns false for a number that neither stays the same nor moves by the same step with each delivery. */
    private static boolean isRegular(Set<String> before, String value, Set<String> later) {
        if (!NUMBER.matcher(value).matches() || later.contains(value)) {
            return true;
        }
        double twice = 2 * Double.parseDouble(value);
        return numbersIn(before)
                .anyMatch(one -> numbersIn(later)
                        .anyMatch(other ->
                                Math.abs(one + other - twice) <= 4 * Math.ulp(Math.abs(one) + Math.abs(other))));
    }

    private static DoubleStream numbersIn(Set<String> values) {
        return values.stream().filter(NUMBER.asMatchPredicate()).mapToDouble(Double::parseDouble);
    }

    private Optional<String> missingField(Answer second, Answer third) {
        Set<String> kept = second.paths();
        return paths().stream()
                .filter(path -> !kept.contains(path) && records.stream().allMatch(record -> record.containsKey(path)))
                .findFirst()
                // Otherwise the names are generated.
                .filter(path -> kept.equals(third.paths()))
                .map(path -> shown(path) + " is missing");
    }

    private static Predicate<String> differenceAt(String path, Set<String> original, Set<String> later) {
        // An amount may change with each delivery, but so does an id from a sequence.
        boolean mayBeAnAmount = !original.containsAll(later) && !Names.isId(path);
        Set<String> timeless = original.stream().map(Answer::withoutTimes).collect(Collectors.toSet());
        Set<String> newWords = new HashSet<>(wordsOf(later));
        newWords.removeAll(wordsOf(original));
        Times times = Times.ofDeliveries();
        return value -> {
            if (times.isTime(value)) {
                return !times.isNow(value)
                        && original.stream().anyMatch(times::isTime)
                        && original.stream().noneMatch(first -> times.areSame(first, value));
            }
            if (NUMBER.matcher(value).matches()) {
                return later.contains(value) || mayBeAnAmount;
            }
            return later.contains(value)
                    ? !timeless.contains(withoutTimes(value))
                    : wordsOf(Set.of(value)).stream().anyMatch(newWords::contains);
        };
    }

    /** Two deliveries may fall into the same minute. */
    private static String withoutTimes(String value) {
        return TIME_IN_TEXT.matcher(value).replaceAll("#");
    }

    private static Set<String> wordsOf(Set<String> values) {
        return values.stream()
                .flatMap(value -> Stream.of(value.split("\\s+", -1)))
                .filter(word -> word.chars().noneMatch(Character::isDigit))
                .collect(Collectors.toSet());
    }

    private String describe(String path, String value, Set<String> original) {
        if (original.isEmpty()) {
            return shown(path) + " is new";
        }
        String first = original.iterator().next();
        boolean isShown = original.size() == 1
                && !SecretRule.hidesField(topic)
                && !SecretRule.hidesFieldOfRecord(path)
                && SHOWN.matcher(value).matches()
                && SHOWN.matcher(first).matches();
        return shown(path) + (isShown ? " is [" + value + "] instead of [" + first + "]" : " differs");
    }

    private static String shown(String path) {
        return Html.shortened(Secrets.KNOWN.hide(path), LONGEST_PATH);
    }

    private Set<String> paths() {
        return records.stream()
                .flatMap(record -> record.keySet().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Set<String> valuesAt(String path) {
        return records.stream()
                .flatMap(record -> record.getOrDefault(path, List.of()).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
