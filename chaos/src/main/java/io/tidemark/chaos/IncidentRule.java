package io.tidemark.chaos;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.internal.strikes.Strike;
import io.tidemark.internal.audit.Target;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Aims an incident at a request of a client. Methods such as {@link #topic} select the requests; without them, the
 * requests of all clients count. The last call chooses the incident and returns at once. The incident happens once, at
 * the next such request at which all nodes run and no link is cut. It ends by itself with all brokers back. Immutable.
 *
 * <p>A correct application survives each incident on three brokers with {@code min.insync.replicas=2}.
 * {@link io.tidemark.settings.Incident} has their details. One that never hits fails the test, unless {@code maybe()}
 * follows.
 *
 * <pre>{@code
 * ChaosIncident crash = chaos.incidents().topic("payments").unreplicatedWrite();
 * shop.pay("order-1");
 * crash.awaitOver(Duration.ofSeconds(30));
 * }</pre>
 *
 * <p>{@link Chaos#heal()} cancels an incident that has not begun, and waits for one that has.
 */
@ApiStatus.Experimental
public final class IncidentRule {
    private final Chaos chaos;
    private final Runnable onFinalCall;
    private final Map<Limit, String> limits;

    private enum Limit {
        TOPIC("topic"),
        GROUP("group"),
        TRANSACTIONAL_ID("transactional id"),
        CLIENT("client");

        private final String text;

        Limit(String text) {
            this.text = text;
        }
    }

    IncidentRule(Chaos chaos, Runnable onFinalCall) {
        this(chaos, onFinalCall, new EnumMap<>(Limit.class));
    }

    private IncidentRule(Chaos chaos, Runnable onFinalCall, Map<Limit, String> limits) {
        this.chaos = chaos;
        this.onFinalCall = onFinalCall;
        this.limits = limits;
    }

    /** Selects the writes to a topic, and the commits of the transactions that contain them. */
    public IncidentRule topic(String topic) {
        return with(Limit.TOPIC, topic);
    }

    /**
     * Selects the commits of a group's offsets, also those in a transaction. For a restart, a fetch with records counts
     * too.
     */
    public IncidentRule group(String groupId) {
        return with(Limit.GROUP, groupId);
    }

    /**
     * Selects the writes of a transactional id and the commits of its transactions. Together with a group, it selects
     * those of offsets.
     */
    public IncidentRule transactionalId(String transactionalId) {
        return with(Limit.TRANSACTIONAL_ID, transactionalId);
    }

    /** Selects the requests of the client with this {@code client.id}. */
    public IncidentRule fromClient(String clientId) {
        return with(Limit.CLIENT, clientId);
    }

    /**
     * Kills the leader after it has appended a write, before its followers have it. A write with {@code acks=1} is
     * lost.
     */
    public ChaosIncident unreplicatedWrite() {
        return atWrite(Strike.UNREPLICATED, "unreplicatedWrite");
    }

    /**
     * Kills the leader after a write is committed, before it responds. A write with {@code acks=0} does not trigger
     * this.
     */
    public ChaosIncident unansweredWrite() {
        return atWrite(Strike.UNANSWERED, "unansweredWrite");
    }

    /**
     * Moves the leader while writes are in flight. This happens only if the producer sends a second batch to the
     * partition within 250 ms, and not with {@code acks=0}.
     */
    public ChaosIncident reorderedWrites() {
        return atWrite(Strike.REORDERED, "reorderedWrites");
    }

    /**
     * Refuses writes with NOT_ENOUGH_REPLICAS for half a second, as a leader does while the ISR is below its minimum.
     * Only a write with {@code acks=all} triggers this.
     */
    public ChaosIncident refusedWrites() {
        return atWrite(Strike.REFUSED, "refusedWrites");
    }

    /**
     * Kills the coordinator in a commit of offsets or of a transaction, before the commit takes effect.
     *
     * <p>A commit of offsets triggers this only if they have advanced. The same holds for {@link #killAfterCommit()}.
     */
    public ChaosIncident killBeforeCommit() {
        return arm(Strike.BEFORE_COMMIT, "killBeforeCommit");
    }

    /**
     * Kills the coordinator in a commit of offsets or of a transaction, after the commit has taken effect and before
     * the response.
     */
    public ChaosIncident killAfterCommit() {
        return arm(Strike.AFTER_COMMIT, "killAfterCommit");
    }

    /** Restarts the brokers in turn, beginning at a write, a commit, or a fetch with records. */
    public ChaosIncident restartAtRequest() {
        return arm(Strike.RESTART, "restartAtRequest");
    }

    private IncidentRule with(Limit limit, String value) {
        if (value == null || value.isEmpty()) {
            throw refused("The " + limit.text + " of an incident is [" + value + "]; name one, or leave the call out");
        }
        Map<Limit, String> more = new EnumMap<>(limits);
        more.put(limit, value);
        if (more.containsKey(Limit.TOPIC) && more.containsKey(Limit.GROUP)) {
            throw refused("An incident is aimed at the writes to a topic or at the requests of a group; leave one out");
        }
        return new IncidentRule(chaos, onFinalCall, more);
    }

    private ChaosIncident atWrite(Strike strike, String name) {
        if (limits.containsKey(Limit.GROUP)) {
            throw refused("[" + name + "] is aimed at a write, which names no group; select a topic or a client");
        }
        return arm(strike, name);
    }

    private IllegalArgumentException refused(String message) {
        onFinalCall.run();
        return new IllegalArgumentException(message);
    }

    private ChaosIncident arm(Strike wanted, String name) {
        onFinalCall.run();
        String text = limits.entrySet().stream()
                .map(limit -> " " + limit.getKey().text + " " + limit.getValue())
                .collect(Collectors.joining("", name, ""));
        ArmedIncident armed = chaos.activeFaults().arm(text, (strike, target) -> strike == wanted && selects(target));
        chaos.lifetime().closeBeforeCluster(armed);
        return new ChaosIncident(armed);
    }

    private boolean selects(Target target) {
        if (!allows(Limit.CLIENT, target.clientId())) {
            return false;
        }
        if (target instanceof Target.Writer writer) {
            return !limits.containsKey(Limit.GROUP)
                    && allows(Limit.TOPIC, writer.topic())
                    && allows(Limit.TRANSACTIONAL_ID, writer.transactionalId());
        }
        Target.Reader reader = (Target.Reader) target;
        return limits.containsKey(Limit.GROUP)
                ? allows(Limit.GROUP, reader.groupId()) && allows(Limit.TRANSACTIONAL_ID, reader.transactionalId())
                : !limits.containsKey(Limit.TOPIC) && !limits.containsKey(Limit.TRANSACTIONAL_ID);
    }

    private boolean allows(Limit limit, String value) {
        return limits.getOrDefault(limit, value).equals(value);
    }
}
