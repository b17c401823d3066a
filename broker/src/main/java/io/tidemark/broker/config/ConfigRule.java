package io.tidemark.broker.config;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A rule for the values of a config, in addition to its type. */
public sealed interface ConfigRule {
    /** Returns what is expected, to follow the word "expected" in a message, or null if the value is valid. */
    @Nullable
    String broken(Object value);

    /** Accepts any value of the type. */
    ConfigRule NONE = new None();

    static ConfigRule atLeast(long least) {
        return new Range(least, Long.MAX_VALUE);
    }

    static ConfigRule between(long least, long most) {
        return new Range(least, most);
    }

    /** Accepts numbers in a range; both limits are inclusive. */
    static ConfigRule betweenReal(double least, double most) {
        return new RealRange(least, most);
    }

    /** Accepts any number except 0. */
    static ConfigRule notZero() {
        return new NotZero();
    }

    /** Accepts whole numbers in a range, which is inclusive, except 0. */
    static ConfigRule betweenWithoutZero(long least, long most) {
        return new RangeWithoutZero(new Range(least, most));
    }

    /** Accepts the replicas whose replication is throttled. */
    static ConfigRule throttledReplicas() {
        return new ThrottledReplicas();
    }

    /** Accepts one of the words, or a list that contains only such words. */
    static ConfigRule oneOf(String... words) {
        return new Words(List.of(words), false);
    }

    /** Accepts the same values as {@link #oneOf}, in any case. */
    static ConfigRule oneOfIgnoringCase(String... words) {
        return new Words(List.of(words), true);
    }

    /** Accepts any value except an empty list or a blank text. */
    static ConfigRule notEmpty() {
        return notEmpty(NONE);
    }

    /** Accepts the same values as another rule, except an empty list or a blank text. */
    static ConfigRule notEmpty(ConfigRule other) {
        return new NotEmpty(other);
    }

    /** Accepts the same lists as another rule if they contain this word. */
    static ConfigRule containing(String word, ConfigRule other) {
        return new Containing(word, other);
    }

    /** Accepts any text that cannot be the name of an internal topic. */
    static ConfigRule noInternalTopic() {
        return new NoInternalTopic();
    }

    /** Accepts where a share group may start to read a partition. */
    static ConfigRule offsetReset() {
        return new OffsetReset();
    }

    /** Accepts the same values as another rule, except an empty list or a blank text. */
    record NotEmpty(ConfigRule other) implements ConfigRule {
        @Override
        public @Nullable String broken(Object value) {
            boolean isEmpty = value instanceof List<?> list
                    ? list.isEmpty()
                    : value.toString().isBlank();
            return isEmpty ? "a value" : other.broken(value);
        }
    }

    /** Accepts the same lists as another rule if they contain a word. */
    record Containing(String word, ConfigRule other) implements ConfigRule {
        @Override
        public @Nullable String broken(Object value) {
            return ((List<?>) value).contains(word) ? other.broken(value) : "a list that contains " + word;
        }
    }

    /** Accepts a list of hosts with a count for each. */
    record HostCounts() implements ConfigRule {
        private static final Pattern ENTRY = Pattern.compile("\\s*\\S+:\\s*-?\\d+\\s*");

        @Override
        public @Nullable String broken(Object value) {
            for (String entry : value.toString().split(",", -1)) {
                if (!entry.isBlank() && !ENTRY.matcher(entry).matches()) {
                    return "a list of HOST:COUNT, as in 127.0.0.1:100";
                }
            }
            return null;
        }
    }

    /** Accepts texts that do not begin like the names of internal topics. */
    record NoInternalTopic() implements ConfigRule {
        private static final String PREFIX = "__";

        @Override
        public @Nullable String broken(Object value) {
            return value.toString().startsWith(PREFIX) ? "a name that does not begin with " + PREFIX : null;
        }
    }

    /** Accepts the earliest or the latest record, or the first one that is not older than a duration. */
    record OffsetReset() implements ConfigRule {
        private static final String BY_DURATION = "by_duration:";

        @Override
        public @Nullable String broken(Object value) {
            String text = value.toString();
            boolean isValid = text.equals("earliest")
                    || text.equals("latest")
                    || (text.startsWith(BY_DURATION) && isDuration(text.substring(BY_DURATION.length())));
            return isValid ? null : "earliest, latest, or " + BY_DURATION + " and a duration like PT1H30M";
        }

        private static boolean isDuration(String text) {
            try {
                return !Duration.parse(text).isNegative();
            } catch (DateTimeParseException e) {
                return false;
            }
        }
    }

    /** Accepts the name of a release up to one of Kafka 3, as in {@code 0.10.2}, {@code 2.8.1} or {@code 3.0-IV1}. */
    record Version(String latest) implements ConfigRule {
        private static final Pattern NAME = Pattern.compile(
                "(0\\.(8\\.[0-2]|9\\.0|10\\.[0-2]|11\\.0)|1\\.[01]|2\\.[0-8]|3\\.\\d)(-IV[0-4])?(\\..*)?");

        @Override
        public @Nullable String broken(Object value) {
            Matcher name = NAME.matcher(value.toString());
            return name.matches() && name.group(1).compareTo(latest) <= 0 ? null : "a release from 0.8.0 to " + latest;
        }
    }

    /** Accepts every value. */
    record None() implements ConfigRule {
        @Override
        public @Nullable String broken(Object value) {
            return null;
        }
    }

    /** Accepts whole numbers in a range; both limits are inclusive. */
    record Range(long least, long most) implements ConfigRule {
        @Override
        public @Nullable String broken(Object value) {
            long number = ((Number) value).longValue();
            if (number >= least && number <= most) {
                return null;
            }
            return most == Long.MAX_VALUE ? "at least " + least : "between " + least + " and " + most;
        }
    }

    /** Accepts whole numbers in a range except 0. */
    record RangeWithoutZero(Range range) implements ConfigRule {
        @Override
        public @Nullable String broken(Object value) {
            String problem = range.broken(value);
            return problem == null && ((Number) value).longValue() == 0 ? "any but 0" : problem;
        }
    }

    /** Accepts {@code *} for all replicas, or a list of {@code partition:broker}. */
    record ThrottledReplicas() implements ConfigRule {
        private static final Pattern REPLICA = Pattern.compile("\\d+:\\d+");

        @Override
        public @Nullable String broken(Object value) {
            List<?> items = (List<?>) value;
            boolean isValid = items.equals(List.of("*"))
                    || items.stream()
                            .allMatch(item -> REPLICA.matcher((String) item).matches());
            return isValid ? null : "* for all replicas, or a list like 0:1,1:2 of partitions and brokers";
        }
    }

    /** Accepts any whole number except 0. */
    record NotZero() implements ConfigRule {
        @Override
        public @Nullable String broken(Object value) {
            return ((Number) value).longValue() == 0 ? "at least 1, or -1 for no limit" : null;
        }
    }

    /** Accepts real numbers in a range; both limits are inclusive. */
    record RealRange(double least, double most) implements ConfigRule {
        @Override
        public @Nullable String broken(Object value) {
            double number = ((Number) value).doubleValue();
            return number >= least && number <= most ? null : "between " + least + " and " + most;
        }
    }

    /** Accepts one of the words, or a list that contains only such words. */
    record Words(List<String> words, boolean ignoreCase) implements ConfigRule {
        @Override
        public @Nullable String broken(Object value) {
            List<?> asked = value instanceof List<?> list ? list : List.of(value);
            for (Object word : asked) {
                if (!allows((String) word)) {
                    return "one of " + words;
                }
            }
            return null;
        }

        private boolean allows(String asked) {
            for (String word : words) {
                if (ignoreCase ? word.equalsIgnoreCase(asked) : word.equals(asked)) {
                    return true;
                }
            }
            return false;
        }
    }

    /** Accepts a list of valid {@link ClientCondition}s. */
    record ClientConditions() implements ConfigRule {
        @Override
        public @Nullable String broken(Object value) {
            for (Object item : (List<?>) value) {
                if (ClientCondition.parse((String) item) == null) {
                    return "conditions like client_id=orders-.*, each with one of " + ClientCondition.PROPERTIES
                            + " and a regular expression" + ClientCondition.remarkOnPattern((String) item);
                }
            }
            return null;
        }
    }

    /**
     * Accepts a list of built-in assignors and of class names. The classes are loaded when the node starts.
     *
     * @param isSingle whether the list may have only one item
     */
    record Assignors(List<String> builtIn, boolean isSingle) implements ConfigRule {
        @Override
        public @Nullable String broken(Object value) {
            List<?> items = (List<?>) value;
            for (Object item : items) {
                String name = PluginConfigs.shortName(item.toString());
                if (!builtIn.contains(name) && !PluginConfigs.isClassName(name)) {
                    return "one of " + builtIn + ", or the name of a class with its package";
                }
            }
            return isSingle && items.size() > 1 ? "exactly one assignor" : null;
        }
    }
}
