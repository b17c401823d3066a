/**
 * Share sessions (KIP-932): each member of a share group has one on every broker that it reads from, so that a request
 * contains only changes.
 *
 * <p>Facts: a session ends with its member's last request, or with its connection; the member's records are released
 * then. Thread rule: on the node's loop only.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.share.session;

import org.jspecify.annotations.NullMarked;
