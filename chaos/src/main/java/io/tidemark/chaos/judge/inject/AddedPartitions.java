package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.requests.ClientFault;

/** The input gets a partition, with records. A restart stands for the minutes after which consumers would notice it. */
final class AddedPartitions extends InputFault {
    AddedPartitions() {
        super(ClientFault.ADDED_PARTITIONS, "an added partition after");
    }

    @Override
    String end(Hit hit, Nemesis nemesis) {
        stopAll(hit, nemesis);
        nemesis.workload.sendToNewPartitions();
        return "was restarted when its input had got a new partition with records";
    }

    @Override
    Cure cureOfLoss(Symptoms seen) {
        return Cure.RESET_TO_EARLIEST;
    }
}
