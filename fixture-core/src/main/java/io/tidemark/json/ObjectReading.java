package io.tidemark.json;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON as a class with the mapper that has written it. An application may have several mappers, and a wrong one leaves
 * fields empty without an error. So each reads the JSON and writes it again, and the best {@link RoundTrip} wins.
 */
public final class ObjectReading {
    /** The score of an object of which no field comes back. */
    private static final int NO_FIELD = 1;

    private final Class<?> type;
    private final UserJackson standard;
    private final List<UserJackson> mappers = new ArrayList<>();

    /** @param lostFields the paths of the fields that the class has, and that could not be read */
    public record Result(@Nullable Object value, Set<String> lostFields) {}

    private record Attempt(@Nullable Object value, RoundTrip trip) {}

    /** @throws IllegalStateException if there is no Jackson; the message says what to do */
    public ObjectReading(Class<?> type, List<Object> applicationMappers) {
        this.type = type;
        this.standard = UserJackson.readerOf(type);
        if (type.getClassLoader() != null && !new ClassShape(type).isUntyped()) {
            mappers.addAll(UserJackson.ofApplication(type, applicationMappers));
            mappers.add(standard);
            UserJackson.secondReaderOf(type).ifPresent(mappers::add);
        }
    }

    /** @throws Exception what Jackson throws if the JSON does not fit the class */
    public Result read(String json) throws Exception {
        List<Attempt> attempts = new ArrayList<>();
        boolean isRefused = false;
        for (UserJackson mapper : mappers) {
            try {
                Object value = mapper.read(json);
                RoundTrip trip = tripOf(json, value, mapper);
                if (mapper.equals(standard) || trip.score() > NO_FIELD) {
                    attempts.add(new Attempt(value, trip));
                }
            } catch (Exception e) {
                isRefused |= mapper.equals(standard);
            }
        }
        int top = attempts.stream()
                .mapToInt(attempt -> attempt.trip().score())
                .max()
                .orElse(0);
        attempts.removeIf(attempt -> attempt.trip().score() < top);
        // A mapper that leaves out empty fields does not show what it has lost.
        Set<String> lost = new TreeSet<>();
        attempts.stream()
                .filter(attempt ->
                        Objects.equals(attempt.value(), attempts.get(0).value()))
                .forEach(attempt -> lost.addAll(attempt.trip().lostFields()));
        // Skipping the field that does not fit must not hide Jackson's error.
        return attempts.isEmpty() || (isRefused && !lost.isEmpty())
                ? new Result(standard.read(json), Set.of())
                : new Result(attempts.get(0).value(), lost);
    }

    private RoundTrip tripOf(String json, Object value, UserJackson mapper) {
        try {
            return RoundTrip.of(JsonReader.readLeniently(json), JsonReader.readLeniently(mapper.write(value)), type);
        } catch (Exception | LinkageError isOnlyMadeForReading) {
            return RoundTrip.UNKNOWN;
        }
    }
}
