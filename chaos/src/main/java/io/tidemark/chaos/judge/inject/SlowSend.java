package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.report.Damage;
import io.tidemark.requests.ClientFault;
import java.time.Duration;

/** A broker appends a send, and answers only when the application may have stopped waiting for it. */
final class SlowSend extends StepFault {
    /** Longer than the common timeouts of 5 and 10 seconds, and shorter than the producer's own. */
    private static final Duration DELAY = Duration.ofSeconds(12);

    SlowSend() {
        super(ClientFault.SLOW_SEND, "a late answer to", "needs a send", Step::isSend, Trait.AT_RESPONSE);
    }

    @Override
    String end(Hit hit, Nemesis nemesis) {
        nemesis.waits.until(DELAY, nemesis.workload::hasEnded);
        return "waited for " + DELAY.toSeconds() + " s for the answer to " + hit.request();
    }

    @Override
    Cure choose(Symptoms seen) {
        return seen.damage() == Damage.DUPLICATED ? Cure.NO_RESEND : super.choose(seen);
    }
}
