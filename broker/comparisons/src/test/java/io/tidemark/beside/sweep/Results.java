package io.tidemark.beside.sweep;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.broker.protocol.ApiKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What a sweep has reached, and the simplest example of each kind of unexplained difference. */
final class Results {
    static final Path FOLDER = Path.of("target", "sweep");

    final Set<ApiKey> succeeded = EnumSet.noneOf(ApiKey.class);

    /** Entries such as {@code controller FETCH 12}. */
    final Set<String> versions = new HashSet<>();

    /** The lists that were not empty in equal answers, such as {@code Fetch records}. */
    final Set<String> filledLists = new HashSet<>();

    final Map<String, Example> differences = new TreeMap<>();
    int compared;
    int rounds;
    int races;
    private int successes;
    private int accepted;

    record Example(Path trace, Round.Step step) {
        int size() {
            return 1000 * step.request().changes().size()
                    + step.request().toString().length();
        }
    }

    synchronized void add(String round, List<Round.Step> steps) throws IOException {
        rounds++;
        for (Round.Step step : steps) {
            Request request = step.request();
            compared++;
            versions.add(request.sender() + " " + request.api().name() + " " + request.version());
            if (step.isSuccess()) {
                successes++;
                succeeded.add(request.api());
                noteLists(request.name(), step.kafka().fields());
            } else if (!step.unexplained().isEmpty()) {
                differences.merge(
                        step.signature(),
                        new Example(FOLDER.resolve(round + ".txt"), step),
                        (a, b) -> a.size() <= b.size() ? a : b);
            } else if (!step.isEqual()) {
                accepted++;
            }
        }
        if (steps.stream().anyMatch(step -> !step.unexplained().isEmpty())) {
            writeTrace(round, steps);
            Files.writeString(FOLDER.resolve("differences.txt"), examples());
        }
    }

    private void noteLists(String api, JsonNode node) {
        node.properties().stream()
                .filter(field -> !field.getValue().isEmpty())
                .forEach(field -> filledLists.add(api + " " + field.getKey()));
        node.forEach(child -> noteLists(api, child));
    }

    static void writeTrace(String name, List<Round.Step> steps) throws IOException {
        Files.write(
                Files.createDirectories(FOLDER).resolve(name + ".txt"),
                steps.stream()
                        .map(step -> step + (step.unexplained().isEmpty() ? "" : "\n  DIFFERS " + step.unexplained()))
                        .toList());
    }

    String examples() {
        return differences.values().stream()
                .map(example -> example.step.unexplained() + " in " + example.trace + "\n" + example.step)
                .collect(Collectors.joining("\n\n"));
    }

    @Override
    public String toString() {
        return "Compared %d requests in %d rounds: %d succeeded on both brokers, %d differed as accepted, and %d kinds of differences are unexplained. %d rounds differed at first, but not when repeated."
                .formatted(compared, rounds, successes, accepted, differences.size(), races);
    }
}
