package io.tidemark.chaos.internal.proxy.service;

import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;

/** TLS. A request is all application data that the client sends between two answers. */
final class TlsProtocol implements Protocol {
    private static final int CHANGE_CIPHER_SPEC = 20;
    private static final int HANDSHAKE = 22;
    private static final int APPLICATION_DATA = 23;
    private static final int CLIENT_HELLO = 1;
    private static final int HEADER_BYTES = 5;

    private final Conversation conversation;
    private final Wire requests;

    /** In TLS 1.3, the end of the handshake follows the hello, and has the type of application data. */
    private boolean isAfterHello;

    TlsProtocol(Conversation conversation) {
        this.conversation = conversation;
        this.requests = conversation.requests;
    }

    static boolean begins(ByteBuffer first) {
        return first.limit() > HEADER_BYTES
                && first.get(0) == HANDSHAKE
                && first.get(1) == 3
                && first.get(HEADER_BYTES) == CLIENT_HELLO;
    }

    @Override
    public void forwardRequest() throws IOException {
        int type = requests.peekByte(0);
        if (type < CHANGE_CIPHER_SPEC || type > APPLICATION_DATA) {
            throw new ProtocolException("Not a record of TLS");
        }
        int length = requests.peek(HEADER_BYTES).getChar(3);
        if (type == HANDSHAKE) {
            isAfterHello = length > 4
                    && requests.peek(HEADER_BYTES + 4).getInt(HEADER_BYTES) == (CLIENT_HELLO << 24) + length - 4;
        } else if (type == APPLICATION_DATA) {
            if (!isAfterHello) {
                UnknownProtocol.announceIfAnswered(conversation);
            }
            isAfterHello = false;
        }
        requests.pass((long) HEADER_BYTES + length);
    }
}
