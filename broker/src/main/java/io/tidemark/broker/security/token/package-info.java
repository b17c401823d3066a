/**
 * Delegation tokens (KIP-48): a client that has logged in gets a token, with which other clients log in as the same user.
 * The metadata has the tokens without their passwords. {@link io.tidemark.broker.security.token.TokenSecret} derives a
 * password, the HMAC of the token's id, from a key that all nodes have in their configuration.
 *
 * <p>Pure: no I/O, threads, locks or clock.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.security.token;

import org.jspecify.annotations.NullMarked;
