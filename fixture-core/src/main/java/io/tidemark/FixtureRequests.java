package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.requests.RequestRule;

/**
 * Starts the rules for requests that the fixture itself declares. Unlike those of {@link Cluster#requests()}, they never fail a test.
 *
 * <pre>{@code
 * RequestObserver observer = FixtureRequests.of(cluster).on(ApiKey.PRODUCE).observe(this::onMessage);
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class FixtureRequests {
    private FixtureRequests() {}

    public static RequestRule of(Cluster cluster) {
        return cluster.ruleFor(() -> mistake -> {});
    }
}
