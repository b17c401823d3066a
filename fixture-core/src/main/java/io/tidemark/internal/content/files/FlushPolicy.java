package io.tidemark.internal.content.files;

import io.tidemark.broker.config.TopicConfigs;
import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.faults.control.MetadataReport.Resource;
import io.tidemark.broker.metadata.ConfigResource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The configs by which a broker flushes a log. Its checkpoint of recovery points shows such a flush only up to a minute later.
 *
 * @param messages the value of {@code flush.messages}
 * @param isTimed true if {@code flush.ms} is set
 */
public record FlushPolicy(long messages, boolean isTimed) {
    /** @param staticConfigs those with which the broker has started */
    public static FlushPolicy of(
            String topic, int brokerId, MetadataReport metadata, Map<String, String> staticConfigs) {
        Map<String, String> all = new HashMap<>(staticConfigs);
        for (String broker : List.of("", Integer.toString(brokerId))) {
            all.putAll(metadata.configs()
                    .getOrDefault(new Resource(ConfigResource.BROKER, broker), Collections.emptySortedMap()));
        }
        all.putAll(metadata.configsOfTopic(topic));
        return new FlushPolicy(
                first(all, TopicConfigs.FLUSH_MESSAGES, "log.flush.interval.messages"),
                first(all, TopicConfigs.FLUSH_MS, "log.flush.interval.ms", "log.flush.scheduler.interval.ms")
                        < Long.MAX_VALUE);
    }

    private static long first(Map<String, String> configs, String... names) {
        return Stream.of(names)
                .map(configs::get)
                .filter(Objects::nonNull)
                .filter(value -> !value.isBlank())
                .mapToLong(value -> Long.parseLong(value.strip()))
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns the offset below which a log may be flushed by now, if it was flushed below a recovery point earlier. */
    public long flushedBelow(long recoveryPoint, long logEndOffset) {
        return isTimed || logEndOffset - recoveryPoint >= messages ? logEndOffset : recoveryPoint;
    }
}
