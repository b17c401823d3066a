package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.requests.ClientFault;

/** A broker handles a request, and the connection breaks before the answer. */
final class LostAnswer extends StepFault {
    LostAnswer() {
        super(
                ClientFault.LOSE_ANSWER,
                "a lost answer to",
                "needs a write or a commit to Kafka",
                Step::changesKafka,
                Trait.AT_RESPONSE);
    }

    @Override
    public void begin(Hit hit, Nemesis nemesis) {
        hit.exchange().disconnect();
    }

    @Override
    String end(Hit hit, Nemesis nemesis) {
        return "lost the answer to " + hit.request();
    }
}
