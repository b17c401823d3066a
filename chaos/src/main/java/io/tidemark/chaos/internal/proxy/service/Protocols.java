package io.tidemark.chaos.internal.proxy.service;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** Recognizes the protocol of a connection by its first bytes. */
final class Protocols {
    enum Side {
        CLIENT,
        SERVICE
    }

    private record Known(Side speaksFirst, Predicate<ByteBuffer> begins, Function<Conversation, Protocol> create) {}

    private static final List<Known> ALL = List.of(
            new Known(Side.CLIENT, PostgresProtocol::begins, PostgresProtocol::new),
            new Known(Side.CLIENT, H2Protocol::begins, H2Protocol::new),
            new Known(Side.SERVICE, MySqlProtocol::begins, MySqlProtocol::new),
            new Known(Side.CLIENT, RedisProtocol::begins, RedisProtocol::new),
            new Known(Side.CLIENT, HttpProtocol::begins, HttpProtocol::new),
            new Known(Side.CLIENT, TlsProtocol::begins, TlsProtocol::new));

    private Protocols() {}

    /** Never waits for more bytes: in an unknown protocol, none may come. */
    static Protocol recognize(Side speaker, ByteBuffer first, Conversation conversation) {
        return ALL.stream()
                .filter(known ->
                        known.speaksFirst() == speaker && known.begins().test(first.slice()))
                .findFirst()
                .map(known -> known.create().apply(conversation))
                .orElseGet(() -> new UnknownProtocol(conversation));
    }
}
