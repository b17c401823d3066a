package io.tidemark.broker.quota;

import io.tidemark.broker.types.ApiStatus;
import org.jspecify.annotations.Nullable;

/** A quota of users and clients, or of IP addresses. */
@ApiStatus.Stable
public enum QuotaKey {
    PRODUCER_BYTE_RATE("producer_byte_rate", true),
    CONSUMER_BYTE_RATE("consumer_byte_rate", true),
    /** The share of the node's one thread that requests may take, in percent. */
    REQUEST_PERCENTAGE("request_percentage", false),
    /** The number of partitions that may be created and deleted in a second (KIP-599). */
    CONTROLLER_MUTATION_RATE("controller_mutation_rate", false),
    /** The number of connections that an IP address may open in a second (KIP-612). */
    CONNECTION_CREATION_RATE("connection_creation_rate", true);

    private final String text;
    private final boolean isWhole;

    QuotaKey(String text, boolean isWhole) {
        this.text = text;
        this.isWhole = isWhole;
    }

    /** Kafka's name of the quota. */
    public String text() {
        return text;
    }

    /** Returns whether the limit must be a whole number. */
    public boolean isWhole() {
        return isWhole;
    }

    /** Returns the quota with this name, or null if it is unknown. */
    public static @Nullable QuotaKey of(String text) {
        for (QuotaKey key : values()) {
            if (key.text.equals(text)) {
                return key;
            }
        }
        return null;
    }
}
