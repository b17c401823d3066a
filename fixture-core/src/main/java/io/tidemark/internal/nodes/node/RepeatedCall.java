package io.tidemark.internal.nodes.node;

import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.backends.BackendNode;
import io.tidemark.internal.support.waiting.Deadline;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.state.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A request of the fixture that is sent again if its node ends or loses its role before it answers. A request at a node that is
 * only paused or cut off is not given up, because that node would carry it out after the call has returned. For one use.
 */
public final class RepeatedCall<R extends ApiMessage> {

    /** A node may be down between two requests of one call. If nobody restarts it in this time, the test has left it down. */
    private static final long RESTART_PATIENCE_MS = 5_000;

    private static final Duration BACKOFF = Duration.ofMillis(5);

    private final ClusterNodes nodes;
    private final List<Node> candidates;
    private final ApiMessage request;
    private final Class<R> type;
    private final String task;
    private final Deadline restart = Deadline.after(RESTART_PATIENCE_MS);
    private int attempts;

    /** @param mayBeRepeated true if the request may have been carried out before the attempt that got this response */
    public record Answer<T>(T response, boolean mayBeRepeated) {

        /**
         * Returns true if an earlier attempt explains an error. The caller must know that the change was still to be made when
         * it began, and keep other threads from making it.
         *
         * @param ofRepetition the error that the request gets when its change is already made
         */
        public boolean isRepetition(short errorCode, ErrorCode ofRepetition) {
            return mayBeRepeated && errorCode == ofRepetition.code();
        }
    }

    /**
     * @param candidates the nodes of which one has to run
     * @param task completes "Could not"
     */
    public RepeatedCall(ClusterNodes nodes, List<Node> candidates, ApiMessage request, Class<R> type, String task) {
        this.nodes = nodes;
        this.candidates = candidates;
        this.request = request;
        this.type = type;
        this.task = task;
    }

    /**
     * Returns the first answer that is not transient, or the last one when the time is up.
     *
     * @param target chooses the node for each attempt; empty if none has the role now
     * @param forwards tells the nodes that pass the request on, and send it again without saying so
     */
    public Answer<R> send(Supplier<Optional<Node>> target, Predicate<Node> forwards, Predicate<R> isTransient) {
        return Wait.upTo(nodes.timeoutMs(), "the cluster to " + task)
                .backingOff(BACKOFF)
                .failingOn(this::requireHope)
                .until(
                        () -> target.get().filter(node -> node.state().isUp()).flatMap(node -> attempt(node, forwards)),
                        answer -> answer.isPresent()
                                && !isTransient.test(answer.get().response()))
                .orElseThrow(this::unanswered);
    }

    private Optional<Answer<R>> attempt(Node node, Predicate<Node> forwards) {
        attempts++;
        BackendNode run = node.current();
        return node.callUnlessEnded(request, type, task)
                // A broker that shuts down answers what it has forwarded with REQUEST_TIMED_OUT.
                .filter(response -> !(node.isBroker() && node.hasEnded(run)))
                .map(response -> new Answer<>(response, attempts > 1 || forwards.test(node)));
    }

    private void requireHope() {
        nodes.requireNoHalt();
        // The view also ends the wait if the cluster is closed.
        boolean isStarting = nodes.viewOfMetadata().states().containsValue(NodeState.STARTING);
        boolean isLeftDown = !candidates.isEmpty() && candidates.stream().allMatch(Node::isLeftDown);
        if (attempts == 0 && !isStarting && (isLeftDown || restart.hasPassed())) {
            throw unanswered();
        }
    }

    private ClusterException unanswered() {
        return new ClusterException("Could not " + task + ": the node that has to do it is down"
                + (restart.hasPassed() ? ", and has not come back" : "") + "; restart it. The nodes are "
                + nodes.viewOfMetadata().states());
    }
}
