/**
 * Defines what all types of groups have in common. {@link io.tidemark.broker.group.shared.Group} answers the questions
 * that do not depend on the type: may this client commit offsets, is the group empty, is it subscribed to a topic.
 *
 * <p>Facts: this package does not know any type of group. The packages of the types and {@code group.offset} use it
 * and not each other; {@code group} joins them. Pure and for one loop only, like all packages of groups.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.group.shared;

import org.jspecify.annotations.NullMarked;
