/**
 * Reads, builds and validates record batches of format v2 (magic 2). Producers, segment files and consumers use the
 * same layout, so the broker usually passes a batch on without changing its records.
 *
 * <p>{@link io.tidemark.broker.record.RecordBatch} is a flyweight over the bytes of one batch. {@link
 * io.tidemark.broker.record.RecordBatches} iterates over consecutive batches. {@link
 * io.tidemark.broker.record.RecordBatchBuilder} builds new ones. {@link io.tidemark.broker.record.ProduceValidator}
 * decides whether a producer's batch may be appended.
 *
 * <p>Facts: the checksum does not cover base offset and partition leader epoch, so a leader can set them without
 * computing it again. Records are decompressed only when they are read, for example to validate them. Every length is
 * checked against the available bytes before it is used. Batches with another magic are rejected, never converted
 * (KIP-724).
 *
 * <p>Thread rule: a batch belongs to the owner of its buffer, a validator to its log. Codecs have no state.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.record;

import org.jspecify.annotations.NullMarked;
