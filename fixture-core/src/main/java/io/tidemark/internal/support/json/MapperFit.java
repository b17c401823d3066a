package io.tidemark.internal.support.json;

import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonArray;
import io.tidemark.broker.text.JsonValue.JsonLiteral;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.broker.text.JsonValue.JsonString;
import io.tidemark.internal.support.json.ClassShape.Kind;
import io.tidemark.internal.support.json.ClassShape.Property;
import io.tidemark.internal.support.json.JacksonObject.Refusal;
import io.tidemark.internal.support.json.UserJackson.RoundTrip;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds out how well JSON fits a mapper. It writes only enums and values of the JDK, so it calls no getter of an object. */
final class MapperFit {
    static final Comparator<MapperFit> BEST_FIRST = Comparator.<MapperFit>comparingInt(fit -> fit.skippedCount)
            .thenComparingInt(fit -> fit.changedCount)
            .thenComparingInt(fit -> -fit.customCount);

    private static final Pattern ZERO = Pattern.compile("false|-?0(\\.0*)?([eE].*)?");

    private final Set<String> lostFields = new TreeSet<>();
    private final boolean hasRivals;

    /** The single values whose form the mapper alone decides. */
    private final List<Single> singles = new ArrayList<>();

    /** The fields that reach the object. One skipped field may hold any number of them. */
    private int keptCount;

    /** The fields for which the mapper has no property. */
    private int skippedCount;

    /** The numbers, texts and times that the mapper would have written in another way. */
    private int changedCount;

    /** What only a deserializer of the user can read, and the mapper would have written in this way or under this name. */
    private int customCount;

    private record Single(Path path, JsonValue value, ClassShape shape, boolean isWrittenBack) {
        String name() {
            return path + "=" + value;
        }
    }

    /** A place in the JSON. Its text is seldom needed. The name of an element is null. */
    private record Path(@Nullable Path parent, @Nullable String name) {
        static final Path ROOT = new Path(null, null);

        @Override
        public String toString() {
            return parent == null ? "$" : name == null ? parent + "[*]" : parent + "." + name;
        }
    }

    /** @param hasRivals false if only {@link #lostFields} is needed */
    MapperFit(JsonValue json, ClassShape shape, boolean hasRivals) {
        this.hasRivals = hasRivals;
        add(Path.ROOT, json, shape.forValue(json, null));
    }

    /** Returns the paths of the fields that the class has in some spelling, and whose values do not reach the object. */
    Set<String> lostFields() {
        return lostFields;
    }

    /**
     * Returns true if the JSON shows that another mapper has not written it: that one would keep fewer fields than this one, or read
     * another value from what only this one writes in that way.
     */
    boolean refutes(MapperFit other) {
        return keptCount > other.keptCount || !lostFields.containsAll(other.lostFields) || readsAnotherValueThan(other);
    }

    private boolean readsAnotherValueThan(MapperFit other) {
        Map<String, RoundTrip> changed = new HashMap<>();
        for (Single theirs : other.singles) {
            if (!theirs.isWrittenBack()) {
                theirs.shape().roundTrip(theirs.value()).ifPresent(trip -> changed.put(theirs.name(), trip));
            }
        }
        return !changed.isEmpty()
                && singles.stream().filter(Single::isWrittenBack).anyMatch(own -> {
                    RoundTrip theirs = changed.get(own.name());
                    return theirs != null
                            && own.shape()
                                    .roundTrip(own.value())
                                    .filter(trip -> !Objects.deepEquals(trip.value(), theirs.value()))
                                    .isPresent();
                });
    }

    private void add(Path path, JsonValue value, ClassShape shape) {
        if (value instanceof JsonObject object) {
            List<Property> unfilled = null;
            for (Map.Entry<String, JsonValue> field : object.fields()) {
                String name = field.getKey();
                if (hasRivals && shape.kind() == Kind.OPAQUE && shape.mapper().renamesTo(name)) {
                    customCount++;
                }
                if (shape.kind() == Kind.BEAN && shape.property(name).isEmpty()) {
                    skippedCount++;
                    unfilled = unfilled == null ? unfilled(shape, object) : unfilled;
                    if (!unfilled.isEmpty() && unfilled.stream().anyMatch(property -> isLost(field, property))) {
                        lostFields.add(path + "." + name);
                    }
                } else {
                    keptCount++;
                    add(new Path(path, name), field.getValue(), shape.member(name, field.getValue(), object));
                }
            }
        } else if (value instanceof JsonArray array) {
            array.elements()
                    .forEach(element ->
                            add(new Path(path, null), element, shape.element().forValue(element, null)));
        } else if (!isAbsent(value)) {
            addSingle(path, value, shape);
        }
    }

    private void addSingle(Path path, JsonValue value, ClassShape shape) {
        if (shape.raw().isEnum()) {
            try {
                if (shape.kind() == Kind.PLAIN && shape.read(value).isEmpty()) {
                    lostFields.add(path.toString());
                    changedCount++;
                } else if (hasRivals
                        && value instanceof JsonLiteral
                        && !shape.hasFormat()
                        && !writesBack(path, value, shape)) {
                    // Jackson takes any number for the position of a constant, also if it would write the name.
                    changedCount++;
                }
            } catch (Refusal isReportedByReading) {
                changedCount++;
            }
        } else if (hasRivals && isOfJdk(shape.raw())) {
            if (!writesBack(path, value, shape)) {
                changedCount++;
            } else if (shape.kind() == Kind.OPAQUE) {
                customCount++;
            }
        } else if (hasRivals && shape.isWrittenAsObject()) {
            // Jackson would pass the value to a constructor with one parameter, whatever its unit is.
            changedCount++;
        }
    }

    private boolean writesBack(Path path, JsonValue value, ClassShape shape) {
        boolean isWrittenBack = shape.writesBack(value);
        if (!shape.hasFormat()) {
            singles.add(new Single(path, value, shape, isWrittenBack));
        }
        return isWrittenBack;
    }

    private static boolean isOfJdk(Class<?> type) {
        return type != Void.class && type.getPackageName().startsWith("java.");
    }

    private static List<Property> unfilled(ClassShape shape, JsonObject object) {
        List<Property> unfilled = new ArrayList<>(shape.properties());
        object.fields().forEach(field -> shape.property(field.getKey()).ifPresent(unfilled::remove));
        return unfilled;
    }

    private static boolean isLost(Map.Entry<String, JsonValue> field, Property property) {
        JsonValue value = field.getValue();
        // A primitive or a field with an initial value may be empty already.
        return stemOf(field.getKey()).equals(stemOf(property.names().getFirst()))
                && !isAbsent(value)
                && (!isEmpty(value)
                        || (property.isCreated() && !property.shape().raw().isPrimitive()));
    }

    /** Returns true if JSON has a value with content at a path, in any spelling. */
    static boolean isFilled(String wanted, String path, JsonValue value) {
        if (stemOf(wanted).equals(stemOf(path))) {
            return !isAbsent(value) && !isEmpty(value);
        }
        if (value instanceof JsonArray array) {
            return array.elements().stream().anyMatch(element -> isFilled(wanted, path + "[*]", element));
        }
        return value instanceof JsonObject object
                && object.fields().stream()
                        .anyMatch(field -> isFilled(wanted, path + "." + field.getKey(), field.getValue()));
    }

    private static boolean isEmpty(JsonValue value) {
        return (value instanceof JsonLiteral literal
                        && ZERO.matcher(literal.text()).matches())
                || (value instanceof JsonArray array && array.elements().isEmpty());
    }

    private static boolean isAbsent(JsonValue value) {
        return value instanceof JsonString string ? string.text().isEmpty() : value.is(JsonValue.Kind.NULL);
    }

    /** Returns what the spellings of a name have in common, such as {@code orderId} and {@code order_id}. */
    private static String stemOf(String name) {
        return name.replace("_", "").replace("-", "").toLowerCase(Locale.ROOT);
    }
}
