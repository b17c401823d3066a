package io.tidemark.json;

import io.tidemark.json.ClassShape.Kind;
import io.tidemark.json.JsonForms.Choice;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON as a class with the mapper that has written it. An application may have several mappers, and a wrong one leaves
 * fields empty without an error. So the one with the best {@link MapperFit} reads first; among equals, that is the default mapper.
 * Not thread-safe.
 */
public final class ObjectReading {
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
        this.standard = Reader.of(UserJackson.readerOf(type), type);
        readers.add(standard);
        if (type.getClassLoader() != null && !JacksonObject.isOfJackson(type)) {
            UserJackson.ofApplication(type, applicationMappers).forEach(mapper -> readers.add(Reader.of(mapper, type)));
            UserJackson.secondReaderOf(type).ifPresent(mapper -> readers.add(Reader.of(mapper, type)));
        }
    }

    /** @throws Exception what Jackson throws if the JSON does not fit the class */
    public Result read(String json) throws Exception {
        JsonValue parsed;
        try {
            parsed = JsonReader.readLeniently(json);
        } catch (ParseException isExplainedByJackson) {
            return new Result(standard.mapper().read(json), Set.of());
        }
        return read(parsed, (shape, choice) -> json);
    }

    /**
     * @param forms the result of {@link JsonForms#both}
     * @throws Exception what Jackson throws if no form fits the class
     */
    public Result read(JsonValue forms) throws Exception {
        return read(forms, (shape, choice) -> JsonForms.forClass(forms, shape, choice)
                .toString());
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

    private Result read(JsonValue forms, BiFunction<ClassShape, Choice, String> textOf) throws Exception {
        List<Candidate> candidates = readers.stream()
                .map(reader -> new Candidate(
                        reader,
                        new MapperFit(
                                JsonForms.forClass(forms, reader.shape(), Choice.MEANT),
                                reader.shape(),
                                readers.size() > 1)))
                .sorted(Comparator.comparing(Candidate::fit, MapperFit.BEST_FIRST))
                .toList();
        Exception failure = null;
        for (Candidate candidate : candidates) {
            Set<String> lost = candidate.fit().lostFields();
            // Skipping the field that does not fit must not hide Jackson's error.
            if (failure != null && !lost.isEmpty()) {
                continue;
            }
            Set<String> tried = new HashSet<>();
            for (Choice choice : Choice.values()) {
                String json = textOf.apply(candidate.reader().shape(), choice);
                try {
                    if (tried.add(json)) {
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
