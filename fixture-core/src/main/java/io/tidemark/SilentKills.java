package io.tidemark;

import io.tidemark.broker.types.ApiStatus;

/**
 * Lets schedules and verdicts, which kill many brokers, keep the fixture's short session.
 *
 * <pre>{@code
 * chaos.killSilently(1);
 * SilentKills.noticeSoon(cluster.node(1));
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class SilentKills {
    private SilentKills() {}

    /** Lets the session of a silently killed node expire after the cluster's {@code broker.session.timeout.ms}, not after Kafka's 9 s. */
    public static void noticeSoon(ClusterNode killed) {
        killed.releaseSession();
    }
}
