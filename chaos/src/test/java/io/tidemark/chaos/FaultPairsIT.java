package io.tidemark.chaos;

import io.tidemark.chaos.schedule.AnyFault;
import io.tidemark.settings.BackendType;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Combines more faults than the other tests of the contract have time for. */
@Tag("long")
class FaultPairsIT extends AnyFault {
    @Override
    protected BackendType backend() {
        return BackendType.IN_JVM;
    }

    @Override
    protected List<String> faultsToPair() {
        return List.of(
                "kill 2",
                "stop 2",
                "losePower 2",
                "pause 2",
                "slow 2 5ms",
                "refuseConnections 2",
                "isolate 2",
                "isolateFromControllers 2",
                "cut 1 2",
                "cutOneWay 1 2",
                "stallReplication 2",
                "stallPartition 2 orders 0",
                "maybe holdMarkers 2",
                "slowDisk 2 1ms",
                "failWrites 2",
                "fillDisk 2",
                "skew 2 -60000ms");
    }

    @Override
    protected List<String> endsOfLeader() {
        return List.of("killSilently 1", "losePower 1", "stop 1", "pause 1; kill 1");
    }
}
