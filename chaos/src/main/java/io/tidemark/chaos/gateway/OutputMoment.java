package io.tidemark.chaos.gateway;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.RequestHeader;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A kill after a write to the output topic, for an application whose input does not come from Kafka. Writes to other
 * topics, for example of its status, do not show that it is at work.
 */
public final class OutputMoment extends KillMoment {
    private final @Nullable Gateway only;
    private final String topic;
    private final boolean isAtCommit;
    private final Set<Writer> writers = new HashSet<>();

    private record Writer(Gateway gateway, String clientId) {}

    /**
     * @param only the gateway of the instance to kill; null for the first instance that writes
     * @param isAtCommit true to wait for the end of the write's transaction, if it is in one
     */
    public OutputMoment(@Nullable Gateway only, String topic, boolean isAtCommit) {
        super(true);
        this.only = only;
        this.topic = topic;
        this.isAtCommit = isAtCommit;
    }

    @Override
    boolean matches(Gateway gateway, SentRequest request, ByteBuf frame) {
        if (only != null && only != gateway) {
            return false;
        }
        Writer writer = new Writer(gateway, request.clientId());
        if (request.apiKey() != ApiKey.PRODUCE) {
            return request.apiKey() == ApiKey.END_TXN && writers.contains(writer);
        }
        RequestHeader header = RequestParser.header(frame);
        if (header != null
                && RequestParser.body(ApiKey.PRODUCE, header, frame) instanceof ProduceRequest produce
                && isOutput(produce, gateway.all())) {
            writers.add(writer);
            return !isAtCommit || produce.transactionalId() == null;
        }
        return false;
    }

    private boolean isOutput(ProduceRequest produce, Gateways gateways) {
        return produce.topicData().stream()
                .map(data -> data.name().isEmpty() ? gateways.topicName(data.topicId()) : data.name())
                .anyMatch(topic::equals);
    }
}
