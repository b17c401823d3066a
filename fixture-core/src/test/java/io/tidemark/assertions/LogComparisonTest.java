package io.tidemark.assertions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.assertions.LogComparison.Replica;
import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatchBuilder;
import io.tidemark.internal.content.files.RecordScan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/** A log has a little more than three parts of 20 records each. */
class LogComparisonTest {
    private static final byte[] VALUE =
            "x".repeat(LogComparison.PART_BYTES / 20).getBytes(UTF_8);
    private static final int COUNT = 65;

    private final List<Integer> readers = new ArrayList<>();

    @Test
    void readsEachRecordOnceAndTheLeaderOnlyOnePartAhead() {
        assertThat(compare(replica(2, COUNT), replica(3, COUNT))).isEmpty();

        assertThat(readers).hasSize(3 * COUNT);
        assertThat(readers.indexOf(2)).isEqualTo(20);
    }

    @Test
    void namesTheFirstBrokerThatDiffersEvenIfAnotherDiffersEarlier() {
        Replica other = replica(2, COUNT, offset -> batch(offset, offset == 40 ? "other" : "key", List.of()));

        assertThat(compare(other, replica(3, 1)).orElseThrow())
                .startsWith("different after 40 records: leader 1 continues with [40 (epoch 0) key=x")
                .contains("] of 65, broker 2 with [40 (epoch 0) other=x")
                .endsWith("] of 65");
    }

    @Test
    void findsRecordsThatAreMissingOrSurplusAtTheEnd() {
        assertThat(compare(replica(2, 60)).orElseThrow())
                .startsWith("different after 60 records")
                .endsWith("broker 2 with [] of 60");
        assertThat(compare(replica(2, 66)).orElseThrow())
                .startsWith("different after 65 records: leader 1 continues with [] of 65");
    }

    @Test
    void findsOtherHeaders() {
        List<LogRecord.Header> headers = List.of(new LogRecord.Header("trace", "a".getBytes(UTF_8)));

        assertThat(compare(replica(2, COUNT, offset -> batch(offset, "key", offset < 30 ? List.of() : headers))))
                .contains("different at offset 30: leader 1 has the headers [], broker 2 has [trace=a]");
    }

    private Optional<String> compare(Replica... followers) {
        return LogComparison.firstDifference(replica(1, COUNT), List.of(followers));
    }

    private Replica replica(int brokerId, int count) {
        return replica(brokerId, count, offset -> batch(offset, "key", List.of()));
    }

    private Replica replica(int brokerId, int count, LongFunction<RecordBatch> batches) {
        return new Replica(brokerId, RecordScan.of((fromOffset, take) -> {
            boolean wantsMore = true;
            for (long offset = Math.max(0, fromOffset); wantsMore && offset < count; offset++) {
                readers.add(brokerId);
                wantsMore = take.test(batches.apply(offset));
            }
        }));
    }

    private static RecordBatch batch(long offset, String key, List<LogRecord.Header> headers) {
        return new RecordBatch(
                new RecordBatchBuilder()
                        .baseOffset(offset)
                        .leaderEpoch(0)
                        .add(0, key.getBytes(UTF_8), VALUE, headers)
                        .build(),
                0);
    }
}
