package io.tidemark.assertions;

import org.jspecify.annotations.Nullable;

/** Judges a claim by the records that it has got. It keeps only what its result needs, so a topic may be larger than the heap. */
interface Tally extends RecordSink {
    /** Returns null if the claim holds. */
    @Nullable
    Miss miss(TopicRecords records);
}
