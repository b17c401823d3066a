/**
 * Segments in remote storage (KIP-405): their metadata, the store that has their bytes, and reads from it.
 *
 * <p>Thread rule: the values are immutable. {@code RemoteStore} and {@code RemoteReader} block, so they are called outside
 * the node's loop, one call at a time. {@code RemoteSegments} is used on the loop only.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.log.remote;

import org.jspecify.annotations.NullMarked;
