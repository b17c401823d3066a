package io.tidemark.beside.bench;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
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

    /** The speed of a virtual machine changes by a third within a second, so each server gets only about 30 ms at a time. */
    private static final int ANSWERS_IN_A_ROW = 20;

    private RawFetch() {}

    /**
     * Measures both servers alternately, so that a change of the machine's speed affects both.
     *
     * @param topic has one partition
     * @param answers how many answers are read in each round
     */
    static void measure(String address, String topic, QuietRounds rounds, int answers) throws Exception {
        ByteBuffer request = request(topic);
        ByteBuffer buffer = ByteBuffer.allocateDirect(1024 * 1024);
        Path file = Files.createTempFile("answer", null);
        try (SocketChannel broker =
                        SocketChannel.open(new InetSocketAddress(Utils.getHost(address), Utils.getPort(address)));
                ServerSocketChannel server =
                        ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            broker.write(request.duplicate());
            writeAnswer(file, dropAnswer(broker, buffer));
            CompletableFuture<Void> served = CompletableFuture.runAsync(() -> serve(server, file));
            try (SocketChannel bare = SocketChannel.open(server.getLocalAddress())) {
                rounds.measure(Figure.FETCH_STOLEN, () -> {
                    Reads ofBroker = new Reads(broker, request, buffer);
                    Reads ofBare = new Reads(bare, ByteBuffer.allocate(1), buffer);
                    for (int done = 0; done < answers; done += ANSWERS_IN_A_ROW) {
                        ofBroker.add(ANSWERS_IN_A_ROW);
                        ofBare.add(ANSWERS_IN_A_ROW);
                    }
                    return () -> report(ofBroker.rate(), ofBare.rate());
                });
            }
            served.join();
        } finally {
            Files.delete(file);
        }
    }

    private static void report(double ofBroker, double ofBare) {
        Figure.RAW_FETCH.report(ofBroker);
        Figure.BARE_SENDFILE.report(ofBare);
        Figure.RAW_FETCH_PART.report(100 * ofBroker / ofBare);
    }

    private static void writeAnswer(Path file, int answerBytes) throws IOException {
        if (answerBytes < 1024 * 1024) {
            throw new IOException("A fetch returned " + answerBytes + " bytes; expected at least 1 MiB of records");
        }
        Files.write(
                file,
                ByteBuffer.allocate(answerBytes)
                        .putInt(answerBytes - Integer.BYTES)
                        .array());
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

    /** The answers that one server has sent in a round. */
    private static final class Reads {
        private final SocketChannel socket;
        private final ByteBuffer request;
        private final ByteBuffer buffer;
        private long bytes;
        private long nanos;

        Reads(SocketChannel socket, ByteBuffer request, ByteBuffer buffer) {
            this.socket = socket;
            this.request = request;
            this.buffer = buffer;
        }

        void add(int answers) throws IOException {
            long start = System.nanoTime();
            for (int answer = 0; answer < answers; answer++) {
                socket.write(request.duplicate());
                bytes += dropAnswer(socket, buffer);
            }
            nanos += System.nanoTime() - start;
        }

        double rate() {
            return Figure.rate(bytes, nanos);
        }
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
