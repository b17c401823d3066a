package io.tidemark.broker.disk;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;

/** A file mapping that can be unmapped at once. One without an arena would last until a garbage collection. */
record Mapping(MappedByteBuffer buffer, Arena arena) {
    @SuppressWarnings("MustBeClosedChecker") // unmap() closes the arena.
    static Mapping of(FileChannel channel, long sizeBytes) throws IOException {
        Arena arena = Arena.ofShared();
        return new Mapping(
                (MappedByteBuffer)
                        channel.map(MapMode.READ_WRITE, 0, sizeBytes, arena).asByteBuffer(),
                arena);
    }

    /** Unmaps the file. Do not use the buffer after that. */
    void unmap() {
        arena.close();
    }
}
