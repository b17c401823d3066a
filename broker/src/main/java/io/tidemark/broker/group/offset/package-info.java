/**
 * Implements the committed offsets of groups of every type. {@link io.tidemark.broker.group.offset.Offsets} handles
 * requests and records; the {@code OffsetStore} keeps uncommitted offsets apart from committed ones.
 *
 * <p>Facts: offsets change only in replay. This package knows groups only by the interface
 * {@link io.tidemark.broker.group.shared.Group}, and asks it who may commit, what may be deleted and what expires.
 *
 * <p>Pure and for one loop only, like all packages of groups.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.group.offset;

import org.jspecify.annotations.NullMarked;
