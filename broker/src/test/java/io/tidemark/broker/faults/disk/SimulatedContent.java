package io.tidemark.broker.faults.disk;

import java.util.random.RandomGenerator;

/** A file of a simulated disk, even if it was deleted. */
final class SimulatedContent extends DiskNode.Content {
    final FileContent bytes = new FileContent();
    boolean locked;

    /** Whether the file was deleted or replaced. A power loss can bring it back. */
    boolean isRemoved;

    @Override
    void losePower(RandomGenerator random, int blockBytes) {
        bytes.losePower(random, blockBytes);
    }
}
