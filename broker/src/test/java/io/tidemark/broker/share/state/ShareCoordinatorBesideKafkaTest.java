package io.tidemark.broker.share.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.coordinator.CommandResult;
import io.tidemark.broker.coordinator.CoordinatorRecord;
import io.tidemark.broker.metadata.MetadataDelta;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.protocol.metadata.PartitionRecord;
import io.tidemark.broker.protocol.metadata.TopicRecord;
import io.tidemark.broker.protocol.share.ShareRecordTypes;
import io.tidemark.broker.protocol.share.ShareSnapshotValue;
import io.tidemark.broker.types.Uuid;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Makes the same random calls to this share coordinator and to Apache Kafka's, and compares records and answers. */
class ShareCoordinatorBesideKafkaTest {
    private static final int CALLS = 2_000;
    private static final int PARTITIONS = 2;
    private static final int UPDATES_PER_SNAPSHOT = 5;
    private static final Uuid TOPIC_ID = new Uuid(3, 4);

    private final ShareCoordinator ours =
            new ShareCoordinator(new ShareCoordinatorSettings(UPDATES_PER_SNAPSHOT, 300_000));
    private final KafkasShareCoordinator kafkas =
            new KafkasShareCoordinator(TOPIC_ID, PARTITIONS, UPDATES_PER_SNAPSHOT);
    private long offset;

    @BeforeEach
    void aTopic() {
        MetadataDelta delta = new MetadataDelta(MetadataImage.EMPTY);
        delta.replay(0, 0, new TopicRecord().setName("jobs").setTopicId(TOPIC_ID));
        for (int partition = 0; partition < PARTITIONS; partition++) {
            delta.replay(
                    0,
                    0,
                    new PartitionRecord()
                            .setTopicId(TOPIC_ID)
                            .setPartitionId(partition)
                            .setReplicas(List.of(1))
                            .setIsr(List.of(1))
                            .setLeader(1));
        }
        ours.onMetadata(delta, delta.apply());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void writesTheSameRecordsAndGivesTheSameAnswers(long seed) {
        Random random = new Random(seed);
        for (int i = 0; i < CALLS; i++) {
            ShareKey key = new ShareKey("workers", TOPIC_ID, random.nextInt(PARTITIONS + 1));
            int epoch = random.nextInt(4) - (random.nextInt(20) == 0 ? 1 : 0);
            switch (random.nextInt(12)) {
                case 0 -> initialize(key, epoch, random.nextInt(20) - 1L);
                case 1 -> read(key, epoch);
                case 2 -> summarize(key);
                case 3 -> {
                    if (random.nextInt(5) == 0) {
                        delete(key);
                    }
                }
                default -> write(key, write(random));
            }
        }
        assertThat(offset).as("compared records").isGreaterThan(CALLS / 100);
    }

    private static ShareStateWrite write(Random random) {
        List<StateBatch> batches = new ArrayList<>();
        long next = random.nextInt(30);
        for (int i = random.nextInt(4); i > 0; i--) {
            long last = next + random.nextInt(5);
            byte[] states = {0, 2, 4};
            batches.add(new StateBatch(next, last, states[random.nextInt(3)], (short) (1 + random.nextInt(3))));
            next = last + 1 + random.nextInt(3);
        }
        return new ShareStateWrite(
                random.nextInt(4), random.nextInt(4), random.nextInt(10) - 1L, random.nextInt(5), batches);
    }

    private void initialize(ShareKey key, int stateEpoch, long startOffset) {
        compare(
                "initialize " + key + " in " + stateEpoch + " at " + startOffset,
                ours.initialize(key, stateEpoch, startOffset, 1),
                kafkas.initialize(key, stateEpoch, startOffset));
    }

    private void read(ShareKey key, int leaderEpoch) {
        compare("read " + key + " in " + leaderEpoch, ours.read(key, leaderEpoch, 1), kafkas.read(key, leaderEpoch));
    }

    private void write(ShareKey key, ShareStateWrite write) {
        compare("write " + key + " " + write, ours.write(key, write, 1), kafkas.write(key, write));
    }

    private void delete(ShareKey key) {
        compare("delete " + key, ours.delete(key), kafkas.delete(key));
    }

    private void summarize(ShareKey key) {
        compare("summarize " + key, CommandResult.of(ours.summary(key)), kafkas.summarize(key));
    }

    private void compare(
            String call,
            CommandResult<CoordinatorRecord, ShareStateAnswer> result,
            KafkasShareCoordinator.Result kafka) {
        assertThat(result.reply().error().code()).as("error of %s", call).isEqualTo(kafka.error());
        List<String> records = new ArrayList<>();
        for (CoordinatorRecord record : result.records()) {
            records.add(text(record));
            ours.replay(offset++, record);
        }
        assertThat(records)
                .as("records of %s", call)
                .isEqualTo(kafka.records().stream()
                        .map(record -> text(read(record)))
                        .toList());
        ShareState state = result.reply().state();
        if (kafka.state() != null && state != null) {
            assertThat(state.stateEpoch())
                    .as("state epoch of %s", call)
                    .isEqualTo(kafka.state().stateEpoch());
            assertThat(state.startOffset())
                    .as("start offset of %s", call)
                    .isEqualTo(kafka.state().startOffset());
            assertThat(state.batches())
                    .as("batches of %s", call)
                    .isEqualTo(kafka.state().batches());
        }
    }

    private static CoordinatorRecord read(KafkasShareCoordinator.Bytes record) {
        ByteBuf value = record.value() == null ? null : Unpooled.wrappedBuffer(record.value());
        CoordinatorRecord read =
                CoordinatorRecord.read(Unpooled.wrappedBuffer(record.key()), value, ShareRecordTypes.INSTANCE);
        assertThat(read).isNotNull();
        return read;
    }

    /** Returns a record as text, without the times at which it was written. */
    private static String text(CoordinatorRecord record) {
        CoordinatorRecord copy = record;
        byte[] bytes = record.valueBytes();
        if (bytes != null && record.value() instanceof ShareSnapshotValue) {
            copy = CoordinatorRecord.read(
                    Unpooled.wrappedBuffer(record.keyBytes()),
                    Unpooled.wrappedBuffer(bytes),
                    ShareRecordTypes.INSTANCE);
            ((ShareSnapshotValue) copy.value()).setCreateTimestamp(0).setWriteTimestamp(0);
        }
        byte[] value = copy.valueBytes();
        return HexFormat.of().formatHex(copy.keyBytes()) + " -> "
                + (value == null ? "null" : HexFormat.of().formatHex(value));
    }

    @Test
    void readsItsOwnRecordsAgain() {
        ShareKey key = new ShareKey("workers", TOPIC_ID, 0);
        initialize(key, 1, 5);
        write(key, new ShareStateWrite(1, 0, 5, 1, List.of(new StateBatch(6, 9, (byte) 2, (short) 1))));

        assertThat(ours.summary(key).state())
                .satisfies(state ->
                        assertThat(state.batches()).containsExactly(new StateBatch(6, 9, (byte) 2, (short) 1)));
        assertThat(ours.redundantBeforeOffset()).as("offset of the snapshot").isZero();
    }
}
