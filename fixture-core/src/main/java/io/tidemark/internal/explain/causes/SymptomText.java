package io.tidemark.internal.explain.causes;

import io.tidemark.internal.explain.causes.Symptom.Counts;
import io.tidemark.internal.explain.causes.Symptom.Kind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the symptom from the failure of another assertion library, which gives it only as text. */
final class SymptomText {
    private static final int LONGEST_MESSAGE = 20_000;

    /** The expected and the actual number, as JUnit, AssertJ, Hamcrest and TestNG print them. */
    private static final Pattern COUNTS =
            Pattern.compile("(?is)\\bexpected\\b[^\\d\"]{0,20}?(?<![\\w.-])(\\d{1,18})L?(?![\\w.-])"
                    + "\\D{0,40}?\\bbut\\b[^\\d\"]{0,20}?(?<![\\w.-])(\\d{1,18})L?(?![\\w-]|\\.\\d)");

    /** Two lists of plain values. JUnit 4 puts brackets around the part in which two texts differ, but no space before them. */
    private static final Pattern LISTS =
            Pattern.compile("expected: <?\\[([^\\[\\]{}]*)]>?\\s+but was: <?\\[([^\\[\\]{}]*)]");

    /** A single value that is there and differs, as JUnit, AssertJ, Hamcrest and TestNG print it. */
    private static final Pattern OTHER_VALUE = Pattern.compile(
            "(?i)\\bexpected:? ?+(?!<?null\\b)[^\\n]{1,1000}?\\s++but(?: was:|: was| found \\[) ?+[<\"]?+(?![\\[>\"\\]]|(?:true|false|null)\\b)"
                    + "|Expecting actual:\\s++\"[^\"]");

    /** The missing and the unexpected elements of a collection, as AssertJ prints them. */
    private static final Pattern BOTH_LISTS =
            Pattern.compile("(?s)(?:not found|find the following[^:\\n]*+):\\s++\\[(.*?)]\\s++and"
                    + "[^:\\n]*(?:not |un)expected:\\s++\\[(.*?)]\\s*?(?:\\n(?! {2})|$)");

    private static final Pattern NOTHING_CAME =
            Pattern.compile("(?i)Time[d ]*out|NoSuchElementException|IndexOutOfBounds|NullPointerException"
                    + "|No records found|but (?:it )?was:?\\s*<?(?:null|false|\\[])|not (?:to be )?<?(?:null|empty)|to be true but"
                    + "|actual:\\s*\\[]|not invoked|TooFewActualInvocations|was never sent");
    private static final Pattern ELEMENTS_LACK = Pattern.compile("could not find|elements were not found");
    private static final Pattern TOO_MANY = Pattern.compile(
            "(?i)TooManyActualInvocations|NeverWantedButInvoked|More than one record|were (?:not |un)expected|Expecting empty but");
    private static final Pattern OF_OFFSETS = Pattern.compile("(?i)offset|commit|\\blags?\\b");
    private static final Pattern OF_COMMITS = Pattern.compile("(?i)\\b(?:lags?|commits?|committed offsets?)\\b");
    private static final Pattern PRODUCER_FRAME =
            Pattern.compile("^\\s+at (?:\\S*/)?org\\.apache\\.kafka\\.clients\\.producer\\.");
    private static final Pattern UNRELATED =
            Pattern.compile("(?m)^(?:Caused by: )?java\\.(?:nio\\.file\\.\\w+Exception|io\\.FileNotFoundException"
                    + "|lang\\.(?:ClassNotFoundException|NoClassDefFoundError|ArithmeticException))\\b");

    private SymptomText() {}

    /** @param trace the printed stack trace */
    static Symptom read(String trace) {
        List<String> own = trace.lines()
                .takeWhile(line -> !line.startsWith("\tSuppressed: "))
                .toList();
        String lines = own.stream()
                .filter(line -> !line.matches("\\s+(at |\\.\\.\\. \\d+ ).*"))
                .collect(Collectors.joining("\n"));
        String message = lines.substring(0, Math.min(lines.length(), LONGEST_MESSAGE));
        boolean awaitsCommits = OF_COMMITS.matcher(message).find();
        return new Symptom(
                kindOf(message),
                "",
                message,
                countsIn(message),
                OF_OFFSETS.matcher(message).find(),
                Set.of(),
                groupId -> awaitsCommits,
                own.stream().anyMatch(PRODUCER_FRAME.asPredicate()));
    }

    private static Kind kindOf(String message) {
        if (UNRELATED.matcher(message).find()) {
            return Kind.UNRELATED;
        }
        // The count of a latch is expected to be 0, and is higher if records lack.
        Optional<Counts> counts = countsIn(message).filter(both -> both.expected() != both.actual());
        if (counts.isPresent()) {
            return counts.get().expected() == 0
                    ? Kind.OTHER
                    : counts.get().actual() < counts.get().expected() ? Kind.LACK : Kind.EXCESS;
        }
        Matcher lists = BOTH_LISTS.matcher(message);
        if (lists.find()) {
            return sizeOf(lists.group(1)) == sizeOf(lists.group(2)) ? Kind.VALUE : Kind.OTHER;
        }
        boolean lacks = ELEMENTS_LACK.matcher(message).find();
        if (TOO_MANY.matcher(message).find()) {
            return lacks ? Kind.OTHER : Kind.EXCESS;
        }
        if (lacks || NOTHING_CAME.matcher(message).find()) {
            return Kind.LACK;
        }
        // A list in another order is described element by element.
        return !demandsOrder(message) && OTHER_VALUE.matcher(message).find() ? Kind.VALUE : Kind.OTHER;
    }

    static boolean demandsOrder(String message) {
        return message.contains("same order");
    }

    static boolean demandsEmpty(String message) {
        return message.contains("Expecting empty but");
    }

    static boolean allowsAnyOrder(String message) {
        return message.contains("in any order");
    }

    static boolean isNullPointer(String message) {
        return message.contains("NullPointerException");
    }

    private static Optional<Counts> countsIn(String message) {
        Matcher lists = LISTS.matcher(message);
        if (lists.find() && sizeOf(lists.group(1)) != sizeOf(lists.group(2))) {
            return Optional.of(new Counts(sizeOf(lists.group(1)), sizeOf(lists.group(2))));
        }
        Matcher numbers = COUNTS.matcher(message);
        return numbers.find()
                ? Optional.of(new Counts(Long.parseLong(numbers.group(1)), Long.parseLong(numbers.group(2))))
                : Optional.empty();
    }

    private static long sizeOf(String list) {
        return list.isEmpty() ? 0 : list.split(",", -1).length;
    }
}
