package io.tidemark.chaos.internal.engine.traffic;

import java.util.List;

/**
 * Which requests of an application are its work.
 *
 * @param isSource true if the first application reads no topic
 * @param sourceOutputs the only topics of such an application that count; empty for all
 * @param clientId the beginning of the {@code client.id}s whose requests to Kafka get a number
 */
public record WorkFilter(boolean isSource, List<String> sourceOutputs, String clientId) {
    public static final WorkFilter ALL = new WorkFilter(false, List.of(), "");

    boolean counts(String topic) {
        return sourceOutputs.isEmpty() || sourceOutputs.contains(topic);
    }
}
