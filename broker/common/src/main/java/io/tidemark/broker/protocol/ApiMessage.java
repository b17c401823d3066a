package io.tidemark.broker.protocol;

import io.tidemark.broker.types.ApiStatus;

/**
 * A generated message: a request, a response, a header, or a record of one of Kafka's internal logs. Its fields are those of Kafka's
 * specs, and change with them.
 */
@ApiStatus.Experimental
public interface ApiMessage {
    /**
     * Returns the API key of a request or response, the type id of a metadata or coordinator record, or -1 for other
     * messages.
     */
    short apiKey();

    short lowestSupportedVersion();

    short highestSupportedVersion();

    /**
     * Reads all fields of the version and sets all others to their defaults. Unknown tagged fields are skipped.
     *
     * @throws InvalidMessageException if the bytes are malformed, or the version is not supported
     */
    @org.jetbrains.annotations.ApiStatus.Internal
    void read(MessageReader in, short version);

    /**
     * Writes the message.
     *
     * @throws InvalidMessageException if the version is not supported, or if it does not have a field that is neither
     *     ignorable nor at its default
     */
    @org.jetbrains.annotations.ApiStatus.Internal
    void write(MessageWriter out, short version);

    /**
     * Reports the topics, groups, transactional ids, producers and brokers that the message names, without creating
     * objects. Does nothing if the message has no such fields.
     *
     * @param version the version that the message was read in, or that it can be written in
     */
    @org.jetbrains.annotations.ApiStatus.Internal
    default void visitEntities(EntityVisitor visitor, short version) {}
}
