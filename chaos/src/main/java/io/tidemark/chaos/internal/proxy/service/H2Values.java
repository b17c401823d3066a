package io.tidemark.chaos.internal.proxy.service;

import java.io.IOException;
import java.net.ProtocolException;

/** Finds the end of a request to H2 2.x, which only the types of its values show. */
final class H2Values {
    private static final int KEYS_BY_NUMBER = 2;
    private static final int KEYS_BY_NAME = 3;

    private H2Values() {}

    static void dropParameters(Wire wire) throws IOException {
        for (long left = wire.dropInt(); left > 0; left--) {
            int type = wire.dropInt();
            switch (type) {
                case 0 -> {} // NULL
                case 1, 2 -> wire.drop(1); // BOOLEAN, TINYINT
                case 3 -> wire.drop(2); // SMALLINT
                case 4, 8, 25 -> wire.drop(4); // INTEGER, REAL, ENUM
                case 5, 7, 9, 10 -> wire.drop(8); // BIGINT, DOUBLE, TIME, DATE
                case 29 -> wire.drop(12); // TIME WITH TIME ZONE
                case 11, 20 -> wire.drop(16); // TIMESTAMP, UUID
                case 24 -> wire.drop(20); // TIMESTAMP WITH TIME ZONE
                case 12, 19, 22, 28, 30 -> dropArray(wire, 1); // VARBINARY, JAVA_OBJECT, GEOMETRY, JSON, BINARY
                case 6, 13, 14, 21, 31 -> dropArray(wire, 2); // NUMERIC, three kinds of text, DECFLOAT
                case 15, 16 -> dropLob(wire, type == 16); // BLOB, CLOB
                case 17, 27 -> left += wire.dropInt(); // ARRAY, ROW
                case 26 -> { // INTERVAL: from years to minutes, it has one field
                    int unit = wire.peek(1).get();
                    wire.drop(Math.max(unit, ~unit) < 5 ? 9 : 17);
                }
                default -> throw new ProtocolException("Unknown type of value: " + type);
            }
        }
    }

    /** Drops the list of generated keys that an update is to return. */
    static void dropKeyColumns(Wire wire) throws IOException {
        int mode = wire.dropInt();
        if (mode == KEYS_BY_NUMBER) {
            dropArray(wire, 4);
        } else if (mode == KEYS_BY_NAME) {
            for (int left = wire.dropInt(); left > 0; left--) {
                dropArray(wire, 2);
            }
        }
    }

    private static void dropArray(Wire wire, long elementBytes) throws IOException {
        wire.drop(elementBytes * Math.max(0, wire.dropInt()));
    }

    private static void dropLob(Wire wire, boolean isText) throws IOException {
        long length = wire.peek(8).getLong();
        wire.drop(8);
        if (length < 0) { // It is on the server: two ids, a signature, and its lengths.
            wire.drop(12);
            dropArray(wire, 1);
            wire.drop(isText ? 16 : 8);
            return;
        }
        if (isText) {
            for (long left = length; left > 0; left--) {
                int first = wire.peekByte(0);
                wire.drop(first < 0x80 ? 1 : first < 0xe0 ? 2 : 3);
            }
        } else {
            wire.drop(length);
        }
        wire.drop(4); // the end mark
    }
}
