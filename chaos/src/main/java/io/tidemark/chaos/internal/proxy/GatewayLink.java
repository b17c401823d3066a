package io.tidemark.chaos.internal.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.faults.request.RefusedFirstBatches;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.InvalidMessageException;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.OutboundFrame;
import io.tidemark.broker.protocol.RequestFrames;
import io.tidemark.broker.protocol.ResponseFrames;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.broker.protocol.message.InitProducerIdRequest;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.RequestHeader;
import io.tidemark.broker.transport.Network.FrameHandler;
import io.tidemark.broker.transport.Network.Link;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A client's connection to the gateway, together with the gateway's connection to the broker. Frames are forwarded
 * unchanged, except for answers that contain addresses. Used on the loop of {@link Gateways}.
 */
final class GatewayLink implements Exchange.Connection {
    private static final int SHORT_FETCH_MS = 100;
    private static final int HURRIED_FETCH_MS = 20;

    private final Gateway gateway;
    private final Link client;
    private final Link broker;
    /** The forwarded requests that the broker has not answered. */
    private final Deque<Sent> unanswered = new ArrayDeque<>();
    /** The forwarded and the refused requests, until their answers are delivered. A held answer keeps its turn here. */
    private final Deque<Sent> undelivered = new ArrayDeque<>();
    /** The requests whose answers the client still expects, held ones too, by correlation id. */
    private final Map<Integer, ByteBuf> expected = new LinkedHashMap<>();

    /** A producer that reconnects sends its batches again in their order, so only those of this link can overtake. */
    private final RefusedFirstBatches firstBatches = new RefusedFirstBatches();

    private String clientId = "";
    private boolean isReset;
    private boolean isClosedByBroker;
    private boolean isOfConsumer;

    /**
     * A request that was forwarded to the broker, or refused.
     *
     * @param subject the group or the transactional id; empty for other requests
     */
    private record Sent(ApiKey apiKey, short version, int correlationId, String subject, Exchange exchange) {}

    GatewayLink(Gateway gateway, Link client, String host, int port) {
        this.gateway = gateway;
        this.client = client;
        this.broker = gateway.all()
                .network()
                .connect(gateway.all().security().broker(host, port, client.principal()), new FromBroker());
    }

    /** Returns the {@code client.id} of the last request; empty before the first. */
    String clientId() {
        return clientId;
    }

    /** Returns true if it has carried a fetch, or a request that joins a group. */
    boolean isOfConsumer() {
        return isOfConsumer;
    }

    /** Returns true if the broker or a fault has ended it. */
    boolean isBroken() {
        return isReset || isClosedByBroker;
    }

    void onRequest(ByteBuf frame) {
        ByteBuf kept = copyOf(frame);
        RequestHeader header = RequestParser.header(kept);
        if (header != null) {
            expected.put(header.correlationId(), kept);
        }
        pass(() -> handleRequest(header, kept));
    }

    /** Returns a copy that can be held or dropped without being released. */
    private static ByteBuf copyOf(ByteBuf frame) {
        return Unpooled.wrappedBuffer(ByteBufUtil.getBytes(frame));
    }

    /** Runs a step as soon as the link is not held, unless it was reset. */
    private void pass(Runnable step) {
        gateway.held.pass(this, () -> {
            if (!isReset) {
                step.run();
            }
        });
    }

    private void handleRequest(@Nullable RequestHeader header, ByteBuf frame) {
        ApiKey apiKey = header == null ? null : ApiKey.forId(header.requestApiKey());
        if (header == null || apiKey == null) {
            // Let the broker reject an invalid request.
            forward(broker, frame);
            return;
        }
        Exchange exchange = new Exchange(gateway, this, apiKey, header, frame);
        clientId = exchange.clientId();
        isOfConsumer |= apiKey == ApiKey.FETCH || apiKey == ApiKey.SHARE_FETCH || RequestParser.JOINS.contains(apiKey);
        boolean hasAnswer = !(exchange.request() instanceof ProduceRequest produce && produce.acks() == 0);
        Sent sent = new Sent(
                apiKey,
                header.requestApiVersion(),
                header.correlationId(),
                RequestParser.subject(exchange.request()),
                exchange);
        if (exchange.request() instanceof InitProducerIdRequest start) {
            gateway.all().transactions().onStart(gateway, start);
        }
        FetchRequest shortened = gateway.all().shortensFetches()
                        && exchange.request() instanceof FetchRequest fetch
                        && fetch.minBytes() <= 1
                        && fetch.maxWaitMs() > SHORT_FETCH_MS
                ? fetch.setMaxWaitMs(
                        gateway.all()
                                        .backOffs()
                                        .filter(BackOffClock::isHurrying)
                                        .isPresent()
                                ? HURRIED_FETCH_MS
                                : SHORT_FETCH_MS)
                : null;
        if (!gateway.isCut()) {
            intercept(exchange);
        }
        pass(() -> {
            if (hasAnswer) {
                undelivered.add(sent);
            } else {
                expected.remove(sent.correlationId());
            }
            if (exchange.refusal() != null) {
                answerRefused();
                return;
            }
            if (hasAnswer) {
                unanswered.add(sent);
            }
            if (shortened != null) {
                broker.send(RequestFrames.encode(
                        apiKey, sent.version(), sent.correlationId(), exchange.clientId(), shortened));
            } else {
                forward(broker, frame);
            }
        });
    }

    /** Shows a request to the interceptor, unless it is refused because it would overtake the first batch of its producer. */
    private void intercept(Exchange exchange) {
        ApiMessage request = exchange.request();
        firstBatches.errorFor(request).ifPresentOrElse(exchange::refuse, () -> {
            exchange.interceptRequest();
            firstBatches.onRefused(request, exchange.error());
        });
    }

    /** Answers the refused requests whose turn has come: clients expect answers in the order of their requests. */
    private void answerRefused() {
        while (!undelivered.isEmpty()) {
            ApiMessage refusal = undelivered.element().exchange().refusal();
            if (refusal == null) {
                return;
            }
            answer(undelivered.remove(), refusal);
        }
    }

    private void answer(Sent sent, ApiMessage answer) {
        expected.remove(sent.correlationId());
        client.send(ResponseFrames.encode(sent.apiKey(), sent.version(), sent.correlationId(), answer));
    }

    private static void forward(Link to, ByteBuf frame) {
        to.send(new OutboundFrame(List.of(new OutboundFrame.Bytes(frame.retainedSlice()))));
    }

    private void onAnswer(ByteBuf frame) {
        // A login with tokens that have no request around them can have an empty answer.
        Sent sent = frame.readableBytes() < Integer.BYTES ? null : requestOf(frame.getInt(frame.readerIndex()));
        if (sent == null) {
            pass(() -> forward(client, frame));
            return;
        }
        ApiMessage answer = read(sent, frame);
        if (answer != null) {
            gateway.learn(clientId, sent.subject(), sent.version(), answer);
        }
        if (isReset) {
            endIfDone();
        } else {
            pass(() -> {
                if (!gateway.isCut()) {
                    sent.exchange().interceptAnswer(answer);
                }
                pass(() -> deliver(sent, answer, frame));
            });
        }
    }

    private void deliver(Sent sent, @Nullable ApiMessage answer, ByteBuf frame) {
        if (answer != null
                && (GatewayAddresses.replace(answer, gateway::portTo)
                        || sent.exchange().isAnswerChanged())) {
            answer(sent, answer);
        } else {
            expected.remove(sent.correlationId());
            forward(client, frame);
        }
        undelivered.remove(sent);
        answerRefused();
    }

    private @Nullable Sent requestOf(int correlationId) {
        Sent sent = unanswered.poll();
        while (sent != null && sent.correlationId() != correlationId) {
            undelivered.remove(sent);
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
    @Override
    public void reset() {
        leaveBroker();
        client.reset();
    }

    /** Forwards nothing more, and returns the requests whose answers the client still expects. */
    List<ByteBuf> leaveBroker() {
        isReset = true;
        endIfDone();
        return List.copyOf(expected.values());
    }

    /**
     * Closes the connection to the broker, but not before the answer to a request that joins a group: it contains the
     * member id, which is needed to remove the member from its group.
     */
    private void endIfDone() {
        if (unanswered.stream().noneMatch(sent -> RequestParser.JOINS.contains(sent.apiKey()))) {
            broker.reset();
        }
    }

    void onClientClosed() {
        pass(broker::close);
    }

    /** Handles frames from the broker. */
    private final class FromBroker implements FrameHandler {
        @Override
        public void onFrame(Link link, ByteBuf frame) {
            onAnswer(copyOf(frame));
        }

        @Override
        public void onClosed(Link link, @Nullable Throwable cause) {
            isClosedByBroker = true;
            pass(cause == null ? client::close : client::reset);
        }
    }
}
