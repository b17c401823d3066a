package io.tidemark.chaos.exactlyonce;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.tidemark.chaos.internal.engine.content.BinaryValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The key, the value or a header of an example. */
record ExamplePart(List<String> root, @Nullable Object content) {
    /** A serializer for a schema registry writes so many bytes before its JSON at most. */
    private static final int LONGEST_PREFIX = 9;

    /** Returns true if the fields of this content can be found before it is serialized. */
    static boolean isReadable(@Nullable Object content) {
        return content == null
                || content instanceof byte[]
                || SchemaObjects.isField(content)
                || SchemaObjects.isOne(content);
    }

    /** Each byte is one character, so that none changes on the way back. */
    Optional<ExampleText> text() {
        return Optional.ofNullable(
                        content instanceof byte[] bytes
                                ? new String(bytes, ISO_8859_1)
                                : content instanceof String text ? text : null)
                .map(text -> new ExampleText(root, text));
    }

    /** Returns true for bytes in which nothing may change its length. */
    boolean isBinary() {
        return content instanceof byte[]
                && text().filter(whole -> {
                            int start = whole.text().indexOf("{\"");
                            return whole.text().startsWith("\0")
                                            && whole.text().endsWith("}")
                                            && start >= 0
                                            && start <= LONGEST_PREFIX
                                    ? isBinary(whole.text().substring(start))
                                    : isBinary(whole.text());
                        })
                        .isPresent();
    }

    private static boolean isBinary(String bytes) {
        return !BinaryValues.isText(bytes.getBytes(ISO_8859_1));
    }

    List<ExampleField> fields() {
        if (isBinary()) {
            return List.of(new ExampleField(root, ExampleField.FIXED));
        }
        return text().map(ExampleText::fields).orElseGet(() -> {
            List<ExampleField> fields = new ArrayList<>();
            Object _ = SchemaObjects.copy(content, root, field -> {
                fields.add(field);
                return field.text();
            });
            return fields;
        });
    }

    /**
     * Returns what makes this part for each number.
     *
     * @param adjust is applied to all forms, also to those that the test has written
     */
    LongFunction<ExamplePart> with(Map<ExampleField, String> forms, UnaryOperator<String> adjust) {
        String form = text().map(whole -> adjust.apply(isBinary() ? whole.text() : whole.with(forms)))
                .orElse(null);
        if (form == null) {
            return number -> new ExamplePart(
                    root,
                    SchemaObjects.copy(
                            content,
                            root,
                            field -> Placeholders.filled(
                                    adjust.apply(forms.getOrDefault(field, field.text())), number)));
        }
        return number -> {
            String filled = Placeholders.filled(form, number);
            return new ExamplePart(root, content instanceof byte[] ? filled.getBytes(ISO_8859_1) : filled);
        };
    }
}
