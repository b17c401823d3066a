package io.tidemark.broker.log.cleaner;

import io.tidemark.broker.log.LogConfig;
import io.tidemark.broker.log.SegmentSource;
import java.util.ArrayList;
import java.util.List;

/**
 * Divides consecutive segments into groups, each of which is compacted into one segment. A group has as many segments
 * as fit by their current sizes, so that compaction does not leave many small files.
 */
final class SegmentGroups {
    private SegmentGroups() {}

    static List<List<SegmentSource>> of(List<SegmentSource> segments, LogConfig config) {
        List<List<SegmentSource>> groups = new ArrayList<>();
        List<SegmentSource> group = new ArrayList<>();
        long bytes = 0;
        long indexBytes = 0;
        for (SegmentSource segment : segments) {
            boolean fits = bytes + segment.sizeInBytes() <= config.segmentBytes()
                    && indexBytes + segment.indexBytes() <= config.segmentIndexBytes()
                    && (group.isEmpty()
                            || segment.endOffset() - 1 - group.getFirst().baseOffset() <= Integer.MAX_VALUE);
            if (!fits && !group.isEmpty()) {
                groups.add(group);
                group = new ArrayList<>();
                bytes = 0;
                indexBytes = 0;
            }
            group.add(segment);
            bytes += segment.sizeInBytes();
            indexBytes += segment.indexBytes();
        }
        if (!group.isEmpty()) {
            groups.add(group);
        }
        return groups;
    }
}
