package io.tidemark.broker.api;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.RequestFrames;
import io.tidemark.broker.transport.Network.Link;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The unanswered Produce requests of one link, in the order of their arrival. The next request is read when the last one
 * has appended its records and waits for the followers, so that they fetch the records of several requests at once.
 * Apache Kafka reads it only after the response. In both cases, appends and responses keep the order of the requests.
 */
final class ProducePipeline {
    private final Link link;
    private final Deque<LinkRequest> requests = new ArrayDeque<>();

    /** The limit that the last request has named; 0 until it admits a next request. */
    private int mostInProgress;

    ProducePipeline(Link link) {
        this.link = link;
    }

    void add(LinkRequest request) {
        requests.add(request);
        mostInProgress = 0;
    }

    /** Reads the request after the last one as soon as fewer than this many are in progress. */
    void admitNext(int most) {
        mostInProgress = most;
        readAheadIfRoom();
    }

    private void readAheadIfRoom() {
        if (requests.size() < mostInProgress) {
            link.readAhead(ProducePipeline::isProduce);
        }
    }

    private static boolean isProduce(ByteBuf frame) {
        return frame.readableBytes() >= Short.BYTES && RequestFrames.apiKey(frame) == ApiKey.PRODUCE;
    }

    /** Sends the responses that no unanswered request precedes. Returns true if none is left. */
    boolean sendDone() {
        boolean wasFull = requests.size() >= mostInProgress;
        while (!requests.isEmpty() && requests.element().isDone()) {
            LinkRequest request = requests.remove();
            request.sendOutcome(requests.isEmpty());
        }
        if (wasFull && !requests.isEmpty()) {
            readAheadIfRoom();
        }
        return requests.isEmpty();
    }
}
