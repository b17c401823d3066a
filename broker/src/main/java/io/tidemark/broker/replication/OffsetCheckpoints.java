package io.tidemark.broker.replication;

import io.tidemark.broker.log.LogDirectory;
import io.tidemark.broker.types.TopicPartition;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the checkpoint files of the log directories: high watermarks, recovery points and log start offsets.
 */
final class OffsetCheckpoints {
    private final List<LogDirectory> directories;

    /** The high watermarks from the checkpoint files, for partitions that have not been opened yet since the start. */
    private final Map<LogDirectory, Map<TopicPartition, Long>> inherited = new HashMap<>();

    OffsetCheckpoints(List<LogDirectory> directories) throws IOException {
        this.directories = directories;
        for (LogDirectory directory : directories) {
            inherited.put(directory, new HashMap<>(directory.readHighWatermarks()));
        }
    }

    /** Removes and returns the checkpointed high watermark of a partition, or returns 0 if there is none. */
    long take(TopicPartition partition) {
        long highWatermark = 0;
        for (LogDirectory directory : directories) {
            Long offset = Objects.requireNonNull(inherited.get(directory)).remove(partition);
            // An entry without a log can belong to a deleted topic of the same name.
            if (offset != null && directory.partition(partition) != null) {
                highWatermark = offset;
            }
        }
        return highWatermark;
    }

    /**
     * Writes the high watermarks of all partitions.
     *
     * @param hosted returns the high watermark of a partition, or null if it has not been opened yet
     */
    void writeHighWatermarks(Function<TopicPartition, @Nullable Long> hosted) {
        for (LogDirectory directory : online()) {
            Map<TopicPartition, Long> highWatermarks = new TreeMap<>();
            for (TopicPartition partition : directory.partitions().keySet()) {
                Long now = hosted.apply(partition);
                Long known = now == null
                        ? inherited.getOrDefault(directory, Map.of()).get(partition)
                        : now;
                if (known != null) {
                    highWatermarks.put(partition, known);
                }
            }
            try {
                directory.writeHighWatermarks(highWatermarks);
            } catch (IOException e) {
                directory.health().fail("write its high watermarks", e);
            }
        }
    }

    private List<LogDirectory> online() {
        return directories.stream()
                .filter(directory -> directory.health().isOnline())
                .toList();
    }

    void writeLogOffsets() {
        for (LogDirectory directory : online()) {
            try {
                directory.writeCheckpoints();
            } catch (IOException e) {
                directory.health().fail("write its checkpoints", e);
            }
        }
    }
}
