package io.tidemark.registry.schema;

import io.tidemark.broker.text.UserText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Reads the text of a schema file. */
final class SchemaFile {
    private SchemaFile() {}

    /** @throws IllegalArgumentException if the file is missing or no valid text */
    static String read(String file) {
        byte[] bytes = bytes(file);
        try {
            try {
                return UserText.decode(bytes);
            } catch (IOException notUnicode) {
                // Comments are not stored, so their encoding does not matter.
                String text = UserText.decodeOrLatin1(bytes);
                if (isAsciiOutsideOfComments(text)) {
                    return text;
                }
                throw notUnicode;
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("Cannot read schema file [" + file + "]: " + e.getMessage(), e);
        }
    }

    private static byte[] bytes(String file) {
        ClassLoader loader = Objects.requireNonNullElse(
                Thread.currentThread().getContextClassLoader(), SchemaFile.class.getClassLoader());
        try (InputStream resource = loader.getResourceAsStream(file.startsWith("/") ? file.substring(1) : file);
                InputStream in = resource == null ? Files.newInputStream(Path.of(file)) : resource) {
            return in.readNBytes(UserText.MAX_BYTES + 1);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "Cannot read schema file [" + file + "] from the class path or from ["
                            + Path.of(file).toAbsolutePath() + "]: " + e,
                    e);
        }
    }

    /** Avro and Protobuf have the comments of Java. */
    private static boolean isAsciiOutsideOfComments(String text) {
        char quote = 0;
        for (int index = 0; index < text.length(); index++) {
            char sign = text.charAt(index);
            if (sign > '~') {
                return false;
            } else if (quote != 0) {
                boolean escapesAscii = sign == '\\' && index + 1 < text.length() && text.charAt(index + 1) <= '~';
                index += escapesAscii ? 1 : 0;
                quote = sign == quote ? 0 : quote;
            } else if (sign == '"' || sign == '\'') {
                quote = sign;
            } else if (text.startsWith("//", index) || text.startsWith("/*", index)) {
                String end = text.startsWith("//", index) ? "\n" : "*/";
                int position = text.indexOf(end, index + 2);
                index = position < 0 ? text.length() : position + end.length() - 1;
            }
        }
        return true;
    }
}
