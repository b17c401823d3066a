package io.tidemark.internal.content.records;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.errors.ClusterException;
import io.tidemark.state.ReplicaRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeapBudgetTest {
    @Test
    void refusesRecordsBeyondHalfOfTheHeap() {
        HeapBudget budget = new HeapBudget("The records of orders", "Read fewer", 2 << 20);
        byte[] bytes = new byte[200_000];
        ReplicaRecord record = ReplicaRecord.unstored(bytes, bytes, List.of(new ReplicaRecord.Header("trace", bytes)));
        budget.add(record);

        assertThatThrownBy(() -> budget.add(record))
                .isInstanceOf(ClusterException.class)
                .hasMessage(
                        "The records of orders need more than 1 MB of memory. The limit is half of the heap, so that"
                                + " the rest of this JVM keeps running. Read fewer, or raise -Xmx");
    }
}
