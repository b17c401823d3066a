package io.tidemark.chaos.judge.inject;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.judge.observe.Cycle;
import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.observe.Step.Role;
import io.tidemark.requests.ClientFault;
import java.util.List;
import java.util.stream.Stream;

/** A service fails until the application sends the record to a retry or dead letter topic, and that send fails too. */
final class FailedDeadLetter extends ServiceFault {
    FailedDeadLetter() {
        super(
                ClientFault.FAILED_SEND,
                "a failed dead letter after errors of",
                false,
                step -> step.role() == Role.SERVICE);
    }

    @Override
    public Stream<Step> steps(Profile profile) {
        return super.steps(profile).limit(profile.cycle().has(Cycle.Trait.SENDS_AFTER_ERRORS) ? 1 : 0);
    }

    @Override
    public void begin(Hit hit, Nemesis nemesis) {
        List<Step> usual = nemesis.traffic.cycle(hit.step().stage()).steps();
        hit.exchange().fail();
        hit.activity().disturb((exchange, steps) -> {
            if (steps.contains(hit.step())) {
                exchange.fail();
            } else if (steps.stream().anyMatch(step -> step.isPlainSend() && !usual.contains(step))) {
                exchange.refuse(ErrorCode.UNKNOWN_SERVER_ERROR);
                hit.activity().heal();
                return true;
            }
            return false;
        });
    }

    @Override
    String end(Hit hit, Nemesis nemesis) {
        nemesis.waits.until(
                nemesis.stretched(Outage.LONGEST), () -> hit.activity().disturbedRequests() > 0);
        return "got errors for " + hit.request()
                + (hit.activity().heal() > 0
                        ? ", and then for the send that was to set the record aside"
                        : ", and set no record aside");
    }

    @Override
    Cure cureOfLoss(Symptoms seen) {
        return Cure.AWAIT_DEAD_LETTER;
    }
}
