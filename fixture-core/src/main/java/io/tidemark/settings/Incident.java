package io.tidemark.settings;

import io.tidemark.broker.types.ApiStatus;
import java.util.Locale;
import java.util.Set;

/**
 * A failure of brokers that a request of the application triggers. A correct application survives each of them on three brokers with
 * {@code min.insync.replicas=2}. On a partition with one replica, its clients see what they would see on such a cluster.
 *
 * <pre>{@code
 * Set<Incident> crashes = Incident.parse("unreplicated,unanswered");
 * }</pre>
 */
@ApiStatus.Stable
public enum Incident {
    /**
     * The leader crashes after it has appended a write, before its followers have it. Without followers, a write with {@code acks=all}
     * is not appended. Any other one is hidden from consumers, and lost in a power loss.
     */
    UNREPLICATED,
    /** The leader crashes after a write is committed, before it responds. It is impossible with {@code acks=0}. */
    UNANSWERED,
    /**
     * The leader moves away and back while several writes are in flight. It refuses the first one, and gets the others before its retry. A
     * write waits 250 ms for the next one to the same partition. Without followers, only the refusal happens. It is impossible with
     * {@code acks=0}.
     */
    REORDERED,
    /** The coordinator crashes in a commit: before it has stored offsets, or after it has decided a transaction. */
    COMMIT,
    /**
     * For half a second, the leader refuses the writes of a client with {@code NOT_ENOUGH_REPLICAS}, as it does while the ISR is below its
     * minimum. No replica leaves the ISR. It is possible only with {@code acks=all}.
     */
    REFUSED,
    /** The brokers shut down and restart in turn while the client is connected, first the one at which its request waits. */
    RESTART;

    /** The setting of a test run that chooses the incidents. */
    public static final String PROPERTY = "tidemark.chaos";

    /**
     * Reads {@code all}, {@code none}, or names with commas between them. A name after a minus sign is left out, as in
     * {@code all,-restart}.
     *
     * @throws IllegalArgumentException for an unknown name
     */
    public static Set<Incident> parse(String list) {
        return NameList.parse(list, Incident.class, "all", "none", PROPERTY);
    }

    /** Returns the name for {@link #parse}, for example {@code unreplicated}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
