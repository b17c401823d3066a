package io.tidemark.internal.content.files;

import io.tidemark.broker.record.RecordBatch;
import io.tidemark.errors.ClusterException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One pass over the segments of a replica, while its broker may delete or compact them. Compaction writes the replacement
 * of some segments to a {@code .log.swap} file, removes them in their order, and gives the replacement the name of the first.
 */
final class SegmentWalk {
    private static final String SWAP = ".swap";

    private final Path folder;
    private final long fromOffset;
    private final Predicate<RecordBatch> take;
    private boolean wantsMore = true;
    private long nextOffset = Long.MIN_VALUE;
    /** Batches below this offset were read from another file. It moves only where files can overlap, so that damage shows. */
    private long resumeOffset = Long.MIN_VALUE;

    SegmentWalk(Path folder, long fromOffset, Predicate<RecordBatch> take) {
        this.folder = folder;
        this.fromOffset = fromOffset;
        this.take = take;
    }

    void run() {
        // Most logs are one small segment. A reader that finds all it wants there needs no listing, which costs more
        // than the read.
        Path first = ReplicaFiles.segment(folder, 0);
        long firstBytes = fromOffset < 0 ? 0 : first.toFile().length();
        if (firstBytes > 0 && firstBytes <= SegmentFile.CHUNK_BYTES) {
            SegmentFile.read(first, fromOffset, this::pass);
        }
        do {
            resumeOffset = nextOffset;
        } while (wantsMore && !readToEnd(stableList()));
    }

    /** Returns false if a segment has gone, whose records may now be in an earlier file. */
    private boolean readToEnd(List<Path> segments) {
        long startOffset = Math.max(fromOffset, resumeOffset);
        for (int i = segmentWith(startOffset, segments); wantsMore && i < segments.size(); i++) {
            Path segment = segments.get(i);
            if (!SegmentFile.read(segment, startOffset, this::pass) && !Files.isSymbolicLink(segment)) {
                return false;
            }
            if (segment.toString().endsWith(SWAP)) {
                resumeOffset = nextOffset;
            }
        }
        return true;
    }

    private int segmentWith(long offset, List<Path> segments) {
        Path named = ReplicaFiles.segment(folder, Math.max(offset, 0));
        int first = 0;
        while (first + 1 < segments.size() && segments.get(first + 1).compareTo(named) <= 0) {
            first++;
        }
        return first;
    }

    private boolean pass(RecordBatch batch) {
        if (batch.baseOffset() >= resumeOffset && batch.nextOffset() > fromOffset) {
            nextOffset = batch.nextOffset();
            wantsMore = take.test(batch);
        }
        return wantsMore;
    }

    /** A listing can miss a file that is renamed meanwhile, so a second one has to confirm it. */
    private List<Path> stableList() {
        List<Path> segments = list(folder);
        while (true) {
            List<Path> again = list(folder);
            if (again.size() >= segments.size()
                    && again.subList(0, segments.size()).equals(segments)) {
                return again;
            }
            segments = again;
        }
    }

    /** Returns the segment files in their order. A replacement counts once the first segment that it replaces has gone. */
    static List<Path> list(Path folder) {
        TreeMap<String, Path> byName = new TreeMap<>();
        try (Stream<Path> files = Files.list(folder)) {
            files.forEach(file -> {
                String name = file.toString();
                if (name.endsWith(ReplicaFiles.SEGMENT_SUFFIX)) {
                    byName.put(name, file);
                } else if (name.endsWith(ReplicaFiles.SEGMENT_SUFFIX + SWAP)) {
                    byName.putIfAbsent(name.substring(0, name.length() - SWAP.length()), file);
                }
            });
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw new ClusterException("Cannot list the segments in " + folder + ": " + e.getMessage(), e);
        }
        return List.copyOf(byName.values());
    }
}
