/**
 * Decides on SASL logins. {@link io.tidemark.broker.security.sasl.SaslSession} is the state of one connection: the
 * order of its requests, its principal, and when it must log in again (KIP-368). Each {@link
 * io.tidemark.broker.security.sasl.SaslMechanism} checks the tokens of its clients.
 *
 * <p>jose4j reads, writes and verifies tokens and keys. Only logins by OAUTHBEARER load it.
 *
 * <p>Pure, except for the new key of a {@code SigningKey}: time and randomness are arguments. No message contains a password or token, or tells clients whether a user
 * exists. As in Kafka, a login by SCRAM fails one message earlier if the user does not exist.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.security.sasl;

import org.jspecify.annotations.NullMarked;
