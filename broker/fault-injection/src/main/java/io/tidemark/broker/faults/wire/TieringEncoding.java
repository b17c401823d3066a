package io.tidemark.broker.faults.wire;

import static io.tidemark.broker.faults.wire.Encodings.BOOLEAN;
import static io.tidemark.broker.faults.wire.Encodings.INT;
import static io.tidemark.broker.faults.wire.Encodings.LONG;
import static io.tidemark.broker.faults.wire.Encodings.TEXT;
import static io.tidemark.broker.faults.wire.Encodings.TOPIC_PARTITION;
import static io.tidemark.broker.faults.wire.Variants.variant;

import io.tidemark.broker.disk.RemoteAccess.Operation;
import io.tidemark.broker.faults.disk.RemoteFault;
import io.tidemark.broker.types.TierSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The encodings of the values in the commands for tiered storage. */
final class TieringEncoding {
    private static final Encoding<Set<Operation>> OPERATIONS = Encodings.setOf(Encodings.enumOf(Operation.class));
    private static final Encoding<List<Long>> OFFSETS = Encodings.listOf(LONG);

    static final Variants<RemoteFault> FAULT = new Variants<>(
            "remote fault",
            List.of(
                    variant(
                            RemoteFault.Failing.class,
                            (out, fault) -> OPERATIONS.write(out, fault.operations()),
                            in -> new RemoteFault.Failing(OPERATIONS.read(in))),
                    variant(
                            RemoteFault.Slow.class,
                            (out, fault) -> out.writeLong(fault.delayMs()),
                            in -> new RemoteFault.Slow(LONG.read(in))),
                    variant(
                            RemoteFault.LostCopy.class,
                            (out, fault) -> {
                                TOPIC_PARTITION.write(out, fault.partition());
                                out.writeLong(fault.offset());
                            },
                            in -> new RemoteFault.LostCopy(TOPIC_PARTITION.read(in), LONG.read(in)))));

    static final Encoding<Optional<TierSnapshot>> SNAPSHOT = Encoding.of(
            (out, snapshot) -> {
                out.writeBoolean(snapshot.isPresent());
                snapshot.ifPresent(tiers -> {
                    out.writeBoolean(tiers.isReady());
                    out.writeLong(tiers.logStartOffset());
                    out.writeLong(tiers.copiedEndOffset());
                    OFFSETS.write(out, tiers.localBaseOffsets());
                    out.writeInt(tiers.unfinishedCopies());
                    TEXT.write(out, tiers.problem());
                });
            },
            in -> BOOLEAN.read(in)
                    ? Optional.of(new TierSnapshot(
                            BOOLEAN.read(in),
                            LONG.read(in),
                            LONG.read(in),
                            OFFSETS.read(in),
                            INT.read(in),
                            TEXT.read(in)))
                    : Optional.empty());

    private TieringEncoding() {}
}
