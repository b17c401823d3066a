package io.tidemark.chaos.internal.proxy.service;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * One direction of a connection. A protocol looks at the next bytes, and then passes or drops them, so a message of any size
 * needs little memory. What was passed is sent before each wait for more. Used by one thread, except for writing.
 */
public final class Wire {
    /** A protocol can look at this much of a message. */
    static final int MOST_BYTES = 1 << 18;

    private static final int BUFFER_BYTES = 32_768;

    private final Source from;
    private final OutputStream to;
    private byte[] buffer = new byte[BUFFER_BYTES];
    private int start;
    private int end;
    private boolean hasEnded;

    /** Reads like {@link java.io.InputStream#read(byte[], int, int)}. */
    @FunctionalInterface
    public interface Source {
        int read(byte[] buffer, int position, int length) throws IOException;
    }

    public Wire(Source from, OutputStream to) {
        this.from = from;
        this.to = new BufferedOutputStream(to, BUFFER_BYTES);
    }

    /** Returns false at the end of the stream. */
    boolean awaitMore() throws IOException {
        return !hasEnded && (start < end || fill());
    }

    /** Ends this direction as if the sender had closed it. */
    void end() {
        hasEnded = true;
    }

    /** Returns the bytes that need no wait. They are valid until more are read. */
    ByteBuffer arrived() {
        return ByteBuffer.wrap(buffer, start, end - start).slice();
    }

    /** Waits for the next bytes, at most {@link #MOST_BYTES}. They are valid until more are read. */
    ByteBuffer peek(long count) throws IOException {
        int kept = (int) Math.min(requireLength(count), MOST_BYTES);
        require(kept);
        return arrived().limit(kept);
    }

    /** Returns the unsigned byte at this distance from the next one. */
    int peekByte(int position) throws IOException {
        if (position >= MOST_BYTES) {
            throw new ProtocolException("A header is longer than " + MOST_BYTES + " bytes");
        }
        require(position + 1);
        return buffer[start + position] & 0xff;
    }

    /** Returns the line at this distance from the next byte, with its end, and with one character for each byte. */
    String peekLine(int position) throws IOException {
        int last = position;
        while (peekByte(last) != '\n') {
            last++;
        }
        return new String(buffer, start + position, last + 1 - position, ISO_8859_1);
    }

    void passArrived() throws IOException {
        pass(end - start);
    }

    void pass(long count) throws IOException {
        consume(count, false);
    }

    void drop(long count) throws IOException {
        consume(count, true);
    }

    int dropInt() throws IOException {
        int value = peek(Integer.BYTES).getInt();
        drop(Integer.BYTES);
        return value;
    }

    void consume(long count, boolean drops) throws IOException {
        consume(count, drops, part -> {});
    }

    /** Shows each part to a reader before it is sent. */
    void consume(long count, boolean drops, Consumer<ByteBuffer> reader) throws IOException {
        long left = requireLength(count);
        while (left > 0) {
            require(1);
            int part = (int) Math.min(left, end - start);
            reader.accept(ByteBuffer.wrap(buffer, start, part));
            if (!drops) {
                to.write(buffer, start, part);
            }
            start += part;
            left -= part;
        }
    }

    void write(byte[] bytes) throws IOException {
        to.write(bytes);
    }

    /** Writes one byte for each character. */
    void write(String text) throws IOException {
        write(text.getBytes(ISO_8859_1));
    }

    void writeInts(int... values) throws IOException {
        for (int value : values) {
            write(ByteBuffer.allocate(Integer.BYTES).putInt(value).array());
        }
    }

    void flush() throws IOException {
        to.flush();
    }

    /** Parses a length that a protocol sends as text. */
    static long number(String text, int radix) throws ProtocolException {
        try {
            return Long.parseLong(text.strip(), radix);
        } catch (NumberFormatException e) {
            throw new ProtocolException("A length is not a number");
        }
    }

    private static long requireLength(long count) throws ProtocolException {
        if (count < 0) {
            throw new ProtocolException("A length is negative");
        }
        return count;
    }

    private void require(int count) throws IOException {
        while (end - start < count) {
            if (!fill()) {
                throw new EOFException("The connection has ended within a message");
            }
        }
    }

    private boolean fill() throws IOException {
        flush();
        if (start > 0) {
            System.arraycopy(buffer, start, buffer, 0, end - start);
            end -= start;
            start = 0;
        } else if (end == buffer.length) {
            buffer = Arrays.copyOf(buffer, 2 * end);
        }
        int count = from.read(buffer, end, buffer.length - end);
        end += Math.max(0, count);
        return count >= 0;
    }
}
