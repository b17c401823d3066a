package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.requests.ClientFault;

/** Records of one key have equal or falling timestamps, as those of a quick upstream or of one with several clocks. */
final class UnorderedTimestamps extends InputFault {
    private static final long FALLING_MS = -1_000;

    private final boolean isFalling;

    UnorderedTimestamps(boolean isFalling) {
        super(ClientFault.UNORDERED_TIMESTAMPS, isFalling ? "falling timestamps after" : "equal timestamps after");
        this.isFalling = isFalling;
    }

    @Override
    public boolean needsRecordsAfterwards() {
        return false;
    }

    @Override
    String end(Hit hit, Nemesis nemesis) {
        nemesis.workload.sendWithTimestamps(isFalling ? FALLING_MS : 0);
        return "got records of one key with " + (isFalling ? "falling" : "equal") + " timestamps";
    }

    @Override
    Cure choose(Symptoms seen) {
        return Cure.ORDER_BY_OFFSET;
    }
}
