package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.requests.ClientFault;

/** Records without a value lie between the others. No output is expected for them. */
final class Tombstones extends InputFault {
    Tombstones() {
        super(ClientFault.TOMBSTONES, "tombstones after");
    }

    @Override
    String end(Hit hit, Nemesis nemesis) {
        if (!nemesis.workload.sendTombstones()) {
            throw new CannotInject("a tombstone from the test would change a value that finalValues()"
                    + " expects. Let inputRecord() return the tombstones instead");
        }
        return "got records without a value between the others";
    }

    @Override
    Cure cureOfLoss(Symptoms seen) {
        return Cure.HANDLE_NULL;
    }
}
