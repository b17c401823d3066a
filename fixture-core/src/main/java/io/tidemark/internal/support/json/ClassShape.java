package io.tidemark.internal.support.json;

import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonArray;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.broker.text.JsonValue.JsonString;
import io.tidemark.internal.support.json.JacksonObject.Refusal;
import io.tidemark.internal.support.json.UserJackson.RoundTrip;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a mapper expects at one place of the JSON, according to the deserializer that it has for it. Not thread-safe. */
final class ClassShape {
    enum Kind {
        /** Takes any JSON, as {@code Object} and {@code JsonNode} do. */
        UNTYPED,
        /** An object with properties. */
        BEAN,
        MAP,
        LIST,
        /** A single value that Jackson reads itself, such as a number or a time. */
        PLAIN,
        /** Nothing is known, for example because a deserializer of the user reads it. */
        OPAQUE
    }

    /**
     * @param names the name in the JSON, and then the aliases
     * @param isCreated true for a parameter of a constructor or a factory method
     */
    record Property(List<String> names, boolean isCreated, ClassShape shape) {}

    private static final int MAX_VERDICTS = 1_000;

    private final UserJackson mapper;
    private final Class<?> raw;
    private final Kind kind;
    private final @Nullable JacksonObject type;
    private final @Nullable JacksonObject deserializer;
    private final Map<String, ClassShape> subtypes = new HashMap<>();
    private final Map<String, Boolean> verdicts = new HashMap<>();
    private @Nullable JacksonObject typeDeserializer;
    private @Nullable ClassShape element;
    private @Nullable List<Property> properties;
    private Map<String, Property> byName = new HashMap<>();
    private @Nullable ClassShape ofAnySetter;
    private @Nullable Boolean isWrittenAsObject;
    private boolean hasFormat;

    private ClassShape(UserJackson mapper, Kind kind, @Nullable JacksonObject type, @Nullable JacksonObject reader) {
        this.mapper = mapper;
        this.kind = kind;
        this.type = type;
        this.deserializer = reader;
        this.raw = type == null ? Void.class : rawOf(type);
    }

    static ClassShape of(UserJackson mapper, Class<?> type) {
        return of(mapper, mapper.context().call("constructType", type), Optional.empty(), Optional.empty());
    }

    private static ClassShape of(
            UserJackson mapper, JacksonObject type, Optional<JacksonObject> given, Optional<JacksonObject> ofTypeIds) {
        try {
            ClassShape shape = withoutSubtypes(mapper, type, given);
            ofTypeIds
                    .or(() -> type.find("getTypeHandler"))
                    .or(() -> mapper.typeDeserializerOf(type))
                    .ifPresent(found -> shape.typeDeserializer = found);
            return shape;
        } catch (Refusal isReportedByReading) {
            return new ClassShape(mapper, Kind.OPAQUE, null, null);
        }
    }

    /** Looks through what only passes a value on: an {@code Optional}, a converter and a delegating creator. */
    private static ClassShape withoutSubtypes(UserJackson mapper, JacksonObject type, Optional<JacksonObject> given) {
        JacksonObject context = mapper.context();
        JacksonObject reader = given.or(() -> type.find("getValueHandler"))
                .orElseGet(() -> context.call("findContextualValueDeserializer", type, null));
        Optional<JacksonObject> delegatee = reader.find("getDelegatee");
        if (delegatee.isPresent()) {
            Object handled = delegatee
                    .get()
                    .find("handledType")
                    .map(JacksonObject::value)
                    .orElse(Void.class);
            boolean isSame = handled.equals(rawOf(type));
            return withoutSubtypes(mapper, isSame ? type : context.call("constructType", handled), delegatee);
        }
        if (reader.is("ReferenceTypeDeserializer")) {
            return of(mapper, type.call("getContentType"), Optional.empty(), Optional.empty());
        }
        if (reader.is("BeanDeserializerBase")) {
            JacksonObject creators = reader.call("getValueInstantiator");
            return creators.find("getDelegateType", context.call("getConfig"))
                    .or(() -> creators.find("getArrayDelegateType", context.call("getConfig")))
                    .filter(delegate -> !creators.test("canCreateFromLong")
                            && !delegate.value().equals(type.value()))
                    .map(delegate -> of(mapper, delegate, Optional.empty(), Optional.empty()))
                    .orElseGet(() -> new ClassShape(mapper, Kind.BEAN, type, reader));
        }
        return new ClassShape(mapper, kindOf(type, reader), type, reader);
    }

    private static Kind kindOf(JacksonObject type, JacksonObject reader) {
        if (reader.overrides("deserialize") || reader.is("AbstractDeserializer")) {
            return Kind.OPAQUE;
        }
        if (rawOf(type) == Object.class || reader.is("BaseNodeDeserializer")) {
            return Kind.UNTYPED;
        }
        if (type.test("isContainerType")) {
            return type.test("isMapLikeType") ? Kind.MAP : Kind.LIST;
        }
        return Kind.PLAIN;
    }

    private static Class<?> rawOf(JacksonObject type) {
        return (Class<?>) type.call("getRawClass").value();
    }

    UserJackson mapper() {
        return mapper;
    }

    Kind kind() {
        return kind;
    }

    Class<?> raw() {
        return raw;
    }

    /** Returns the shape of the elements of a list or the values of a map. For other kinds, it stands for any value in this one. */
    ClassShape element() {
        if (element == null) {
            element = type != null && (kind == Kind.MAP || kind == Kind.LIST)
                    ? of(
                            mapper,
                            type.call("getContentType"),
                            Optional.ofNullable(deserializer)
                                    .filter(reader -> reader.has("getContentDeserializer"))
                                    .flatMap(reader -> reader.find("getContentDeserializer")),
                            Optional.empty())
                    : kind == Kind.UNTYPED ? of(mapper, Object.class) : new ClassShape(mapper, Kind.OPAQUE, null, null);
            element.hasFormat = hasFormat;
        }
        return element;
    }

    /** Returns true if the property has a format of its own, as with {@code @JsonFormat}. */
    boolean hasFormat() {
        return hasFormat;
    }

    boolean isWrittenAsObject() {
        if (isWrittenAsObject == null) {
            isWrittenAsObject = kind == Kind.BEAN
                    && declarationsOf(raw)
                            .noneMatch(place -> isMarked(place, "JsonValue") || isMarked(place, "JsonSerialize"));
        }
        return isWrittenAsObject;
    }

    /** A deserializer does not show its {@code @JsonAnySetter}. One that converts its values itself could want any form. */
    private ClassShape ofAnySetter() {
        if (ofAnySetter == null) {
            ofAnySetter = declarationsOf(raw)
                    .filter(place -> isMarked(place, "JsonAnySetter") && !isMarked(place, "JsonDeserialize"))
                    .flatMap(place -> Stream.ofNullable(valuesOf(place)))
                    .findFirst()
                    .filter(shape -> shape.kind != Kind.UNTYPED)
                    .orElseGet(this::element);
        }
        return ofAnySetter;
    }

    private @Nullable ClassShape valuesOf(AnnotatedElement anySetter) {
        if (anySetter instanceof Method method && method.getParameterCount() == 2) {
            return declaredAs(method.getGenericParameterTypes()[1], method.getDeclaringClass());
        }
        if (anySetter instanceof Field field) {
            return declaredAs(field.getGenericType(), field.getDeclaringClass()).element();
        }
        return anySetter instanceof Parameter map
                ? declaredAs(map.getParameterizedType(), raw).element()
                : null;
    }

    private ClassShape declaredAs(Type declared, Class<?> owner) {
        JacksonObject arguments =
                Objects.requireNonNull(type).call("findSuperType", owner).call("getBindings");
        return of(mapper, mapper.resolve(declared, arguments), Optional.empty(), Optional.empty());
    }

    /** Returns the class and its supertypes, with their fields, their methods and the parameters of their constructors. */
    private static Stream<AnnotatedElement> declarationsOf(@Nullable Class<?> owner) {
        if (owner == null || owner == Object.class) {
            return Stream.empty();
        }
        List<AnnotatedElement> all = new ArrayList<>(List.of(owner));
        try {
            all.addAll(List.of(owner.getDeclaredFields()));
            all.addAll(List.of(owner.getDeclaredMethods()));
            Stream.of(owner.getDeclaredConstructors()).forEach(creator -> all.addAll(List.of(creator.getParameters())));
        } catch (NoClassDefFoundError ofAnOptionalLibrary) {
            // Jackson does not see these members either.
        }
        Stream.of(owner.getInterfaces()).flatMap(ClassShape::declarationsOf).forEachOrdered(all::add);
        return Stream.concat(all.stream(), declarationsOf(owner.getSuperclass()));
    }

    private static boolean isMarked(AnnotatedElement place, String annotation) {
        return Stream.of(place.getAnnotations()).anyMatch(found -> new JacksonObject(found).is(annotation));
    }

    Optional<Property> property(String name) {
        return properties().isEmpty() ? Optional.empty() : Optional.ofNullable(byName.get(name));
    }

    private void add(Property property) {
        properties().add(property);
        index(property);
    }

    private void index(Property property) {
        property.names().forEach(name -> byName.putIfAbsent(name, property));
    }

    /** Returns the shape of a field of an object. */
    ClassShape member(String name, JsonValue value, JsonObject owner) {
        return property(name)
                .map(Property::shape)
                .orElseGet(() -> kind == Kind.BEAN ? ofAnySetter() : element())
                .forValue(value, owner);
    }

    List<Property> properties() {
        if (properties == null) {
            List<Property> found = new ArrayList<>();
            properties = found;
            if (kind == Kind.BEAN && deserializer != null) {
                JacksonObject config = mapper.context().call("getConfig");
                Stream.concat(deserializer.list("properties").stream(), deserializer.list("creatorProperties").stream())
                        .filter(property -> !property.test("isIgnorable"))
                        .map(property -> propertyOf(property, config))
                        .filter(property ->
                                property(property.names().getFirst()).isEmpty())
                        .forEachOrdered(this::add);
                if (deserializer.has("isCaseInsensitive") && deserializer.test("isCaseInsensitive")) {
                    byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
                    found.forEach(this::index);
                }
                Stream.<Class<?>>iterate(raw, Objects::nonNull, Class::getSuperclass)
                        .flatMap(owner -> Stream.of(owner.getDeclaredFields()))
                        .forEach(this::addUnwrapped);
            }
        }
        return properties;
    }

    private Property propertyOf(JacksonObject property, JacksonObject config) {
        List<String> names = new ArrayList<>(List.of(property.text("getName")));
        property.list("findAliases", config).forEach(alias -> names.add(alias.text("getSimpleName")));
        ClassShape shape = of(
                mapper,
                property.call("getType"),
                property.find("getValueDeserializer"),
                property.find("getValueTypeDeserializer"));
        JacksonObject format = property.call("findPropertyFormat", config, Object.class);
        shape.hasFormat = format.test("hasPattern") || format.test("hasShape");
        return new Property(names, property.is("CreatorProperty"), shape);
    }

    /** A deserializer does not list the properties that {@code @JsonUnwrapped} gives it. */
    private void addUnwrapped(Field field) {
        for (Annotation annotation : field.getAnnotations()) {
            JacksonObject unwrapped = new JacksonObject(annotation);
            if (unwrapped.is("JsonUnwrapped") && unwrapped.test("enabled") && field.getType() != raw) {
                for (Property inner : of(mapper, field.getType()).properties()) {
                    String name = unwrapped.text("prefix") + inner.names().getFirst() + unwrapped.text("suffix");
                    add(new Property(List.of(name), inner.isCreated(), inner.shape()));
                }
            }
        }
    }

    /**
     * Returns the shape of the subtype that a value names, if this type has {@code @JsonTypeInfo}.
     *
     * @param owner the object that has the value, if any
     */
    ClassShape forValue(JsonValue value, @Nullable JsonObject owner) {
        JacksonObject ids = typeDeserializer;
        if (ids == null) {
            return this;
        }
        String inclusion = ids.text("getTypeInclusion");
        String name = ids.text("getPropertyName");
        JsonValue form = value instanceof JsonValue.JsonEither either ? either.meant() : value;
        JsonValue holder = inclusion.equals("EXTERNAL_PROPERTY") ? owner : form;
        if (holder instanceof JsonObject object && object.path(name) instanceof JsonString id) {
            return subtype(ids, id.text(), "property", inner -> {
                if (inner.kind == Kind.BEAN && inner.property(name).isEmpty()) {
                    inner.add(new Property(List.of(name), false, inner.element()));
                }
                return inner;
            });
        }
        if (inclusion.equals("WRAPPER_OBJECT")
                && form instanceof JsonObject object
                && object.fields().size() == 1) {
            return subtype(ids, object.fields().getFirst().getKey(), "object", inner -> inner.wrappedIn(Kind.MAP));
        }
        if (form instanceof JsonArray array
                && array.elements().size() == 2
                && array.elements().getFirst() instanceof JsonString id) {
            return subtype(ids, id.text(), "array", inner -> inner.wrappedIn(Kind.LIST));
        }
        return subtype(ids, null, "default", inner -> inner);
    }

    private ClassShape subtype(JacksonObject ids, @Nullable String id, String place, UnaryOperator<ClassShape> placed) {
        return subtypes.computeIfAbsent(place + " " + id, first -> {
            JacksonObject context = mapper.context();
            try {
                return Optional.ofNullable(id)
                        .flatMap(named -> ids.call("getTypeIdResolver").find("typeFromId", context, named))
                        .or(() -> ids.find("getDefaultImpl").map(fallback -> context.call("constructType", fallback)))
                        .map(found -> placed.apply(withoutSubtypes(mapper, found, Optional.empty())))
                        .orElse(this);
            } catch (Refusal isReportedByReading) {
                return this;
            }
        });
    }

    /** Returns true if the mapper reads a single value as the class of this shape, and writes the result as the same JSON. */
    boolean writesBack(JsonValue value) {
        if (mapper.isDefault() && isTextOrSmallNumber(value)) {
            return true;
        }
        // A text is unlikely to recur, and may be long.
        String form = value instanceof JsonString ? null : value.text();
        Boolean known = form == null ? null : verdicts.get(form);
        if (known != null) {
            return known;
        }
        boolean isWrittenBack =
                roundTrip(value).filter(RoundTrip::isWrittenBack).isPresent();
        if (form != null && verdicts.size() < MAX_VERDICTS) {
            verdicts.put(form, isWrittenBack);
        }
        return isWrittenBack;
    }

    /**
     * Returns true for the values that a default mapper always writes back: any text for a {@code String}, and whole numbers that are too
     * small to overflow. The mapper of an application may treat each of them in another way.
     */
    private boolean isTextOrSmallNumber(JsonValue value) {
        if (value instanceof JsonString) {
            return raw == String.class;
        }
        String text = value.text();
        int maxDigits = raw == int.class || raw == Integer.class ? 9 : raw == long.class || raw == Long.class ? 15 : 0;
        boolean isSmall = text.length() <= maxDigits && text.charAt(0) != '0';
        for (int index = 0; isSmall && index < text.length(); index++) {
            isSmall = Character.isDigit(text.charAt(index));
        }
        return isSmall;
    }

    Optional<RoundTrip> roundTrip(JsonValue value) {
        return mapper.roundTrip(raw, value.toString());
    }

    /** Returns the shape of a map or a list that has this value. */
    ClassShape wrappedIn(Kind container) {
        ClassShape outer = new ClassShape(mapper, container, null, null);
        outer.element = this;
        return outer;
    }

    /**
     * Reads a single value with its deserializer.
     *
     * @return empty if it becomes null
     * @throws Refusal if Jackson does not accept it
     */
    Optional<JacksonObject> read(JsonValue value) {
        return mapper.readWith(Objects.requireNonNull(deserializer), value.toString());
    }
}
