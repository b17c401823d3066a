package io.tidemark;

import io.tidemark.broker.quota.QuotaKey;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.lifecycle.QuotaChanges;
import io.tidemark.internal.support.waiting.Uninterrupted;
import java.util.OptionalDouble;
import java.util.function.Consumer;

/**
 * The quotas of users. Unlike with Kafka's {@code Admin}, a change is in force on every running node when a method
 * returns. Each broker measures its clients on its own and delays those above their quota.
 *
 * <pre>{@code
 * cluster.quotas().limit("billing", QuotaKey.PRODUCER_BYTE_RATE, 1_000);
 * }</pre>
 *
 * <p>Clients without a login are the user {@code ANONYMOUS}.
 *
 * <p>A broker measures the rates of bytes and requests over ten seconds. It has one thread, so a
 * {@code request_percentage} of 100 allows a client all the time of that broker. In a quota on connections, which
 * {@code Admin.alterClientQuotas} sets, a host name can stand in place of its IP address.
 */
@ApiStatus.Stable
public final class ClusterQuotas {
    private final QuotaChanges changes;
    private final SecurityChange.Recorder recorder;

    ClusterQuotas(QuotaChanges changes, SecurityChange.Recorder recorder) {
        this.changes = changes;
        this.recorder = recorder;
    }

    /** Returns the same quotas, and passes each change that is made through the returned object to a listener. */
    public ClusterQuotas whenChanged(Consumer<SecurityChange> listener) {
        return new ClusterQuotas(changes, recorder.and(listener));
    }

    /**
     * Limits what the clients of a user may use of each broker.
     *
     * @param limit bytes per second, or percent for {@link QuotaKey#REQUEST_PERCENTAGE}
     */
    public void limit(String user, QuotaKey quota, double limit) {
        set(user, quota, OptionalDouble.of(limit));
    }

    /** Removes a quota of a user. */
    public void remove(String user, QuotaKey quota) {
        set(user, quota, OptionalDouble.empty());
    }

    private void set(String user, QuotaKey quota, OptionalDouble limit) {
        OptionalDouble before = Uninterrupted.get(() -> changes.set(user, quota, limit));
        if (!before.equals(limit)) {
            String text = limit.isEmpty()
                    ? "has no quota " + quota.text()
                    : "has the quota " + quota.text() + "=" + limit.getAsDouble();
            recorder.add("user " + user, text, () -> changes.set(user, quota, before));
        }
    }
}
