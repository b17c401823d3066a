package io.tidemark.chaos.internal.proxy;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.OutboundFrame;
import io.tidemark.broker.protocol.RequestFrames;
import io.tidemark.broker.protocol.ResponseFrames;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.ProduceResponse;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** The protocols whose clients may send several requests at a time, with a number in each request and in its answer. */
enum NumberedProtocol {
    KAFKA,
    HTTP,
    REDIS;

    /** Stands for a message that the gateway has put in place of a numbered one. Those of Kafka keep their number. */
    static final int REPLACED = -1;

    private static final short VERSION = 9;

    byte[] request(int number) throws IOException {
        return switch (this) {
            case KAFKA -> sized(RequestFrames.encode(ApiKey.PRODUCE, VERSION, number, "client", write()));
            case HTTP -> ("POST /orders HTTP/1.1\r\nNumber: #" + number + "\r\n\r\n").getBytes(US_ASCII);
            case REDIS -> ("*2\r\n$4\r\nINCR\r\n$2\r\n#" + number + "\r\n").getBytes(US_ASCII);
        };
    }

    byte[] answer(int number) throws IOException {
        return switch (this) {
            case KAFKA -> sized(ResponseFrames.encode(ApiKey.PRODUCE, VERSION, number, new ProduceResponse()));
            case HTTP -> ("HTTP/1.1 204 No Content\r\nNumber: #" + number + "\r\n\r\n").getBytes(US_ASCII);
            case REDIS -> ("+#" + number + "\r\n").getBytes(US_ASCII);
        };
    }

    int readRequest(DataInputStream in) throws IOException {
        return switch (this) {
            case KAFKA -> frame(in).getInt(2 * Short.BYTES);
            case HTTP -> numberIn(until("\r\n\r\n", in));
            case REDIS -> {
                String line = until("\r\n", in);
                for (int left = 2 * Integer.parseInt(line.substring(1)); left > 0; left--) {
                    line = until("\r\n", in);
                }
                yield numberIn(line);
            }
        };
    }

    int readAnswer(DataInputStream in) throws IOException {
        return switch (this) {
            case KAFKA -> frame(in).getInt(0);
            case HTTP -> numberIn(until("\r\n\r\n", in));
            case REDIS -> numberIn(until("\r\n", in));
        };
    }

    private static ProduceRequest write() {
        return new ProduceRequest()
                .setAcks((short) 1)
                .setTopicData(List.of(new ProduceRequest.TopicProduceData()
                        .setName("orders")
                        .setPartitionData(List.of(new ProduceRequest.PartitionProduceData()))));
    }

    private static byte[] sized(OutboundFrame frame) throws IOException {
        byte[] bytes = frame.toByteArray();
        return ByteBuffer.allocate(Integer.BYTES + bytes.length)
                .putInt(bytes.length)
                .put(bytes)
                .array();
    }

    private static ByteBuffer frame(DataInputStream in) throws IOException {
        byte[] bytes = new byte[in.readInt()];
        in.readFully(bytes);
        return ByteBuffer.wrap(bytes);
    }

    private static String until(String end, DataInputStream in) throws IOException {
        StringBuilder text = new StringBuilder();
        while (text.indexOf(end) < 0) {
            text.append((char) in.readByte());
        }
        return text.toString().strip();
    }

    private static int numberIn(String text) {
        return text.contains("#") ? Integer.parseInt(text.substring(text.indexOf('#') + 1)) : REPLACED;
    }
}
