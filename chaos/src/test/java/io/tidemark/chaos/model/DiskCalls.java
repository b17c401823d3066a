package io.tidemark.chaos.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.model.Model.Kind;
import io.tidemark.chaos.model.Trial.ChaosCall;
import io.tidemark.state.NodeState;
import java.time.Duration;

/** Faults of disks and files. */
final class DiskCalls {
    private DiskCalls() {}

    static void fail(Trial trial) {
        trial.withOne(trial.model.nodesIn(NodeState.RUNNING), id -> {
            String disk = "disk(" + id + ").";
            boolean leads = trial.model.isSteady() && trial.orders(0).leader() == id;
            boolean hasTwo = trial.shape.has(Shape.Option.TWO_LOG_DIRECTORIES)
                    && trial.model.brokers().contains(id);
            int position = trial.below(hasTwo ? 2 : 1);
            int way = trial.below(6);
            switch (way) {
                case 0 ->
                    trial.oneOf(
                            new ChaosCall(
                                    disk + "slow(Duration.ofMillis(2))",
                                    chaos -> chaos.disk(id).slow(Duration.ofMillis(2))),
                            new ChaosCall(
                                    disk + "slowReads(Duration.ofMillis(2))",
                                    chaos -> chaos.disk(id).slowReads(Duration.ofMillis(2))));
                case 1 ->
                    trial.chaos(disk + "failReads()", chaos -> chaos.disk(id).failReads());
                case 2, 3 ->
                    trial.chaos(
                            disk + "failLogDirectory(" + position + ")",
                            chaos -> chaos.disk(id).failLogDirectory(position));
                default -> {
                    trial.oneOf(
                            new ChaosCall(
                                    disk + "failWrites()",
                                    chaos -> chaos.disk(id).failWrites()),
                            new ChaosCall(
                                    disk + "full()", chaos -> chaos.disk(id).full()));
                    if (leads) {
                        assertThat(RecordCalls.send(trial, id, 0, 1, trial.newName("v")))
                                .as("a write to the disk")
                                .isNotEqualTo(ErrorCode.NONE);
                    }
                }
            }
            trial.injected(way == 0 ? Kind.SLOW_DISK : Kind.BROKEN_DISK, id);
            RecordCalls.write(trial);
        });
    }

    /** Flips a bit of a record, or drops it from the page cache. */
    static void touchFile(Trial trial) {
        trial.withOne(trial.model.records.of(0), written -> {
            int id = trial.pick(trial.orders(0).isr());
            if (trial.below(3) > 0) {
                trial.chaos(
                        "disk(%s).flipBit('orders', 0, %s)".formatted(id, written.offset()),
                        chaos -> chaos.disk(id).flipBit("orders", 0, written.offset()));
                trial.injected(Kind.FLIPPED_BIT, id);
                return;
            }
            Throwable thrown = catchThrowable(() -> trial.chaos(
                    "disk(" + id + ").evict('orders', 0)",
                    chaos -> chaos.disk(id).evict("orders", 0)));
            if (thrown != null) {
                assertThat(thrown)
                        .as("a system without control of its page cache")
                        .isInstanceOf(UnsupportedOperationException.class);
            }
        });
    }
}
