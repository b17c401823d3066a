package io.tidemark.broker.api;

import org.jspecify.annotations.Nullable;

/**
 * A principal as a builder of the user has made it. It may contain more than a type and a name, for the user's authorizer.
 *
 * @param original the builder's object; null in a forwarded request until the controller's builder has read it
 * @param serialized the builder's bytes for it (KIP-590); empty if the request is not forwarded
 */
public record BuiltPrincipal(@Nullable Object original, byte[] serialized) {}
