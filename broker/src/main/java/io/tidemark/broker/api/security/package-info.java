/**
 * Serves the APIs of SASL logins and of the users for SCRAM. On a listener with SASL,
 * {@link io.tidemark.broker.api.security.LoginFilter} passes a client's requests to the router only after its login.
 *
 * <p>Thread rule: everything runs on the node's loop.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.api.security;

import org.jspecify.annotations.NullMarked;
