package io.tidemark.chaos.exactlyonce;

import io.tidemark.broker.text.UserText;
import io.tidemark.internal.content.fields.Names;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Makes the input of each number from one example. */
final class InputExample implements LongFunction<ProducerRecord<?, ?>> {
    private static final int MOST_SHOWN = 8;

    private final ProducerRecord<?, ?> example;

    /** The key, the value, and then the headers. */
    private final List<LongFunction<ExamplePart>> parts;

    /**
     * @param isKeyedByNumber true if the number is the key
     * @param variesAllIds false to vary only the outermost ids, if it has any
     * @throws IllegalArgumentException if it has neither a placeholder nor an id
     */
    InputExample(ProducerRecord<?, ?> example, boolean isKeyedByNumber, boolean variesAllIds) {
        this.example = example;
        ExamplePart key = new ExamplePart(List.of("key"), example.key());
        ExamplePart value = new ExamplePart(List.of("value"), example.value());
        List<ExamplePart> given = new ArrayList<>(List.of(key, value));
        example.headers()
                .forEach(header -> given.add(new ExamplePart(List.of("header", header.key()), header.value())));
        Stream.of(key, value).flatMap(InputExample::textsOf).forEach(Placeholders::check);

        ExampleIds ids = new ExampleIds(
                example.topic(),
                given.stream()
                        .flatMap(part -> part.fields().stream())
                        .filter(field -> !field.text().equals(ExampleField.FIXED))
                        .toList());
        Map<ExampleField, String> outermost = hasNumber(value) ? Map.of() : outermostOf(ids, key, value);
        boolean isEnough = !variesAllIds && (!outermost.isEmpty() || hasNumber(key) || hasNumber(value));
        Map<ExampleField, String> forms = isEnough ? outermost : ids.all(hasNumber(value));
        this.parts = new ArrayList<>();
        given.forEach(part -> parts.add(part.with(forms, isEnough ? form -> form : Placeholders::withWholeUuids)));
        if (given.stream().flatMap(InputExample::textsOf).noneMatch(Placeholders::areIn)
                && fieldsOf(0).equals(fieldsOf(1))) {
            throw new IllegalArgumentException("The inputs would all be equal, because " + whyEqual(value));
        }
        if (isKeyedByNumber) {
            parts.set(0, number -> new ExamplePart(key.root(), Long.toString(number)));
        }
    }

    /** A number that the test has written as a remainder stays one, unless nothing else would tell the inputs apart. */
    private static Map<ExampleField, String> outermostOf(ExampleIds ids, ExamplePart key, ExamplePart value) {
        Map<ExampleField, String> others = ids.outermost(
                id -> value.text().filter(text -> text.hasAsNumber(id)).isPresent());
        return others.isEmpty() && !hasNumber(key) ? ids.outermost(id -> false) : others;
    }

    private static Stream<String> textsOf(ExamplePart part) {
        return part.text()
                .map(whole -> Stream.of(whole.text()))
                .orElseGet(() -> part.fields().stream().map(ExampleField::text));
    }

    private static boolean hasNumber(ExamplePart part) {
        return textsOf(part).anyMatch(text -> text.contains(Placeholders.NUMBER));
    }

    private static String whyEqual(ExamplePart value) {
        if (value.isBinary()) {
            return "the test cannot find the fields of a binary value. Pass the object of Avro or Protobuf itself, or make each input with inputRecord(n -> ...)";
        }
        String ids = pathsOf(value.fields().stream().filter(field -> Names.isId(field.name())));
        String flaw = value.text().map(ExampleText::flaw).orElse("");
        return (flaw.isEmpty()
                        ? (ids.isEmpty()
                                ? "the example has no field such as id or eventId"
                                : "it is not known whether " + ids
                                        + " identifies a message or something that it refers to")
                        : "the example is not valid JSON: " + flaw)
                + ". Write ${n} where the id of an input belongs, as in {\"ticket\": \"t-${n}\"}, or make each input with inputRecord(n -> ...)";
    }

    /** @throws UncheckedIOException if the file cannot be read as text */
    static String read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return UserText.read(in).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "Cannot read the example [" + file.toAbsolutePath() + "]: "
                            + (e instanceof NoSuchFileException ? "there is no such file" : e.getMessage()),
                    e);
        }
    }

    @Override
    public ProducerRecord<?, ?> apply(long number) {
        List<ExamplePart> made = parts.stream().map(part -> part.apply(number)).toList();
        ProducerRecord<?, ?> record = new ProducerRecord<>(
                example.topic(),
                example.partition(),
                example.timestamp(),
                made.get(0).content(),
                made.get(1).content());
        made.stream()
                .skip(2)
                .forEach(header -> record.headers().add(header.root().get(1), (byte[]) header.content()));
        return record;
    }

    private List<ExampleField> fieldsOf(long number) {
        return parts.stream()
                .flatMap(part -> part.apply(number).fields().stream())
                .toList();
    }

    /** Names the fields that differ between inputs, and the ids that do not. */
    String describe() {
        Set<ExampleField> next = Set.copyOf(fieldsOf(Integer.MAX_VALUE / 100 + 1));
        List<ExampleField> fields = fieldsOf(Integer.MAX_VALUE / 100);
        String constant = pathsOf(fields.stream()
                .filter(field -> next.contains(field)
                        && !field.name().startsWith("__")
                        && (Names.isId(field.name()) || Placeholders.isUuid(field.text()))));
        return "The inputs differ in " + pathsOf(fields.stream().filter(field -> !next.contains(field))) + "."
                + (constant.isEmpty()
                        ? ""
                        : " They all have the same " + constant
                                + ". To change that, write ${n} in each id that must differ.");
    }

    private static String pathsOf(Stream<ExampleField> fields) {
        List<String> paths = fields.map(ExampleField::shownPath).distinct().toList();
        return paths.stream().limit(MOST_SHOWN).collect(Collectors.joining(", "))
                + (paths.size() > MOST_SHOWN ? " and " + (paths.size() - MOST_SHOWN) + " more" : "");
    }
}
