package io.tidemark.chaos.internal.stores;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the files of rows that messages name. */
final class RescueFiles {
    private static final Pattern NAME = Pattern.compile("file:\\S+tidemark-rows-\\d+\\.\\w+");

    private RescueFiles() {}

    /** Returns their lines, and deletes them. */
    static List<String> take(Object messages) throws IOException {
        List<String> lines = new ArrayList<>();
        for (Matcher name = NAME.matcher(messages.toString()); name.find(); ) {
            Path file = Path.of(URI.create(name.group()));
            lines.addAll(Files.readAllLines(file));
            Files.delete(file);
        }
        return lines;
    }
}
