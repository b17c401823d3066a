package io.tidemark.internal.observe.inspection;

import io.tidemark.internal.content.files.RecordScan;
import io.tidemark.state.PartitionState;

/** The records that a consumer can read from a partition in a state. */
public record ReadableLog(PartitionState state, RecordScan records) {}
