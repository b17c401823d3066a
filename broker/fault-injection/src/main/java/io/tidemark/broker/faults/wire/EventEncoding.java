package io.tidemark.broker.faults.wire;

import static io.tidemark.broker.faults.wire.Encodings.BOOLEAN;
import static io.tidemark.broker.faults.wire.Encodings.BYTES;
import static io.tidemark.broker.faults.wire.Encodings.INT;
import static io.tidemark.broker.faults.wire.Encodings.LONG;
import static io.tidemark.broker.faults.wire.Encodings.TEXT;
import static io.tidemark.broker.faults.wire.Encodings.TOPIC_PARTITION;
import static io.tidemark.broker.faults.wire.Encodings.UUID;
import static io.tidemark.broker.faults.wire.Variants.variant;

import io.tidemark.broker.faults.event.NodeEvent;
import io.tidemark.broker.faults.event.NodeEvent.ClientConnected;
import io.tidemark.broker.faults.event.NodeEvent.ClientDisconnected;
import io.tidemark.broker.faults.event.NodeEvent.ClientMessage;
import io.tidemark.broker.faults.event.NodeEvent.ClientRefused;
import io.tidemark.broker.faults.event.NodeEvent.DiskFaultTriggered;
import io.tidemark.broker.faults.event.NodeEvent.FailureExplained;
import io.tidemark.broker.faults.event.NodeEvent.LineLogged;
import io.tidemark.broker.faults.event.NodeEvent.LinkFaultTriggered;
import io.tidemark.broker.faults.event.NodeEvent.MessageObserved;
import io.tidemark.broker.faults.event.NodeEvent.MetricsPushed;
import io.tidemark.broker.faults.event.NodeEvent.NodeFailed;
import io.tidemark.broker.faults.event.NodeEvent.RecordsRemoved;
import io.tidemark.broker.faults.event.NodeEvent.RemoteFaultTriggered;
import io.tidemark.broker.faults.event.NodeEvent.ReplicaChanged;
import io.tidemark.broker.faults.event.NodeEvent.RequestFaultTriggered;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.MessageWriter;
import java.util.List;

/** The encoding of the events that a node reports. */
public final class EventEncoding {
    private static final Encoding<ApiKey> API = Encodings.enumOf(ApiKey.class);

    public static final Encoding<NodeEvent> EVENT = new Variants<>(
            "event",
            List.of(
                    variant(
                            ReplicaChanged.class,
                            (out, change) -> {
                                TOPIC_PARTITION.write(out, change.partition());
                                UUID.write(out, change.topicId());
                                INT.write(out, change.leaderEpoch());
                                out.writeBoolean(change.leads());
                                out.writeLong(change.logEndOffset());
                                out.writeLong(change.highWatermark());
                                out.writeLong(change.lastStableOffset());
                            },
                            in -> new ReplicaChanged(
                                    TOPIC_PARTITION.read(in),
                                    UUID.read(in),
                                    INT.read(in),
                                    BOOLEAN.read(in),
                                    LONG.read(in),
                                    LONG.read(in),
                                    LONG.read(in))),
                    variant(
                            LineLogged.class,
                            (out, line) -> {
                                TEXT.write(out, line.level());
                                TEXT.write(out, line.source());
                                TEXT.write(out, line.message());
                            },
                            in -> new LineLogged(TEXT.read(in), TEXT.read(in), TEXT.read(in))),
                    variant(
                            ClientRefused.class,
                            (out, refused) -> {
                                TEXT.write(out, refused.source());
                                TEXT.write(out, refused.message());
                            },
                            in -> new ClientRefused(TEXT.read(in), TEXT.read(in))),
                    variant(
                            ClientConnected.class,
                            (out, client) -> TEXT.write(out, client.clientId()),
                            in -> new ClientConnected(TEXT.read(in))),
                    variant(
                            ClientDisconnected.class,
                            (out, client) -> {
                                TEXT.write(out, client.clientId());
                                Encodings.writeNullableText(out, client.cause());
                            },
                            in -> new ClientDisconnected(TEXT.read(in), Encodings.readNullableText(in))),
                    variant(
                            MetricsPushed.class,
                            (out, pushed) -> {
                                TEXT.write(out, pushed.clientId());
                                BYTES.write(out, pushed.metrics());
                            },
                            in -> new MetricsPushed(TEXT.read(in), BYTES.read(in))),
                    variant(
                            RequestFaultTriggered.class,
                            (out, triggered) -> {
                                out.writeLong(triggered.faultId());
                                out.writeLong(triggered.heldRequestId());
                                TEXT.write(out, triggered.api());
                                out.writeShort(triggered.version());
                                TEXT.write(out, triggered.clientId());
                                TEXT.write(out, triggered.about());
                            },
                            in -> new RequestFaultTriggered(
                                    LONG.read(in),
                                    LONG.read(in),
                                    TEXT.read(in),
                                    in.readShort("version"),
                                    TEXT.read(in),
                                    TEXT.read(in))),
                    variant(
                            LinkFaultTriggered.class,
                            (out, triggered) -> {
                                out.writeLong(triggered.holdId());
                                out.writeInt(triggered.from());
                                out.writeInt(triggered.to());
                                TEXT.write(out, triggered.purpose());
                            },
                            in -> new LinkFaultTriggered(LONG.read(in), INT.read(in), INT.read(in), TEXT.read(in))),
                    variant(
                            RemoteFaultTriggered.class,
                            (out, triggered) -> out.writeLong(triggered.faultId()),
                            in -> new RemoteFaultTriggered(LONG.read(in))),
                    variant(
                            DiskFaultTriggered.class,
                            (out, triggered) -> {
                                TEXT.write(out, triggered.how());
                                TEXT.write(out, triggered.operation());
                            },
                            in -> new DiskFaultTriggered(TEXT.read(in), TEXT.read(in))),
                    variant(
                            MessageObserved.class,
                            (out, observed) -> {
                                out.writeLong(observed.faultId());
                                out.writeLong(observed.heldRequestId());
                                TEXT.write(out, observed.clientId());
                                API.write(out, observed.api());
                                out.writeShort(observed.version());
                                out.writeBoolean(observed.isRequest());
                                BYTES.write(out, observed.body());
                            },
                            in -> new MessageObserved(
                                    LONG.read(in),
                                    LONG.read(in),
                                    TEXT.read(in),
                                    API.read(in),
                                    in.readShort("version"),
                                    BOOLEAN.read(in),
                                    BYTES.read(in))),
                    variant(ClientMessage.class, EventEncoding::write, EventEncoding::readClientMessage),
                    variant(NodeFailed.class, (out, failed) -> {}, in -> new NodeFailed()),
                    variant(
                            FailureExplained.class,
                            (out, failed) -> TEXT.write(out, failed.reason()),
                            in -> new FailureExplained(TEXT.read(in))),
                    variant(
                            RecordsRemoved.class,
                            (out, removed) -> {
                                TOPIC_PARTITION.write(out, removed.partition());
                                UUID.write(out, removed.topicId());
                            },
                            in -> new RecordsRemoved(TOPIC_PARTITION.read(in), UUID.read(in)))));

    private EventEncoding() {}

    private static void write(MessageWriter out, ClientMessage message) {
        out.writeLong(message.linkId());
        TEXT.write(out, message.clientId());
        out.writeShort(message.version());
        out.writeBoolean(message.isRequest());
        API.write(out, message.api());
        message.body().write(out, message.version());
    }

    private static ClientMessage readClientMessage(MessageReader in) {
        long linkId = LONG.read(in);
        String clientId = TEXT.read(in);
        short version = in.readShort("version");
        boolean isRequest = BOOLEAN.read(in);
        ApiKey api = API.read(in);
        ApiMessage body = isRequest ? api.newRequest() : api.newResponse();
        body.read(in, version);
        return new ClientMessage(linkId, clientId, version, isRequest, body);
    }
}
