/**
 * Internal: keeps the secrets of configs out of the evidence and the recordings, which people upload.
 *
 * <p>{@code SecretRule} decides what a secret is, and asks {@code SecretSettings} about connectors and remote stores. The
 * other classes know where configs are stored or repeated. The records of applications are never changed.
 * All classes are thread-safe.
 */
@NullMarked
package io.tidemark.secrets;

import org.jspecify.annotations.NullMarked;
