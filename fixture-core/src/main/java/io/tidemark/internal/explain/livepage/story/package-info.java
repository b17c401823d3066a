/**
 * Internal: the stories of the live page. Each is a list of steps on a real cluster. A step returns only when the
 * cluster shows what its explanation says. The steps speak Kafka's protocol themselves, so they need no kafka-clients.
 *
 * <p>The steps of a story run one after the other, on any thread.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.explain.livepage.story;

import org.jspecify.annotations.NullMarked;
