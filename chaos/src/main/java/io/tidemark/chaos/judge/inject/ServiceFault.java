package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.gateway.Exchange;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.requests.ClientFault;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A fault of a request to another service than Kafka. */
abstract class ServiceFault extends StepFault {

    private final boolean answersWithError;

    /** @param answersWithError true if the gateway must know the protocol */
    ServiceFault(
            ClientFault kind, String words, boolean answersWithError, Predicate<Step> isPossibleAt, Trait... traits) {
        super(
                kind,
                words,
                "needs a service behind instance.jdbcUrl() or instance.addressOf()"
                        + (answersWithError ? ", with a known protocol and without TLS" : ""),
                isPossibleAt,
                traits);
        this.answersWithError = answersWithError;
    }

    @Override
    public Stream<Step> steps(Profile profile) {
        return super.steps(profile)
                .filter(step -> !answersWithError || !profile.cycle().opaque().contains(step));
    }

    @Override
    public boolean canBeginAt(Exchange exchange) {
        return !answersWithError || exchange.canFail();
    }

    @Override
    Cure cureOfLoss(Symptoms seen) {
        return Cure.RETRY_AFTER_ERROR;
    }
}
