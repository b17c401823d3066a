package io.tidemark.internal.support.json;

import io.tidemark.broker.text.JsonReader;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.internal.support.json.ClassShape.Kind;
import io.tidemark.internal.support.json.JsonForms.Choice;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON as a class with the mapper that has written it. An application may have several mappers, and a wrong one leaves
 * fields empty without an error. The mapper of a Kafka serializer reads first, unless the JSON shows that it has another writer.
 * Of the others, the one with the best {@link MapperFit} reads first; among equals, that is the default mapper. Not thread-safe.
 */
public final class ObjectReading {
    private final Class<?> type;
    private final IdentityHashMap<Object, List<Reader>> readersOfSerializers = new IdentityHashMap<>();
    private final Reader standard;
    private final List<Reader> readers = new ArrayList<>();

    /** @param lostFields the paths of the fields that the class has, and that could not be read */
    public record Result(@Nullable Object value, Set<String> lostFields) {}

    private record Reader(UserJackson mapper, ClassShape shape) {
        static Reader of(UserJackson mapper, Class<?> type) {
            ClassShape shape = ClassShape.of(mapper, type);
            return new Reader(mapper, mapper.unwrapsRoot() ? shape.wrappedIn(Kind.MAP) : shape);
        }
    }

    private record Candidate(Reader reader, MapperFit fit) {}

    /** @throws IllegalStateException if there is no Jackson; the message says what to do */
    public ObjectReading(Class<?> type, List<Object> applicationMappers) {
        this.type = type;
        this.standard = Reader.of(UserJackson.readerOf(type), type);
        readers.add(standard);
        if (isOfUser(type)) {
            UserJackson.ofApplication(type, applicationMappers, false)
                    .forEach(mapper -> readers.add(Reader.of(mapper, type)));
            UserJackson.secondReaderOf(type).ifPresent(mapper -> readers.add(Reader.of(mapper, type)));
        }
    }

    private static boolean isOfUser(Class<?> type) {
        return type.getClassLoader() != null && !JacksonObject.isOfJackson(type);
    }

    private List<Reader> readersOf(List<Object> mappers) {
        List<Reader> found = new ArrayList<>();
        for (Object mapper : mappers) {
            found.addAll(readersOfSerializers.computeIfAbsent(
                    mapper,
                    first -> UserJackson.ofApplication(type, List.of(mapper), true).stream()
                            .map(own -> Reader.of(own, type))
                            .toList()));
        }
        return found;
    }

    /** @throws Exception what Jackson throws if the JSON does not fit the class */
    public Result read(String json) throws Exception {
        return read(json, List.of());
    }

    /**
     * @param ofSerializers the mappers of the Kafka serializers that may have written the JSON
     * @throws Exception what Jackson throws if the JSON does not fit the class
     */
    public Result read(String json, List<Object> ofSerializers) throws Exception {
        JsonValue parsed;
        try {
            parsed = JsonReader.readLeniently(json);
        } catch (ParseException isExplainedByJackson) {
            return new Result(standard.mapper().read(json), Set.of());
        }
        return readWithBest(
                candidatesFor(shape -> parsed, isOfUser(type) ? readersOf(ofSerializers) : List.of()),
                (shape, choice) -> json);
    }

    /**
     * @param forms the result of {@link JsonForms#both}
     * @throws Exception what Jackson throws if no form fits the class
     */
    public Result read(JsonValue forms) throws Exception {
        return readWithBest(
                candidatesFor(shape -> JsonForms.forClass(forms, shape, Choice.MEANT), List.of()),
                (shape, choice) -> JsonForms.forClass(forms, shape, choice).toString());
    }

    /**
     * Returns the lost fields that have no initial value in the object. If any is lost, this calls the object's getters, so only a
     * caller that would fail for them asks.
     */
    public Set<String> emptyFields(Result result) {
        Set<String> empty = new TreeSet<>(result.lostFields());
        if (!empty.isEmpty() && result.value() != null) {
            try {
                JsonValue written = JsonReader.read(standard.mapper().write(result.value()));
                empty.removeIf(path -> MapperFit.isFilled(path, "$", written));
            } catch (Exception cannotBeWritten) {
                // Nothing shows that the fields are empty.
                empty.clear();
            }
        }
        return empty;
    }

    /** Sorts by fit, and puts a writer before each candidate that does not refute it. */
    private Collection<Candidate> candidatesFor(Function<ClassShape, JsonValue> jsonOf, List<Reader> writers) {
        List<Reader> all = writers.isEmpty()
                ? readers
                : Stream.concat(readers.stream(), writers.stream()).distinct().toList();
        List<Candidate> byFit = new ArrayList<>(all.size());
        for (Reader reader : all) {
            byFit.add(
                    new Candidate(reader, new MapperFit(jsonOf.apply(reader.shape()), reader.shape(), all.size() > 1)));
        }
        byFit.sort(Comparator.comparing(Candidate::fit, MapperFit.BEST_FIRST));
        if (writers.isEmpty()) {
            return byFit;
        }
        Set<Candidate> ordered = new LinkedHashSet<>();
        for (Candidate rival : byFit) {
            byFit.stream()
                    .filter(one ->
                            writers.contains(one.reader()) && !rival.fit().refutes(one.fit()))
                    .forEachOrdered(ordered::add);
            ordered.add(rival);
        }
        return ordered;
    }

    private Result readWithBest(Collection<Candidate> candidates, BiFunction<ClassShape, Choice, String> textOf)
            throws Exception {
        Exception failure = null;
        for (Candidate candidate : candidates) {
            Set<String> lost = candidate.fit().lostFields();
            // Skipping the field that does not fit must not hide Jackson's error.
            if (failure != null && !lost.isEmpty()) {
                continue;
            }
            List<String> tried = new ArrayList<>();
            for (Choice choice : Choice.values()) {
                String json = textOf.apply(candidate.reader().shape(), choice);
                try {
                    if (!tried.contains(json)) {
                        tried.add(json);
                        return new Result(candidate.reader().mapper().read(json), lost);
                    }
                } catch (Exception e) {
                    if (failure == null && candidate.reader().equals(standard)) {
                        failure = e;
                    }
                }
            }
        }
        throw Objects.requireNonNull(failure);
    }
}
