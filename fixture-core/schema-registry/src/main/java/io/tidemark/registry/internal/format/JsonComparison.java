package io.tidemark.registry.internal.format;

import static io.tidemark.broker.text.JsonValue.Kind.ARRAY;

import io.tidemark.broker.pattern.BoundedPattern;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.registry.schema.RegistryError;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.PatternSyntaxException;
import java.util.stream.IntStream;

/**
 * Decides whether one JSON Schema, the reader, allows the documents of another, the writer. The names of the rules
 * describe the change from the writer to the reader. This class takes combined schemas apart.
 */
final class JsonComparison {
    private static final int MOST_STEPS = 1_000_000;
    private static final int MEMBERS_OF_A_STEP = 20;
    private static final int STEPS_OF_A_PATTERN = 500;
    private static final int MAX_KEPT_VIOLATIONS = 20_000;
    private static final int MAX_KEPT_PATTERNS = 16;
    private static final List<String> UNIONS = List.of("anyOf", "oneOf");
    private static final Set<String> STRUCTURE = Set.of(
            "type",
            "enum",
            "const",
            "pattern",
            "not",
            "allOf",
            "anyOf",
            "oneOf",
            "properties",
            "patternProperties",
            "additionalProperties",
            "required",
            "dependencies",
            "dependentRequired",
            "dependentSchemas",
            "items",
            "prefixItems",
            "additionalItems",
            "uniqueItems");

    private final Map<JsonValue, JsonValue> targets;

    /** The parts are kept, so that a recursive schema leads to the same objects again. */
    private final Map<JsonValue, List<JsonValue>> conditions = new IdentityHashMap<>();

    private final Map<JsonValue, List<JsonValue>> alternatives = new IdentityHashMap<>();

    /** The pairs that are compatible if those are whose comparison is in progress, in the order of their visits. */
    private final Deque<Pair> visited = new ArrayDeque<>();

    private final Set<Pair> assumed = new HashSet<>();

    /** The first violation of each incompatible pair. There may be billions of paths to a shared subschema. */
    private final Map<Pair, Violation> refuted = new HashMap<>();

    private final Map<String, BoundedPattern> patterns = new HashMap<>();
    private int repeatCount;
    private int steps;

    /** Equal text may have another meaning in another document, so the objects themselves are compared. */
    private record Pair(JsonValue reader, JsonValue writer) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Pair pair && reader == pair.reader && writer == pair.writer;
        }

        @Override
        public int hashCode() {
            return 31 * System.identityHashCode(reader) + System.identityHashCode(writer);
        }
    }

    JsonComparison(Map<JsonValue, JsonValue> targets) {
        this.targets = targets;
    }

    /** A missing schema allows everything. */
    List<Violation> compare(JsonValue reader, JsonValue writer, String path) {
        Pair pair = new Pair(target(reader), target(writer));
        countSteps(1 + (pair.reader().size() + pair.writer().size()) / MEMBERS_OF_A_STEP);
        boolean isReported = path.startsWith("#");
        Violation known = refuted.get(pair);
        if (known != null && (!isReported || known.place().startsWith("#") && ++repeatCount > Violation.MAX_REPORTED)) {
            return List.of(known);
        }
        if (allowsAll(reader) || allowsNothing(writer) || !assumed.add(pair)) {
            return List.of();
        }
        countSteps((memberCount(pair.reader()) + memberCount(pair.writer())) / MEMBERS_OF_A_STEP);
        int visitedBefore = visited.size();
        visited.push(pair);
        List<Violation> found = compareParts(pair.reader(), pair.writer(), Violation.shortened(path));
        while (!found.isEmpty() && visited.size() > visitedBefore) {
            assumed.remove(visited.pop());
        }
        if (!found.isEmpty() && refuted.size() < MAX_KEPT_VIOLATIONS) {
            refuted.put(pair, found.getFirst());
        }
        return found;
    }

    /** Returns the number of the properties, constants and other members in the keywords of a schema. */
    private static int memberCount(JsonValue schema) {
        return schema.elements().stream().mapToInt(JsonValue::size).sum();
    }

    /** Returns whether a pattern of {@code patternProperties} applies to a property. */
    boolean isFound(String pattern, String name) {
        if (!patterns.containsKey(pattern)) {
            countSteps(STEPS_OF_A_PATTERN);
            if (patterns.size() == MAX_KEPT_PATTERNS) {
                patterns.clear();
            }
        }
        countSteps(1 + name.length());
        try {
            return patterns.computeIfAbsent(pattern, JsonPattern::compile).isFoundInOrFail(name);
        } catch (PatternSyntaxException e) {
            throw RegistryError.INVALID_SCHEMA.exception(
                    "The JSON schemas cannot be compared, because of a pattern in patternProperties", e);
        }
    }

    private void countSteps(int more) {
        steps += more;
        if (steps > MOST_STEPS) {
            throw RegistryError.INVALID_SCHEMA.exception("The JSON schemas cannot be compared in " + MOST_STEPS
                    + " operations: simplify their unions and patterns");
        }
    }

    JsonValue target(JsonValue schema) {
        return targets.getOrDefault(schema, schema);
    }

    boolean allowsNothing(JsonValue schema) {
        return target(schema).equals(Json.FALSE);
    }

    boolean allowsAll(JsonValue schema) {
        return !allowsNothing(schema)
                && Json.names(target(schema)).stream()
                        .noneMatch(keyword -> STRUCTURE.contains(keyword) || JsonValueRules.isNumeric(keyword));
    }

    boolean reads(JsonValue reader, JsonValue writer) {
        return compare(reader, writer, "").isEmpty();
    }

    private List<Violation> compareParts(JsonValue reader, JsonValue writer, String path) {
        List<JsonValue> demanded = conditions.computeIfAbsent(reader, this::conditionsOf);
        List<JsonValue> promised = conditions.computeIfAbsent(writer, this::conditionsOf);
        List<JsonValue> read = alternatives.computeIfAbsent(reader, JsonComparison::alternativesOf);
        if (isSplit(reader, demanded) || isSplit(writer, promised)) {
            boolean isRead = IntStream.range(0, demanded.size())
                            .allMatch(index -> anyFrom(index, promised, other -> reads(demanded.get(index), other)))
                    || !isSplit(reader, demanded)
                            && isSplit(reader, read)
                            && read.stream().anyMatch(one -> reads(one, writer));
            return isRead ? List.of() : combined(demanded.size() > promised.size(), "PRODUCT_TYPE_EXTENDED", path);
        }
        List<JsonValue> written = alternatives.computeIfAbsent(writer, JsonComparison::alternativesOf);
        // Confluent refuses these two changes of form even if the reader allows every document of the writer.
        boolean writesAnyOf = writer.has("anyOf") || writer.path("type").is(ARRAY);
        if (reader.has("oneOf") && writesAnyOf && read.size() > 1 && written.size() > 1) {
            return List.of(new Violation("COMBINED_TYPE_CHANGED", path));
        }
        if (UNIONS.stream().anyMatch(writer::has)
                && read.size() < Set.copyOf(written).size()) {
            return List.of(new Violation("SUM_TYPE_NARROWED", path));
        }
        if (isSplit(reader, read) || isSplit(writer, written)) {
            boolean isRead = IntStream.range(0, written.size())
                    .allMatch(index -> anyFrom(index, read, other -> reads(other, written.get(index)))
                            || isSplit(reader, read) && isSplit(writer, written) && reads(reader, written.get(index)));
            return isRead ? List.of() : combined(read.size() < written.size(), "SUM_TYPE_NARROWED", path);
        }
        return comparePlain(reader, writer, path);
    }

    /** Tries all parts, beginning at an index. A new version usually keeps their order, so the part at the same index fits. */
    private static boolean anyFrom(int index, List<JsonValue> parts, Predicate<JsonValue> fits) {
        for (int tried = 0; tried < parts.size(); tried++) {
            if (fits.test(parts.get((index + tried) % parts.size()))) {
                return true;
            }
        }
        return false;
    }

    private static List<Violation> combined(boolean isByCount, String ruleOfCount, String path) {
        return List.of(new Violation(isByCount ? ruleOfCount : "COMBINED_TYPE_SUBSCHEMAS_CHANGED", path));
    }

    private static boolean isSplit(JsonValue schema, List<JsonValue> parts) {
        return parts.size() != 1 || parts.getFirst() != schema;
    }

    private List<Violation> comparePlain(JsonValue reader, JsonValue writer, String path) {
        String read = reader.path("type").textOr("any");
        String written = writer.path("type").textOr("any");
        boolean isWider = read.equals("any") || read.equals("number") && written.equals("integer");
        if (allowsNothing(reader) || !read.equals(written) && !isWider) {
            boolean isNarrower = read.equals("integer") && written.equals("number");
            return List.of(new Violation(isNarrower ? "TYPE_NARROWED" : "TYPE_CHANGED", path));
        }
        List<Violation> found = new ArrayList<>(JsonValueRules.compare(reader, writer, path));
        found.addAll(new JsonContentRules(this, reader, writer, path).violations());
        if (reader.has("not") && !(writer.has("not") && reads(writer.path("not"), reader.path("not")))) {
            found.add(new Violation("NOT_TYPE_EXTENDED", path + "/not"));
        }
        return found;
    }

    /** Returns schemas that a document must all match. */
    private List<JsonValue> conditionsOf(JsonValue schema) {
        List<JsonValue> parts = new ArrayList<>(schema.path("allOf").elements());
        UNIONS.stream().filter(schema::has).forEach(union -> parts.add(Json.only(schema, union::equals)));
        JsonValue rest = Json.only(schema, keyword -> !keyword.equals("allOf") && !UNIONS.contains(keyword));
        if (!allowsAll(rest)) {
            parts.add(rest);
        }
        return parts.size() > 1 || schema.has("allOf") ? parts : List.of(schema);
    }

    /** Returns schemas of which a document must match one. */
    private static List<JsonValue> alternativesOf(JsonValue schema) {
        if (schema instanceof JsonObject object && schema.path("type").is(ARRAY)) {
            return schema.path("type").elements().stream()
                    .distinct()
                    .<JsonValue>map(type -> object.with("type", type))
                    .toList();
        }
        return UNIONS.stream()
                .filter(schema::has)
                .findFirst()
                .map(union -> schema.path(union).elements())
                .orElse(List.of(schema));
    }
}
