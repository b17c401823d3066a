package io.tidemark.beside.bench;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Utils;

/** Repeats one Fetch request and drops the answers, and does the same with a server that only calls sendfile. */
final class RawFetch {
    private static final short VERSION = 12;
    private static final int ANSWER_BYTES = 8 * 1024 * 1024;
    private static final int ANSWERS = 100;

    private RawFetch() {}

    /** @param topic has one partition */
    static void measure(String address, String topic, int rounds) throws IOException {
        ByteBuffer request = request(topic);
        int answerBytes = read(
                new InetSocketAddress(Utils.getHost(address), Utils.getPort(address)),
                request,
                rounds,
                Figure.RAW_FETCH);
        Path file = Files.write(
                Files.createTempFile("answer", null),
                ByteBuffer.allocate(answerBytes)
                        .putInt(answerBytes - Integer.BYTES)
                        .array());
        try (ServerSocketChannel server =
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            CompletableFuture<Void> served = CompletableFuture.runAsync(() -> serve(server, file));
            read(server.getLocalAddress(), ByteBuffer.allocate(1), rounds, Figure.BARE_SENDFILE);
            served.join();
        } finally {
            Files.delete(file);
        }
    }

    private static ByteBuffer request(String topic) {
        FetchRequestData fetch = new FetchRequestData()
                .setMaxBytes(ANSWER_BYTES)
                .setTopics(List.of(new FetchRequestData.FetchTopic()
                        .setTopic(topic)
                        .setPartitions(
                                List.of(new FetchRequestData.FetchPartition().setPartitionMaxBytes(ANSWER_BYTES)))));
        ByteBuffer body = new FetchRequest(fetch, VERSION)
                .serializeWithHeader(new RequestHeader(ApiKeys.FETCH, VERSION, "raw", 1));
        return ByteBuffer.allocate(Integer.BYTES + body.remaining())
                .putInt(body.remaining())
                .put(body)
                .flip();
    }

    /** Returns the size of an answer. The first round does not count. */
    private static int read(SocketAddress server, ByteBuffer request, int rounds, Figure figure) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocateDirect(1024 * 1024);
        int answerBytes = 0;
        try (SocketChannel socket = SocketChannel.open(server)) {
            for (int round = 0; round <= rounds; round++) {
                long start = System.nanoTime();
                for (int answer = 0; answer < ANSWERS; answer++) {
                    socket.write(request.duplicate());
                    answerBytes = dropAnswer(socket, buffer);
                }
                if (round > 0) {
                    figure.reportRateSince(start, (long) ANSWERS * answerBytes);
                }
            }
        }
        if (answerBytes < buffer.capacity()) {
            throw new IOException("A fetch returned " + answerBytes + " bytes; expected at least 1 MiB of records");
        }
        return answerBytes;
    }

    private static int dropAnswer(SocketChannel socket, ByteBuffer buffer) throws IOException {
        int size = fill(socket, buffer, Integer.BYTES).getInt(0);
        for (int left = size; left > 0; left -= buffer.limit()) {
            fill(socket, buffer, Math.min(left, buffer.capacity()));
        }
        return Integer.BYTES + size;
    }

    private static ByteBuffer fill(SocketChannel socket, ByteBuffer buffer, int bytes) throws IOException {
        buffer.clear().limit(bytes);
        while (buffer.hasRemaining()) {
            if (socket.read(buffer) < 0) {
                throw new EOFException("The server has closed the connection in an answer");
            }
        }
        return buffer;
    }

    private static void serve(ServerSocketChannel server, Path file) {
        try (SocketChannel socket = server.accept().setOption(StandardSocketOptions.TCP_NODELAY, true);
                FileChannel answer = FileChannel.open(file)) {
            while (socket.read(ByteBuffer.allocate(1)) > 0) {
                long position = 0;
                while (position < answer.size()) {
                    position += answer.transferTo(position, answer.size() - position, socket);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
