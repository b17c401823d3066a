package io.tidemark.chaos.sequences;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.AddPartitionsToTxnRequest;
import io.tidemark.broker.protocol.message.EndTxnRequest;
import io.tidemark.broker.protocol.message.EndTxnResponse;
import io.tidemark.broker.protocol.message.InitProducerIdRequest;
import io.tidemark.broker.protocol.message.InitProducerIdResponse;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.requests.RequestAnswer;
import io.tidemark.state.PartitionState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** The transactional producers, one for each topic. The transactional id is the topic's name. */
final class Transactions {
    private static final int LONG_TIMEOUT_MS = 900_000;
    private static final int SHORT_TIMEOUT_MS = 2_000;

    private final Stage stage;
    private final Writes writes;
    private final Map<String, Writes.Sequence> producers = new ConcurrentHashMap<>();
    private final Set<String> open = ConcurrentHashMap.newKeySet();

    Transactions(Stage stage, Writes writes) {
        this.stage = stage;
        this.writes = writes;
        // One after the other, so that each gets the same producer id on both backends.
        IntStream.range(0, Stage.TOPICS).forEach(topic -> initialize(Stage.name(topic), LONG_TIMEOUT_MS));
    }

    private void initialize(String id, int timeoutMs) {
        RequestAnswer answer = stage.askCoordinator(() ->
                stage.ask(new InitProducerIdRequest().setTransactionalId(id).setTransactionTimeoutMs(timeoutMs)));
        assertThat(answer.error()).as("InitProducerId of %s", id).isEqualTo(ErrorCode.NONE);
        InitProducerIdResponse given = answer.as(InitProducerIdResponse.class);
        producers.put(id, new Writes.Sequence(given.producerId(), given.producerEpoch(), 0));
    }

    private static boolean hasVersion2(String id) {
        return Stage.number(id) % 2 == 0;
    }

    String write(PartitionState partition) {
        String id = partition.topic();
        if (partition.leader().isEmpty()) {
            return Writes.NOT_SENT;
        }
        Writes.Sequence sequence = Objects.requireNonNull(producers.get(id));
        if (open.add(id) && !hasVersion2(id)) {
            AddPartitionsToTxnRequest add = new AddPartitionsToTxnRequest()
                    .setV3AndBelowTransactionalId(id)
                    .setV3AndBelowProducerId(sequence.producerId())
                    .setV3AndBelowProducerEpoch((short) sequence.producerEpoch())
                    .setV3AndBelowTopics(List.of(new AddPartitionsToTxnRequest.AddPartitionsToTxnTopic()
                            .setName(id)
                            .setPartitions(List.of(0))));
            stage.askCoordinator(() -> stage.cluster.broker(1).send(add, 3));
        }
        ProduceRequest request = writes.request(
                        partition, -1, sequence.batch().transactional(), System.currentTimeMillis())
                .setTransactionalId(id);
        String answer = writes.send(partition.leader().getAsInt(), request, hasVersion2(id) ? 12 : 11);
        producers.put(id, sequence.after(answer));
        return answer;
    }

    String end(PartitionState partition, boolean commit) {
        String id = partition.topic();
        if (!takesMarker(partition) || !open.remove(id)) {
            return Writes.NOT_SENT;
        }
        Writes.Sequence sequence = Objects.requireNonNull(producers.get(id));
        EndTxnRequest request = new EndTxnRequest()
                .setTransactionalId(id)
                .setProducerId(sequence.producerId())
                .setProducerEpoch((short) sequence.producerEpoch())
                .setCommitted(commit);
        RequestAnswer answer =
                stage.askCoordinator(() -> stage.cluster.broker(1).send(request, hasVersion2(id) ? 5 : 4));
        if (hasVersion2(id) && answer.error() == ErrorCode.NONE) {
            EndTxnResponse ended = answer.as(EndTxnResponse.class);
            producers.put(id, new Writes.Sequence(ended.producerId(), ended.producerEpoch(), 0));
        }
        return answer.error().toString();
    }

    /** Kafka repeats a marker that is not committed in time, so the number of markers would vary. */
    private boolean takesMarker(PartitionState partition) {
        int stalled = stage.hasStalledFollower(partition, partition.isr()) ? 1 : 0;
        return partition.leader().isPresent() && partition.isr().size() - stalled >= stage.minIsr(partition);
    }

    /** Opens transactions, and lets their coordinator abort them. */
    Map<Integer, String> timeOut(Step step) {
        Set<String> expiring = ConcurrentHashMap.newKeySet();
        Map<Integer, String> answers = stage.onEach(step, partition -> {
            if (!takesMarker(partition)
                    || stage.hasStalledFollower(partition, partition.isr())
                    || open.contains(partition.topic())) {
                return Writes.NOT_SENT;
            }
            expiring.add(partition.topic());
            initialize(partition.topic(), SHORT_TIMEOUT_MS);
            return write(partition);
        });
        for (String id : expiring) {
            Wait.upTo(Stage.PATIENCE, "the abort of " + id)
                    .every(Duration.ofMillis(50))
                    .until(() ->
                            !stage.cluster.transaction(id).snapshot().state().equals("Ongoing"));
            open.remove(id);
            initialize(id, LONG_TIMEOUT_MS);
        }
        return answers;
    }
}
