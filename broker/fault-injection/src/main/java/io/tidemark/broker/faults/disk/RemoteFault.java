package io.tidemark.broker.faults.disk;

import io.tidemark.broker.disk.RemoteAccess.Call;
import io.tidemark.broker.disk.RemoteAccess.Decision;
import io.tidemark.broker.disk.RemoteAccess.Operation;
import io.tidemark.broker.types.TopicPartition;
import java.util.Set;

/** A fault of the remote store of tiered storage, as plain values. */
public sealed interface RemoteFault {
    /** Returns how the fault lets a call continue that has been held for {@code waitedMs}. */
    Decision decide(Call call, long waitedMs);

    /** Some operations fail with a retriable error. */
    record Failing(Set<Operation> operations) implements RemoteFault {
        public Failing {
            operations = Set.copyOf(operations);
        }

        @Override
        public Decision decide(Call call, long waitedMs) {
            return operations.contains(call.operation()) ? Decision.UNAVAILABLE : Decision.PASS;
        }
    }

    /** Every call waits. */
    record Slow(long delayMs) implements RemoteFault {
        @Override
        public Decision decide(Call call, long waitedMs) {
            return waitedMs < delayMs ? Decision.HOLD : Decision.PASS;
        }
    }

    /** Reads do not find the segment with an offset. */
    record LostCopy(TopicPartition partition, long offset) implements RemoteFault {
        @Override
        public Decision decide(Call call, long waitedMs) {
            boolean isHit = call.operation() == Operation.READ
                    && call.partition().equals(partition)
                    && call.startOffset() <= offset
                    && offset < call.endOffset();
            return isHit ? Decision.NOT_FOUND : Decision.PASS;
        }
    }
}
