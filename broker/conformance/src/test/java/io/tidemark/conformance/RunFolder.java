package io.tidemark.conformance;

import io.tidemark.broker.disk.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The folder through which the workers of a run get their cases and report the outcomes. Processes share it. */
record RunFolder(Path path) {

    /** Replaces the queue. A batch has all cases of a class with the same defaults, because they may share a cluster. */
    void enqueue(List<SuiteCase> cases) throws IOException {
        FileTree.delete(Files.createDirectories(queue()));
        Files.createDirectories(queue());
        var batches = cases.stream()
                .collect(Collectors.groupingBy(
                        one -> List.of(one.className(), one.defaultsOff()),
                        LinkedHashMap::new,
                        Collectors.mapping(SuiteCase::name, Collectors.toList())));
        int number = 0;
        for (List<String> names : batches.values()) {
            Files.write(queue().resolve("%04d".formatted(number++)), names);
        }
    }

    List<Path> batches() throws IOException {
        try (Stream<Path> files = Files.list(queue())) {
            return files.sorted().toList();
        }
    }

    /** Takes a batch from the queue, and returns the names of its cases; none if the queue is empty. */
    List<String> take() throws IOException {
        for (Path batch : batches()) {
            try {
                List<String> names = Files.readAllLines(batch);
                Files.delete(batch);
                return names;
            } catch (NoSuchFileException e) {
                // Another worker has taken it.
            }
        }
        return List.of();
    }

    void add(Outcome outcome) throws IOException {
        Files.writeString(outcomesFile(), outcome.row() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Returns the last outcome of each case, by name. */
    Map<String, Outcome> outcomes() throws IOException {
        if (!Files.exists(outcomesFile())) {
            return Map.of();
        }
        return Files.readAllLines(outcomesFile()).stream()
                .map(Outcome::parse)
                .collect(Collectors.toMap(Outcome::name, outcome -> outcome, (earlier, later) -> later));
    }

    private Path queue() {
        return path.resolve("queue");
    }

    private Path outcomesFile() {
        return path.resolve("outcomes.tsv");
    }
}
