package io.tidemark.internal.nodes.backends.apache;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.protocol.MetadataRecordSerde;
import io.tidemark.broker.protocol.metadata.TopicRecord;
import io.tidemark.broker.record.RecordBatchBuilder;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A former leader of the quorum replaces the end of its log, while the fixture reads that log. */
class MetadataCopyTest {
    @TempDir
    Path folder;

    private static byte[] topic(long offset, int leaderEpoch, String name) {
        TopicRecord record = new TopicRecord().setName(name).setTopicId(new Uuid(leaderEpoch, offset));
        return ByteBufUtil.getBytes(new RecordBatchBuilder()
                .baseOffset(offset)
                .leaderEpoch(leaderEpoch)
                .add(0, null, MetadataRecordSerde.write(record, (short) 0))
                .build());
    }

    private void logIs(byte[]... batches) throws IOException {
        Files.write(folder.resolve("00000000000000000000.log"), ByteBufUtil.getBytes(Unpooled.wrappedBuffer(batches)));
    }

    private static Set<String> topics(MetadataCopy copy) throws IOException {
        return copy.upTo(Long.MAX_VALUE).topics().byName().keySet();
    }

    @ParameterizedTest
    @ValueSource(strings = {"less", "equal", "more-bytes-than-the-replaced-batch"})
    void replacedRecordsAreForgotten(String name) throws IOException {
        MetadataCopy copy = new MetadataCopy(folder);
        logIs(topic(0, 1, "first"), topic(1, 1, "stale"));
        assertThat(topics(copy)).contains("stale");

        logIs(topic(0, 1, "first"), topic(1, 2, name), topic(2, 2, "last"));

        assertThat(topics(copy)).containsOnly("first", name, "last");
    }

    @Test
    void truncatedRecordsAreForgotten() throws IOException {
        MetadataCopy copy = new MetadataCopy(folder);
        logIs(topic(0, 1, "first"), topic(1, 1, "stale"));
        assertThat(topics(copy)).contains("stale");

        logIs(topic(0, 1, "first"));

        assertThat(topics(copy)).containsOnly("first");
    }

    @Test
    void bytesThatAreBeingReplacedAreReadAgainLater() throws IOException {
        MetadataCopy copy = new MetadataCopy(folder);
        logIs(topic(0, 1, "first"), new byte[100]);
        assertThat(topics(copy)).containsOnly("first");

        logIs(topic(0, 1, "first"), topic(1, 2, "last"));

        assertThat(topics(copy)).containsOnly("first", "last");
    }

    @Test
    void aLowerCommittedOffsetDoesNotMakeTheMetadataOlder() throws IOException {
        MetadataCopy copy = new MetadataCopy(folder);
        logIs(topic(0, 1, "first"), topic(1, 1, "last"));
        copy.upTo(2);

        assertThat(copy.upTo(0).lastOffset()).isEqualTo(1);
    }
}
