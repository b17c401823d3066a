package io.tidemark.internal.nodes.backends.apache;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBufUtil;
import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.record.RecordBatchBuilder;
import io.tidemark.internal.content.files.FlushPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PowerLossTest {
    @ParameterizedTest
    @CsvSource({
        "log.flush.interval.messages, 2, true",
        "log.flush.interval.messages, 3, false",
        "log.flush.interval.ms, 100, true",
        "num.partitions, 1, false"
    })
    void aLogThatMayBeFlushedStaysComplete(String config, String value, boolean isKept, @TempDir Path directory)
            throws IOException {
        byte[] batch = ByteBufUtil.getBytes(
                new RecordBatchBuilder().add(0, null, null).add(0, null, null).build());
        Path segment = Files.createDirectory(directory.resolve("orders-0")).resolve("00000000000000000000.log");
        Files.write(segment, batch);

        new PowerLoss(1, topic -> FlushPolicy.of(topic, 1, MetadataReport.EMPTY, Map.of(config, value)))
                .applyTo(directory);

        assertThat(Files.size(segment) == batch.length).isEqualTo(isKept);
    }
}
