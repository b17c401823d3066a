package io.tidemark.broker.simulation.world;

import java.util.EnumSet;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * A part of the broker that only some runs use. Each has random numbers of its own, and a run without it is not affected
 * by it. So a test that names a seed and its features keeps its run when a feature is added.
 */
public enum Feature {
    /** Records have keys, some are tombstones, and the cleaner compacts them and the topics of the coordinators. */
    COMPACTION(45),
    /** An operator sends DeleteRecords. */
    DELETION(30),
    /** Producers use every codec, and some topics have one of their own. */
    COMPRESSION(30),
    /** Brokers have several log directories, which fail one at a time, and an operator moves replicas between them. */
    DIRECTORIES(30),
    /** The nodes have a {@code tidemark.kafka.release}. */
    OLDER_RELEASE(25),
    /** The disks of brokers delay appends and cold reads, as with the faults of the fixture. */
    SLOW_DISK(30),
    /** Topics have tiered storage, with a store that fails and waits. Such topics cannot be compacted. */
    TIERING(15),
    /** CreatePartitions assigns no replicas, so the controller refuses it. No seed draws this; a test names it. */
    EMPTY_ASSIGNMENTS(0);

    private final int sharePercent;

    Feature(int sharePercent) {
        this.sharePercent = sharePercent;
    }

    /** Returns the features that a seed draws. */
    public static Set<Feature> drawnBy(long seed) {
        Set<Feature> drawn = EnumSet.allOf(Feature.class);
        drawn.removeIf(feature -> feature.random(seed).split().nextInt(100) >= feature.sharePercent);
        return drawn;
    }

    /** Returns the random numbers from which a seed draws the options of this feature. */
    public SplittableRandom random(long seed) {
        return new SplittableRandom(seed ^ ((long) name().hashCode() << 32));
    }
}
