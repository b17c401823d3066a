package io.tidemark.chaos.gateway;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.InvalidMessageException;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.OutboundFrame;
import io.tidemark.broker.protocol.ResponseFrames;
import io.tidemark.broker.protocol.message.RequestHeader;
import io.tidemark.broker.transport.Network.FrameHandler;
import io.tidemark.broker.transport.Network.Link;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A client's connection to the gateway, together with the gateway's connection to the broker. Frames are forwarded
 * unchanged, except for answers that contain addresses. Used on the loop of {@link Gateways}.
 */
final class GatewayLink {
    /** The APIs whose answers are parsed to learn about the client. Answers with addresses are parsed too. */
    private static final Set<ApiKey> READ = EnumSet.of(
            ApiKey.API_VERSIONS,
            ApiKey.JOIN_GROUP,
            ApiKey.CONSUMER_GROUP_HEARTBEAT,
            ApiKey.INIT_PRODUCER_ID,
            ApiKey.END_TXN,
            ApiKey.FETCH);

    /** The APIs with which a consumer joins its group, by the classic or the consumer protocol. */
    private static final Set<ApiKey> JOINS = EnumSet.of(ApiKey.JOIN_GROUP, ApiKey.CONSUMER_GROUP_HEARTBEAT);

    private final Gateway gateway;
    private final Link client;
    private final Link broker;
    private final Deque<Sent> unanswered = new ArrayDeque<>();

    /**
     * A request that was forwarded to the broker.
     *
     * @param subject the group or the transactional id; empty for other requests
     * @param last the kill that is due when the answer to this request arrives; null for none
     */
    private record Sent(
            ApiKey apiKey,
            short version,
            int correlationId,
            String subject,
            @Nullable KillMoment last) {}

    GatewayLink(Gateway gateway, Link client, String host, int port) {
        this.gateway = gateway;
        this.client = client;
        this.broker = gateway.all()
                .network()
                .connect(gateway.all().security().broker(host, port, client.principal()), new FromBroker());
    }

    void onRequest(ByteBuf frame) {
        RequestHeader header = RequestParser.header(frame);
        ApiKey apiKey = header == null ? null : ApiKey.forId(header.requestApiKey());
        if (header == null || apiKey == null) {
            // Let the broker reject an invalid request.
            forward(broker, frame);
            return;
        }
        String clientId = header.clientId();
        SentRequest request = new SentRequest(apiKey, clientId == null ? "" : clientId);
        gateway.all().onRequest.accept(request);
        KillMoment moment = gateway.all().moment;
        KillMoment last = null;
        if (moment != null && moment.isNow(gateway, request, frame)) {
            gateway.all().moment = null;
            if (!moment.isAfterwards()) {
                gateway.cut();
                moment.complete(gateway, apiKey);
                return;
            }
            last = moment;
        }
        unanswered.add(new Sent(
                apiKey,
                header.requestApiVersion(),
                header.correlationId(),
                RequestParser.subject(apiKey, header, frame),
                last));
        forward(broker, frame);
    }

    private static void forward(Link to, ByteBuf frame) {
        to.send(new OutboundFrame(List.of(new OutboundFrame.Bytes(frame.retainedSlice()))));
    }

    private void onAnswer(ByteBuf frame) {
        // A login with tokens that have no request around them can have an empty answer.
        Sent sent = frame.readableBytes() < Integer.BYTES ? null : requestOf(frame.getInt(frame.readerIndex()));
        if (sent == null) {
            forward(client, frame);
            return;
        }
        ApiMessage answer = isRead(sent) ? read(sent, frame) : null;
        if (answer != null) {
            gateway.learn(sent.subject(), sent.version(), answer);
        }
        KillMoment last = sent.last();
        if (gateway.isCut() && !RequestParser.isLogin(sent.apiKey())) {
            endIfDone();
        } else if (last != null && !last.isWithdrawn()) {
            gateway.cut();
            last.complete(gateway, sent.apiKey());
        } else if (answer != null && GatewayAddresses.replace(answer, gateway::portTo)) {
            client.send(ResponseFrames.encode(sent.apiKey(), sent.version(), sent.correlationId(), answer));
        } else {
            forward(client, frame);
        }
    }

    private static boolean isRead(Sent sent) {
        return READ.contains(sent.apiKey()) || GatewayAddresses.areIn(sent.apiKey());
    }

    /** Returns the request of an answer. Requests before it without an answer are produce requests with acks=0. */
    private @Nullable Sent requestOf(int correlationId) {
        Sent sent = unanswered.poll();
        while (sent != null && sent.correlationId() != correlationId) {
            sent = unanswered.poll();
        }
        return sent;
    }

    private static @Nullable ApiMessage read(Sent sent, ByteBuf frame) {
        try {
            MessageReader in = new MessageReader(frame.slice());
            ResponseFrames.readHeader(in, sent.apiKey(), sent.version());
            return ResponseFrames.readBody(in, sent.apiKey(), sent.version());
        } catch (InvalidMessageException e) {
            return null;
        }
    }

    /** Cuts the client off from the cluster. */
    void cut() {
        client.reset();
        endIfDone();
    }

    /**
     * Closes the connection to the broker, but not before the answer to a request that joins a group: it contains the
     * member id, which is needed to remove the member from its group.
     */
    private void endIfDone() {
        if (unanswered.stream().noneMatch(sent -> JOINS.contains(sent.apiKey()))) {
            broker.reset();
        }
    }

    void onClientClosed() {
        broker.close();
    }

    /** Handles frames from the broker. */
    private final class FromBroker implements FrameHandler {
        @Override
        public void onFrame(Link link, ByteBuf frame) {
            onAnswer(frame);
        }

        @Override
        public void onClosed(Link link, @Nullable Throwable cause) {
            if (cause == null) {
                client.close();
            } else {
                client.reset();
            }
        }
    }
}
