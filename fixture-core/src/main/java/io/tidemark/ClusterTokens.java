package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.content.security.ClusterSecurity;
import java.util.function.Consumer;

/**
 * The OAuth server from which clients get their tokens, in a cluster with {@code Security.OAUTHBEARER_SIGNED}.
 *
 * <pre>{@code
 * cluster.tokens().refuse();
 * }</pre>
 */
@ApiStatus.Stable
public final class ClusterTokens {
    private final ClusterSecurity security;
    private final SecurityChange.Recorder recorder;

    ClusterTokens(ClusterSecurity security, SecurityChange.Recorder recorder) {
        this.security = security;
        this.recorder = recorder;
    }

    /** Returns the same server, and passes each change that is made through the returned object to a listener. */
    public ClusterTokens whenChanged(Consumer<SecurityChange> listener) {
        return new ClusterTokens(security, recorder.and(listener));
    }

    /**
     * Makes the server answer every request for a token with the status 503, as one that is down for a while. Clients
     * keep the tokens that they have.
     *
     * @throws IllegalStateException if the cluster has no such server
     */
    public void refuse() {
        security.issueTokens(false);
        recorder.add("OAuth server", "issues no tokens", () -> security.issueTokens(true));
    }

    /** Lets the server issue tokens again. */
    public void issue() {
        security.issueTokens(true);
        recorder.add("OAuth server", "issues tokens", () -> {});
    }
}
