package io.tidemark.internal.content.layout;

import io.tidemark.broker.config.BrokerConfigs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The log directories of each broker. A single one is the folder of the broker. Several are folders in it, beside the
 * metadata log, so that the broker survives the failure of any one of them.
 *
 * @param count how many each broker has
 * @param cordoned the positions of those that get no new replicas
 */
public record LogDirectories(int count, List<Integer> cordoned) {
    /** Without a dash, because the folder of a replica ends in a dash and a number. */
    private static final String NAME = "disk";

    /**
     * Reads the configs, whose paths only serve as names.
     *
     * @throws IllegalArgumentException if they cordon a directory that they do not have
     */
    static LogDirectories of(Map<String, String> config) {
        List<String> names =
                items(config.getOrDefault(BrokerConfigs.LOG_DIRS, config.getOrDefault(BrokerConfigs.LOG_DIR, "")));
        int count = Math.max(1, names.size());
        List<String> cordoned = items(config.getOrDefault(BrokerConfigs.CORDONED_LOG_DIRS, ""));
        if (cordoned.equals(List.of("*"))) {
            return new LogDirectories(count, IntStream.range(0, count).boxed().toList());
        }
        if (!names.containsAll(cordoned)) {
            throw new IllegalArgumentException("Config cordoned.log.dirs is " + cordoned
                    + "; expected some of the entries of log.dirs " + names + ", or only * for all");
        }
        return new LogDirectories(count, cordoned.stream().map(names::indexOf).toList());
    }

    private static List<String> items(String list) {
        return Arrays.stream(list.split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .distinct()
                .toList();
    }

    /**
     * Checks that a broker would find all its saved replicas.
     *
     * @throws IllegalArgumentException if the data has another number of log directories
     */
    public void requireFitting(Path savedBroker) {
        int saved = in(savedBroker).size();
        if (Files.isDirectory(savedBroker) && saved != count) {
            throw new IllegalArgumentException(
                    "The brokers are to have [" + count + "] log directories, but the data in [" + savedBroker
                            + "] has " + saved + ": give log.dirs as many entries");
        }
    }

    /** Returns the log directories that exist in the folder of a node. */
    public static List<Path> in(Path node) {
        List<Path> several = IntStream.iterate(0, position -> position + 1)
                .mapToObj(position -> node.resolve(NAME + position))
                .takeWhile(Files::isDirectory)
                .toList();
        return several.isEmpty() ? List.of(node) : several;
    }

    /** Adds the configs of the broker with this folder. */
    public void addTo(Map<String, String> properties, Path broker) {
        properties.put(
                BrokerConfigs.LOG_DIRS, paths(IntStream.range(0, count).boxed().toList(), broker));
        if (count > 1) {
            properties.put(BrokerConfigs.METADATA_LOG_DIR, broker.toString());
        }
        if (!cordoned.isEmpty()) {
            properties.put(BrokerConfigs.CORDONED_LOG_DIRS, cordoned.size() == count ? "*" : paths(cordoned, broker));
        }
    }

    private String paths(List<Integer> positions, Path broker) {
        return positions.stream()
                .map(position -> (count == 1 ? broker : broker.resolve(NAME + position)).toString())
                .collect(Collectors.joining(","));
    }

    /** Returns the log directories of the node with this configuration and this folder. */
    public static List<Path> ofNode(Map<String, String> properties, Path node) {
        return properties.containsKey(BrokerConfigs.METADATA_LOG_DIR)
                ? items(properties.getOrDefault(BrokerConfigs.LOG_DIRS, "")).stream()
                        .map(Path::of)
                        .toList()
                : List.of(node);
    }
}
