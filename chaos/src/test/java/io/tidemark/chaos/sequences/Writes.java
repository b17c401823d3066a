package io.tidemark.chaos.sequences;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.RequestFrames;
import io.tidemark.broker.protocol.message.ApiVersionsRequest;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.ProduceResponse;
import io.tidemark.broker.record.RecordBatchBuilder;
import io.tidemark.requests.RequestAnswer;
import io.tidemark.state.PartitionState;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Writes batches with single requests, so that no retry hides an error. */
final class Writes {
    static final String NOT_SENT = "not sent";

    private static final long IDEMPOTENT_ID = 9_000;
    private static final long OLD_TIMESTAMP_MS = 1_000_000;
    private static final int RECORDS = 2;

    private final Stage stage;
    private final Map<String, Sequence> next = new ConcurrentHashMap<>();
    private final Map<String, List<Sequence>> appended = new ConcurrentHashMap<>();

    /** What identifies a batch of a producer. */
    record Sequence(long producerId, int producerEpoch, int first) {
        /** Returns the sequence of the next batch, given the answer to this one. */
        Sequence after(String answer) {
            boolean isAppended = answer.startsWith("NONE") || answer.startsWith("REQUEST_TIMED_OUT");
            return isAppended ? new Sequence(producerId, producerEpoch, first + RECORDS) : this;
        }

        RecordBatchBuilder batch() {
            return new RecordBatchBuilder().producer(producerId, (short) producerEpoch, first);
        }
    }

    Writes(Stage stage) {
        this.stage = stage;
    }

    String plain(PartitionState partition, int acks) {
        ProduceRequest request = request(partition, acks, new RecordBatchBuilder(), System.currentTimeMillis());
        return acks == 0
                ? sendUnanswered(partition, request)
                : send(partition.leader().orElse(-1), request, 11);
    }

    String toIsolated(PartitionState partition, int broker) {
        return send(broker, request(partition, 1, new RecordBatchBuilder(), System.currentTimeMillis()), 11);
    }

    String idempotent(PartitionState partition, int acks, boolean isOld) {
        Sequence sequence = next.getOrDefault(partition.topic(), new Sequence(IDEMPOTENT_ID, 0, 0));
        String answer = send(partition, acks, sequence, isOld ? OLD_TIMESTAMP_MS : System.currentTimeMillis());
        if (!sequence.after(answer).equals(sequence)) {
            appended.computeIfAbsent(partition.topic(), topic -> new ArrayList<>())
                    .add(sequence);
        }
        // Like Kafka's producer, this one goes on with a new epoch after its records were lost.
        next.put(
                partition.topic(),
                answer.startsWith("OUT_OF_ORDER")
                        ? new Sequence(IDEMPOTENT_ID, sequence.producerEpoch() + 1, 0)
                        : sequence.after(answer));
        return answer;
    }

    /** @param back 1 for the last batch, 2 for the one before it */
    String again(PartitionState partition, int acks, int back) {
        List<Sequence> batches = appended.getOrDefault(partition.topic(), List.of());
        return batches.size() < back
                ? NOT_SENT
                : send(partition, acks, batches.get(batches.size() - back), System.currentTimeMillis());
    }

    private String send(PartitionState partition, int acks, Sequence sequence, long timestampMs) {
        return send(partition.leader().orElse(-1), request(partition, acks, sequence.batch(), timestampMs), 11);
    }

    ProduceRequest request(PartitionState partition, int acks, RecordBatchBuilder batch, long timestampMs) {
        for (int i = 0; i < RECORDS; i++) {
            batch.add(timestampMs, null, "v".getBytes(UTF_8));
        }
        // No write is committed if the stalled follower must leave an ISR that has no replica to spare.
        boolean cannotCommit = stage.hasStalledFollower(partition, partition.isr())
                && partition.isr().size() <= stage.minIsr(partition);
        return new ProduceRequest()
                .setAcks((short) acks)
                .setTimeoutMs(cannotCommit ? 100 : 20_000)
                .setTopicData(List.of(new ProduceRequest.TopicProduceData()
                        .setName(partition.topic())
                        .setPartitionData(List.of(new ProduceRequest.PartitionProduceData()
                                .setRecords(new BufferRecords(batch.build()))))));
    }

    String send(int broker, ProduceRequest request, int version) {
        if (broker < 0) {
            return NOT_SENT;
        }
        RequestAnswer answer = stage.cluster.broker(broker).send(request, version);
        ProduceResponse.PartitionProduceResponse appended = answer.as(ProduceResponse.class)
                .responses()
                .get(0)
                .partitionResponses()
                .get(0);
        return answer.error() + " at " + appended.baseOffset() + ", log start " + appended.logStartOffset();
    }

    /** Sends a write with acks=0. The answer to a request after it shows that it was handled. */
    private String sendUnanswered(PartitionState partition, ProduceRequest request) {
        if (partition.leader().isEmpty()) {
            return NOT_SENT;
        }
        String address = stage.cluster.broker(partition.leader().getAsInt()).address();
        int colon = address.lastIndexOf(':');
        try (Socket socket = new Socket(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)))) {
            socket.setSoTimeout((int) Stage.PATIENCE.toMillis());
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            for (byte[] frame : List.of(
                    RequestFrames.encode(ApiKey.PRODUCE, (short) 11, 1, "unanswered", request)
                            .toByteArray(),
                    RequestFrames.encode(ApiKey.API_VERSIONS, (short) 0, 2, "unanswered", new ApiVersionsRequest())
                            .toByteArray())) {
                out.writeInt(frame.length);
                out.write(frame);
            }
            return socket.getInputStream().read() < 0 ? "connection closed" : "sent";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
