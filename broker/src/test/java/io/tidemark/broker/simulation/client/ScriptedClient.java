package io.tidemark.broker.simulation.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.DeleteRecordsRequest;
import io.tidemark.broker.protocol.message.DeleteRecordsResponse;
import io.tidemark.broker.protocol.message.InitProducerIdRequest;
import io.tidemark.broker.protocol.message.InitProducerIdResponse;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.ProduceResponse;
import io.tidemark.broker.simulation.oracle.PartitionModel;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** A client that sends only what a script tells it to, to the broker that the script names. */
public final class ScriptedClient extends SimulatedClient {
    private static final int LATEST_VERSION = -1;
    private static final int PRODUCE_BY_NAME = 12;
    private static final long NO_PRODUCER = -1;

    private final Stage stage;
    private int writtenCount;

    public ScriptedClient(Stage stage) {
        super(stage.world, stage.oracle, stage.cluster.newClientMachine(), Stage.BROKERS);
        this.stage = stage;
    }

    @Override
    public void start() {}

    /** Sends a request. It leaves when the script lets time pass. */
    public CompletableFuture<ApiMessage> begin(int broker, ApiMessage request, int version) {
        CompletableFuture<ApiMessage> answer = new CompletableFuture<>();
        Runnable onFailure =
                () -> answer.completeExceptionally(new IOException("Broker " + broker + " did not answer " + request));
        loop.execute(() -> send(broker, request, version, answer::complete, onFailure));
        return answer;
    }

    public <T> T await(CompletableFuture<ApiMessage> answer, Class<T> type) {
        stage.await("a " + type.getSimpleName() + " arrives", answer::isDone);
        return type.cast(answer.join());
    }

    public <T> T call(int broker, ApiMessage request, Class<T> type) {
        return await(begin(broker, request, LATEST_VERSION), type);
    }

    /** Repeats a request until its response is the wanted one, for example while a coordinator loads. */
    public <T> T callUntil(int broker, ApiMessage request, Class<T> type, Predicate<T> isWanted) {
        CompletableFuture<T> wanted = new CompletableFuture<>();
        stage.await("broker " + broker + " gives the wanted answer to " + request, () -> {
            T response = call(broker, request, type);
            return isWanted.test(response) && wanted.complete(response);
        });
        return wanted.join();
    }

    /** Returns the id of a new idempotent producer, whose epoch is 0. */
    public long newProducerId() {
        InitProducerIdRequest request = new InitProducerIdRequest().setTransactionalId(null);
        return callUntil(1, request, InitProducerIdResponse.class, response -> response.errorCode() == 0)
                .producerId();
    }

    /** Writes batches of one record each with {@code acks=all}, as soon as the broker leads the partition. */
    public void write(int leader, PartitionModel partition, int count) {
        write(leader, partition, count, (short) -1);
    }

    public void write(int leader, PartitionModel partition, int count, short acks) {
        stage.awaitLeader(leader, partition);
        for (int i = 0; i < count; i++) {
            assertThat(produce(leader, partition, acks, NO_PRODUCER, writtenCount++, 1))
                    .isEqualTo(ErrorCode.NONE);
        }
    }

    /** Writes one batch of several records with {@code acks=all}, as soon as the broker leads the partition. */
    public void writeBatch(int leader, PartitionModel partition, int records) {
        stage.awaitLeader(leader, partition);
        assertThat(produce(leader, partition, (short) -1, NO_PRODUCER, writtenCount, records))
                .isEqualTo(ErrorCode.NONE);
        writtenCount += records;
    }

    /** Sends the record {@link #value} of an idempotent producer with {@code acks=all}. */
    public ErrorCode produce(int broker, PartitionModel partition, long producerId, int sequence) {
        return produce(broker, partition, (short) -1, producerId, sequence, 1);
    }

    public static String value(long producerId, int sequence) {
        return (producerId + 1) + "-" + sequence;
    }

    private ErrorCode produce(
            int broker, PartitionModel partition, short acks, long producerId, int sequence, int records) {
        List<String> values = IntStream.range(sequence, sequence + records)
                .mapToObj(one -> value(producerId, one))
                .toList();
        ProduceRequest request = ProduceRequests.request(
                new Topic(stage.topicId(partition)),
                partition.name.topic(),
                partition.name.partition(),
                acks,
                ProduceRequests.records(world, values, machine.clock().wallTimeMs(), producerId, (short) 0, sequence));
        return errors(await(begin(broker, request, PRODUCE_BY_NAME), ProduceResponse.class))
                .get(0);
    }

    /** Returns the error of each partition. */
    public static List<ErrorCode> errors(ProduceResponse response) {
        return response.responses().stream()
                .flatMap(topic -> topic.partitionResponses().stream())
                .map(partition -> ErrorCode.forCode(partition.errorCode()))
                .toList();
    }

    /** Deletes the records below an offset on the leader. Returns once it has answered, in time or not. */
    public void deleteRecords(PartitionModel partition, long offset) {
        LongConsumer onDeleted = oracle.deletions().onAsked(partition, offset);
        DeleteRecordsRequest.DeleteRecordsTopic topic =
                new DeleteRecordsRequest.DeleteRecordsTopic().setName(partition.name.topic());
        topic.partitions()
                .add(new DeleteRecordsRequest.DeleteRecordsPartition()
                        .setPartitionIndex(partition.name.partition())
                        .setOffset(offset));
        DeleteRecordsRequest request =
                new DeleteRecordsRequest().setTimeoutMs(100).setTopics(List.of(topic));
        DeleteRecordsResponse.DeleteRecordsPartitionResult result = call(
                        partition.decided.leader(), request, DeleteRecordsResponse.class)
                .topics()
                .get(0)
                .partitions()
                .get(0);
        if (result.errorCode() == 0) {
            onDeleted.accept(result.lowWatermark());
        }
    }
}
