/**
 * Checks requests against the ACLs before their handlers see them. {@link io.tidemark.broker.api.access.AccessControl}
 * wraps each handler; {@code AccessRules} has one rule for each API, which says what the API needs.
 *
 * <p>A rule refuses a whole request, or removes what the client may not use and adds the errors for it to the response.
 * Handlers therefore contain no checks, and a node without an authorizer has none of this. The rules follow Kafka's
 * documentation of its protocol and operations. Thread rule: everything runs on the node's loop.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.api.access;

import org.jspecify.annotations.NullMarked;
