package io.tidemark.broker.simulation;

import static io.tidemark.broker.simulation.client.Stage.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.simulation.client.ScriptedClient;
import io.tidemark.broker.simulation.client.Stage;
import io.tidemark.broker.simulation.oracle.PartitionModel;
import io.tidemark.broker.simulation.world.InvariantViolation;
import io.tidemark.broker.simulation.world.World;
import java.util.List;
import java.util.Map;

/** The scripts of the scenarios about idempotent producers. */
final class ProducerScripts {
    private ProducerScripts() {}

    /** A leader that does not know of its successor gets the sequence after one that only the successor has. */
    static void sequenceAtReplacedLeader(World world) {
        Stage stage = new Stage(world, 1, Map.of());
        PartitionModel partition = stage.create(TOPIC, List.of(1, 2, 3));
        ScriptedClient client = new ScriptedClient(stage);
        long producer = client.newProducerId();
        stage.awaitLeader(1, partition);
        assertThat(client.produce(1, partition, producer, 0)).isEqualTo(ErrorCode.NONE);
        stage.isolate(1);
        stage.awaitLeader(2, partition);
        assertThat(client.produce(2, partition, producer, 1)).isEqualTo(ErrorCode.NONE);

        assertThat(client.produce(1, partition, producer, 2)).isEqualTo(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);

        reportOutOfOrder(stage, 1, partition, producer, 2);
        assertThatThrownBy(() -> reportOutOfOrder(stage, 2, partition, producer, 2))
                .as("the same answer from the successor")
                .isInstanceOf(InvariantViolation.class);
        assertThat(client.produce(2, partition, producer, 2)).isEqualTo(ErrorCode.NONE);
    }

    /** A batch is sent again when it is only in remote storage, and a snapshot has just the producer's next batch. */
    static void retryOfRemoteBatch(World world) {
        Stage stage = new Stage(world, 1, Stage.TIERING);
        PartitionModel partition = stage.create(TOPIC, List.of(1), Stage.TIERED);
        ScriptedClient client = new ScriptedClient(stage);
        long producer = client.newProducerId();
        stage.awaitLeader(1, partition);
        assertThat(client.produce(1, partition, producer, 0)).isEqualTo(ErrorCode.NONE);
        assertThat(client.produce(1, partition, producer, 1)).isEqualTo(ErrorCode.NONE);
        assertThatThrownBy(() -> reportOutOfOrder(stage, 1, partition, producer, 0))
                .as("the answer while the batch is on the disk")
                .isInstanceOf(InvariantViolation.class);
        client.write(1, partition, 40);
        stage.await(
                "both batches are only remote",
                () -> stage.replica(1, partition).log().localStartOffset() > 1);
        stage.restart(1);
        stage.awaitLeader(1, partition);

        assertThat(client.produce(1, partition, producer, 0)).isEqualTo(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);

        reportOutOfOrder(stage, 1, partition, producer, 0);
        assertThatThrownBy(() -> reportOutOfOrder(stage, 1, partition, producer, 2))
                .as("the same answer for the next batch")
                .isInstanceOf(InvariantViolation.class);
        assertThat(stage.replica(1, partition).logEndOffset()).isEqualTo(42);
    }

    private static void reportOutOfOrder(
            Stage stage, int broker, PartitionModel partition, long producer, int sequence) {
        stage.oracle.onOutOfOrder(
                0, broker, stage.topicId(partition), 0, List.of(ScriptedClient.value(producer, sequence)));
    }
}
