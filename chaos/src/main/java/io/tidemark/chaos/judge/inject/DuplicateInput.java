package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.requests.ClientFault;

/** The upstream sends events again, at once and after a restart of the application. */
final class DuplicateInput extends InputFault {
    DuplicateInput() {
        super(ClientFault.DUPLICATE_INPUT, "repeated input after");
    }

    @Override
    String end(Hit hit, Nemesis nemesis) {
        nemesis.workload.sendAgain();
        stopAll(hit, nemesis);
        nemesis.workload.sendAgain();
        return "got the same events again, before and after a restart";
    }

    @Override
    Cure choose(Symptoms seen) {
        return Cure.ID_IN_CONTENT;
    }
}
