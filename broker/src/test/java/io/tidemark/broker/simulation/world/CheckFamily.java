package io.tidemark.broker.simulation.world;

import java.util.Map;

/** Checks that a loss of records can end for one of their subjects. No loss ends those of the quorum or the controller. */
public enum CheckFamily {
    /** The committed records, high watermarks and producer states of each partition. */
    REPLICATION,
    /** Each compacted partition. */
    COMPACTION,
    /** Each partition for which an operator has sent DeleteRecords. */
    DELETION,
    /** Each partition with tiered storage. */
    TIERING,
    /** Each transactional id, and each partition that transactions write to. */
    TRANSACTIONS,
    /** Each group. */
    GROUPS,
    /** Each partition of a share group. */
    SHARE_PARTITIONS;

    /** How many of its subjects a family has checked to the end of a run. */
    public enum Extent {
        ALL,
        SOME,
        NONE
    }

    /** Adds a subject of this family to the extents of a run. */
    public void count(Map<CheckFamily, Extent> extents, boolean isChecked) {
        extents.merge(this, isChecked ? Extent.ALL : Extent.NONE, (one, other) -> one == other ? one : Extent.SOME);
    }
}
