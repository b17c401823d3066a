package io.tidemark.broker.faults.request;

import io.tidemark.broker.faults.request.RequestAction.Stage;
import io.tidemark.broker.protocol.ApiKey;

/** An action that reads the answer to a fetch, also to one that was already waiting when the fault was declared. */
public sealed interface FetchAnswerAction extends RequestAction permits DeliveryAction, FetchAction {
    @Override
    default boolean canApply(FaultPipeline pipeline) {
        return pipeline.request().apiKey() == ApiKey.FETCH;
    }

    @Override
    default Stage stage() {
        return Stage.OWN;
    }

    @Override
    default boolean isOfLink() {
        return true;
    }

    @Override
    default boolean readsAnswer() {
        return true;
    }
}
