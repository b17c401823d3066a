package io.tidemark.broker.protocol;

/**
 * A message with the version that it was read in or is written in.
 *
 * @param message the message
 * @param version one of its versions
 */
@org.jetbrains.annotations.ApiStatus.Internal
public record VersionedMessage(ApiMessage message, short version) {}
