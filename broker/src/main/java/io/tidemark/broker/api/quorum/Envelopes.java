package io.tidemark.broker.api.quorum;

import io.netty.buffer.Unpooled;
import io.tidemark.broker.api.BuiltPrincipal;
import io.tidemark.broker.api.ForwardedRequest;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.InvalidMessageException;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.MessageWriter;
import io.tidemark.broker.protocol.RequestFrames;
import io.tidemark.broker.protocol.message.DefaultPrincipalData;
import io.tidemark.broker.protocol.message.EnvelopeRequest;
import io.tidemark.broker.types.KafkaPrincipal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes Envelope requests, which contain a client's request, its principal and its address (KIP-590). */
final class Envelopes {
    private static final short PRINCIPAL_VERSION = 0;

    private Envelopes() {}

    static EnvelopeRequest wrap(RequestContext client, ApiMessage request) {
        InetSocketAddress address = client.clientAddress();
        return new EnvelopeRequest()
                .setRequestData(RequestFrames.toBytes(
                        client.apiKey(), client.apiVersion(), client.correlationId(), client.clientId(), request))
                .setRequestPrincipal(bytes(client.principal(), client.builtPrincipal()))
                .setClientHostAddress(
                        address == null || address.getAddress() == null
                                ? MessageReader.EMPTY_BYTES
                                : address.getAddress().getAddress());
    }

    /** The bytes of a user's builder follow those of Kafka's default one, so that a controller can always read the name. */
    private static byte[] bytes(KafkaPrincipal principal, @Nullable BuiltPrincipal built) {
        byte[] plain = bytes(principal);
        if (built == null) {
            return plain;
        }
        byte[] both = Arrays.copyOf(plain, plain.length + built.serialized().length);
        System.arraycopy(built.serialized(), 0, both, plain.length, built.serialized().length);
        return both;
    }

    private static @Nullable BuiltPrincipal built(EnvelopeRequest envelope, KafkaPrincipal principal) {
        byte[] both = envelope.requestPrincipal();
        int start = bytes(principal).length;
        return both == null || both.length <= start
                ? null
                : new BuiltPrincipal(null, Arrays.copyOfRange(both, start, both.length));
    }

    static byte[] bytes(KafkaPrincipal principal) {
        MessageWriter out = new MessageWriter();
        out.writeShort(PRINCIPAL_VERSION);
        new DefaultPrincipalData()
                .setType(principal.type())
                .setName(principal.name())
                .setTokenAuthenticated(principal.isTokenAuthenticated())
                .write(out, PRINCIPAL_VERSION);
        return out.toByteArray();
    }

    /** @throws InvalidMessageException if the address is malformed */
    static ForwardedRequest.Sender sender(EnvelopeRequest envelope, KafkaPrincipal principal) {
        byte[] address = envelope.clientHostAddress();
        try {
            return new ForwardedRequest.Sender(
                    principal,
                    address.length == 0 ? null : new InetSocketAddress(InetAddress.getByAddress(address), 0),
                    built(envelope, principal));
        } catch (UnknownHostException e) {
            throw new InvalidMessageException(
                    "The client's address has " + address.length + " bytes; expected 4 or 16");
        }
    }

    /** Returns the principal of the client, or null if it is malformed. */
    static @Nullable KafkaPrincipal principal(EnvelopeRequest envelope) {
        byte[] bytes = envelope.requestPrincipal();
        if (bytes == null) {
            return null;
        }
        try {
            MessageReader in = new MessageReader(Unpooled.wrappedBuffer(bytes));
            DefaultPrincipalData principal = new DefaultPrincipalData();
            principal.read(in, in.readShort("DefaultPrincipalData.version"));
            return new KafkaPrincipal(principal.type(), principal.name(), principal.tokenAuthenticated());
        } catch (InvalidMessageException e) {
            return null;
        }
    }
}
