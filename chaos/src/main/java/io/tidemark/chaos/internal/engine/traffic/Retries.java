package io.tidemark.chaos.internal.engine.traffic;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.message.EndTxnRequest;
import io.tidemark.broker.protocol.message.OffsetCommitRequest;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.chaos.internal.proxy.Exchange;
import io.tidemark.chaos.internal.time.SystemTime;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Follows the retries of one refused request, and tells when its client has given it up. Thread-safe. */
public final class Retries {
    /** A producer has at most five requests under way, so it repeats its oldest batch before a sixth. */
    private static final int MOST_IN_FLIGHT = 5;

    private String clientId = "";
    private String place = "";
    private Content content = new Content(List.of(), List.of());
    private int count;
    private int others;
    private boolean isGivenUp;
    private long lastNanos;

    /**
     * What a request writes to one place.
     *
     * @param writer changes when an idempotent producer has given up a batch
     */
    private record Content(Object data, Object writer) {}

    public synchronized void watch(Exchange refused) {
        clientId = refused.clientId();
        lastNanos = SystemTime.nanos();
        contentsOf(refused).entrySet().stream().findFirst().ifPresent(first -> {
            place = first.getKey();
            content = first.getValue();
        });
    }

    /** Reads a further request of the instance, and returns true if the watched one is given up by now. */
    public synchronized boolean isGivenUpAt(Exchange exchange) {
        if (isGivenUp || !exchange.clientId().equals(clientId)) {
            return isGivenUp;
        }
        Content next = contentsOf(exchange).get(place);
        if (content.equals(next)) {
            count++;
            others = 0;
            lastNanos = SystemTime.nanos();
        } else if (next != null) {
            isGivenUp = exchange.apiKey() != ApiKey.PRODUCE
                    || !next.writer().equals(content.writer())
                    || ++others > MOST_IN_FLIGHT;
        } else {
            isGivenUp = exchange.request() instanceof EndTxnRequest end && !end.committed();
        }
        return isGivenUp;
    }

    public synchronized boolean isGivenUp() {
        return isGivenUp;
    }

    /** Returns how often it was repeated. */
    public synchronized int count() {
        return count;
    }

    public synchronized boolean isSilentFor(Duration time) {
        return SystemTime.hasPassed(time, lastNanos);
    }

    /** Returns the first batch of a send for each partition, or the content of another request under its name. */
    private static Map<String, Content> contentsOf(Exchange exchange) {
        Map<String, Content> contents = new LinkedHashMap<>();
        if (exchange.request() instanceof ProduceRequest produce) {
            produce.topicData()
                    .forEach(topic -> topic.partitionData()
                            .forEach(partition -> StepReader.batches(partition.records()).stream()
                                    .limit(1)
                                    .forEach(batch -> contents.put(
                                            exchange.topicName(topic.name(), topic.topicId()) + "-" + partition.index(),
                                            new Content(
                                                    batch.crc(),
                                                    List.of(batch.producerId(), batch.producerEpoch()))))));
        } else if (exchange.isChange()) {
            Object data =
                    exchange.request() instanceof OffsetCommitRequest commit ? commit.topics() : exchange.request();
            contents.put(String.valueOf(exchange.apiKey()), new Content(String.valueOf(data), ""));
        }
        return contents;
    }
}
