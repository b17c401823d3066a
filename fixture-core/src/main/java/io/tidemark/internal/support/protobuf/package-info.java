/** Internal: reads the wire format of Protocol Buffers without a schema or a library. Has no state; safe from any thread. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.support.protobuf;

import org.jspecify.annotations.NullMarked;
