package io.tidemark.chaos.internal.engine.traffic;

import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.EndTxnResponse;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.broker.protocol.message.OffsetCommitRequest;
import io.tidemark.broker.protocol.message.OffsetCommitResponse;
import io.tidemark.broker.protocol.message.ProduceResponse;
import io.tidemark.broker.protocol.message.TxnOffsetCommitRequest;
import io.tidemark.broker.protocol.message.TxnOffsetCommitResponse;
import io.tidemark.chaos.internal.proxy.Exchange;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the offsets and the errors of Kafka's commits and writes. */
final class Offsets {
    private Offsets() {}

    /** Returns the offsets of a commit by partition; none for another request. */
    static Map<String, Long> committedBy(Exchange exchange) {
        Map<String, Long> offsets = new HashMap<>();
        if (exchange.request() instanceof OffsetCommitRequest commit) {
            commit.topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(one -> offsets.put(
                                    exchange.topicName(topic.name(), topic.topicId()) + "-" + one.partitionIndex(),
                                    one.committedOffset())));
        } else if (exchange.request() instanceof TxnOffsetCommitRequest commit) {
            commit.topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(one -> offsets.put(
                                    exchange.topicName(topic.name(), topic.topicId()) + "-" + one.partitionIndex(),
                                    one.committedOffset())));
        }
        return offsets;
    }

    /** Returns the offsets that a fetch names, by partition; none for another request. */
    static Map<String, Long> fetchedBy(Exchange exchange) {
        Map<String, Long> offsets = new HashMap<>();
        if (exchange.request() instanceof FetchRequest fetch) {
            for (var topic : fetch.topics()) {
                String name = exchange.topicName(topic.topic(), topic.topicId());
                topic.partitions().forEach(one -> offsets.put(name + "-" + one.partition(), one.fetchOffset()));
            }
        }
        return offsets;
    }

    /** Returns the first error in the answer to a commit or a write. */
    static Optional<ErrorCode> errorIn(@Nullable ApiMessage answer) {
        Stream<Short> codes = Stream.empty();
        if (answer instanceof ProduceResponse produce) {
            codes = produce.responses().stream()
                    .flatMap(topic -> topic.partitionResponses().stream())
                    .map(one -> one.errorCode());
        } else if (answer instanceof OffsetCommitResponse commit) {
            codes = commit.topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .map(one -> one.errorCode());
        } else if (answer instanceof TxnOffsetCommitResponse commit) {
            codes = commit.topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .map(one -> one.errorCode());
        } else if (answer instanceof EndTxnResponse end) {
            codes = Stream.of(end.errorCode());
        }
        return codes.filter(code -> code != 0).findFirst().map(ErrorCode::forCode);
    }
}
