package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.requests.ClientFault;

/** Records that cannot be deserialized lie between good ones. No output is expected for them. */
final class UnreadableInput extends InputFault {
    UnreadableInput() {
        super(ClientFault.UNREADABLE_INPUT, "unreadable input after");
    }

    @Override
    String end(Hit hit, Nemesis nemesis) {
        nemesis.workload.sendUnreadable();
        return "got unreadable records between good ones";
    }

    @Override
    Cure cureOfLoss(Symptoms seen) {
        return Cure.SKIP_ONE_RECORD;
    }
}
