package io.tidemark.chaos.exactlyonce;

import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.requests.ClientFault;
import java.util.List;

/** Reads the trials of a verdict, which only this package can do. */
public final class InjectedFaults {
    private InjectedFaults() {}

    /** Returns the kind of fault of each trial that was injected. */
    public static List<ClientFault> in(ExactlyOnceVerdict verdict) {
        return verdict.result().trials().stream()
                .filter(TrialResult::wasInjected)
                .map(trial -> trial.label().kind())
                .toList();
    }
}
