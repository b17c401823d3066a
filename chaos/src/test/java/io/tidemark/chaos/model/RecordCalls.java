package io.tidemark.chaos.model;

import static io.tidemark.chaos.model.Transcript.arguments;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.model.ModelRecords.Written;
import java.util.List;

/** Writes outside of transactions. */
final class RecordCalls {
    private RecordCalls() {}

    static void write(Trial trial) {
        write(trial, trial.below(trial.shape.partitions()), value(trial));
    }

    /** Writes two values that differ only in bytes that are no UTF-8. */
    static void writeBinary(Trial trial) {
        write(trial, 0, "\310");
        write(trial, 0, "\311");
    }

    /** Kills the leader before any check has given its followers the time to learn the high watermark. */
    static void writeAndKill(Trial trial) {
        write(trial, 0, value(trial));
        NodeCalls.killLeader(trial, 0);
    }

    static void createTopic(Trial trial) {
        if (!trial.model.hasExtraTopic) {
            trial.underFault(
                    Overlaps.ANY_NODE,
                    () -> trial.call(
                            "cluster.createTopic('extra', topic -> topic.replicationFactor(" + trial.shape.brokers()
                                    + "))",
                            () -> trial.cluster.createTopic(
                                    "extra", topic -> topic.replicationFactor(trial.shape.brokers()))));
            trial.model.hasExtraTopic = true;
        }
    }

    /** Returns a new value, or one that may be a duplicate. */
    static String value(Trial trial) {
        return trial.below(3) == 0 ? "same" : trial.newName("v");
    }

    static void write(Trial trial, int partition, String value) {
        Model model = trial.model;
        if (model.hasKnownLeaders()) {
            assertThat(send(trial, trial.orders(partition).leader(), partition, -1, value))
                    .as("the leader's answer")
                    .isEqualTo(ErrorCode.NONE);
            return;
        }
        // Any number of brokers may take themselves for the leader. One that waits for a quorum does not answer yet.
        for (int broker : model.brokers()) {
            if (!model.behind.contains(broker)
                    && !model.has(Model.Kind.DROPPED_CONNECTS, broker)
                    && send(trial, broker, partition, model.serves() ? -1 : 1, value) == ErrorCode.NONE) {
                return;
            }
        }
    }

    static ErrorCode send(Trial trial, int broker, int partition, int acks, String value) {
        Wire.Answer answer = trial.get(
                "Wire.write(cluster.broker(" + broker + "), " + arguments(List.of("orders", partition, acks, value))
                        + ")",
                () -> Wire.write(trial.cluster.broker(broker), "orders", partition, acks, value));
        ModelRecords records = trial.model.records;
        boolean isWritten = answer.error() == ErrorCode.NONE;
        (isWritten && acks < 0 ? records.acknowledged : records.doubtful)
                .add(new Written(partition, isWritten ? answer.offset() : -1, Wire.keyOf(value), value, null));
        return answer.error();
    }
}
