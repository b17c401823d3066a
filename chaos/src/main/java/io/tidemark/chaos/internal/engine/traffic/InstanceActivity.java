package io.tidemark.chaos.internal.engine.traffic;

import io.tidemark.chaos.internal.engine.traffic.Step.Role;
import io.tidemark.chaos.internal.proxy.Exchange;
import io.tidemark.chaos.internal.proxy.Gateway;
import io.tidemark.chaos.internal.time.SystemTime;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;

/** What one instance has done since its start, and how it is being disturbed. Thread-safe. */
public final class InstanceActivity {
    final Gateway gateway;
    final int stage;
    final StepReader reader;

    /** The partitions from which it has got records since the last trigger was armed. */
    private final Set<String> newInput = new HashSet<>();

    private final Set<Step> sinceFetch = new HashSet<>();

    /** The requests to services and the changes in Kafka that it has sent since the last trigger was armed, and that have no answer yet. */
    private final Map<Exchange, CodeLines.Client> open = new WeakHashMap<>();

    private final GroupActivity group;
    private boolean hasFetched;
    private boolean awaitsCommit;

    /** True from a step after a fetch until its commit is answered. */
    private boolean isInBatch;

    /** True if it has sent offsets to a transaction after a pause, and no other step since. */
    private boolean hasPaused;

    private RequestDisturbance disturbance = RequestDisturbance.NONE;
    private int disturbedRequests;
    private int commits;
    private int leavesAtFetch;
    private int failedReadsAtFetch;
    private long stepNanos = SystemTime.nanos();

    InstanceActivity(Gateway gateway, int stage, StepReader reader, GroupActivity group) {
        this.group = group;
        this.gateway = gateway;
        this.stage = stage;
        this.reader = reader;
    }

    public GroupActivity group() {
        return group;
    }

    public Gateway gateway() {
        return gateway;
    }

    /** Replaces the disturbance of the instance. */
    public synchronized void disturb(RequestDisturbance next) {
        disturbance = next;
        disturbedRequests = 0;
    }

    /** Removes the disturbance, and returns how many requests it has disturbed. Held ones stay held. */
    public synchronized int heal() {
        disturbance = RequestDisturbance.NONE;
        return disturbedRequests;
    }

    public synchronized int disturbedRequests() {
        return disturbedRequests;
    }

    synchronized void applyToxic(Exchange exchange, List<Step> steps) {
        disturbedRequests += disturbance.apply(exchange, steps) ? 1 : 0;
    }

    /** Notes that a request is sent, or answered. */
    synchronized void onExchange(Exchange exchange) {
        if (exchange.isAnswered()) {
            open.remove(exchange);
        } else if (exchange.apiKey() == null || exchange.isChange()) {
            open.put(exchange, CodeLines.Client.of(exchange));
        }
    }

    synchronized List<CodeLines.Client> openRequests() {
        return List.copyOf(open.values());
    }

    /** Forgets the requests that an earlier fault has left without an answer. */
    synchronized void forgetOpenRequests() {
        open.clear();
    }

    synchronized void onFetch(List<String> partitions) {
        failedReadsAtFetch = failedReads();
        leavesAtFetch = group.leaves();
        newInput.addAll(partitions);
        sinceFetch.clear();
        hasPaused = false;
        hasFetched = true;
        awaitsCommit = true;
        stepNanos = SystemTime.nanos();
    }

    /** Queries do not count as work, since a poller sends them at rest too. */
    synchronized void onRequest(Step step) {
        sinceFetch.add(step);
        if (step.role() != Role.QUERY) {
            hasPaused = step.role() == Role.COMMIT && step.isInTransaction() && isAfterPause();
            stepNanos = SystemTime.nanos();
            isInBatch = awaitsCommit;
        }
    }

    /** Records that a step was answered; returns true if it has made the progress of the instance durable. */
    synchronized boolean onAnswer(Step step) {
        if (step.role() == Role.QUERY) {
            return false;
        }
        stepNanos = SystemTime.nanos();
        boolean isCommit = !step.isOutput() && !step.isInTransaction();
        if (isCommit) {
            awaitsCommit = false;
            isInBatch = false;
            commits++;
        }
        return isCommit;
    }

    /** Returns true if the instance has taken no step for this time. */
    public synchronized boolean isQuietFor(Duration time) {
        return SystemTime.hasPassed(time, stepNanos);
    }

    /** Returns true if the instance has taken no step since this moment. */
    public synchronized boolean isQuietSince(long nanos) {
        return nanos - stepNanos >= 0;
    }

    /** Returns true if a step that begins now follows a pause. The offsets of a transaction may overtake its lingering records. */
    synchronized boolean isAfterPause() {
        return hasPaused || isQuietFor(Timing.REACTION);
    }

    /** Records that the current batch may end without a commit. */
    public synchronized void abandonBatch() {
        isInBatch = false;
    }

    public synchronized Set<String> newInput() {
        return Set.copyOf(newInput);
    }

    public synchronized void forgetInput() {
        newInput.clear();
    }

    synchronized Set<Step> sinceFetch() {
        return Set.copyOf(sinceFetch);
    }

    synchronized int commits() {
        return commits;
    }

    public synchronized boolean hasFetched() {
        return hasFetched;
    }

    /** Returns true if it has got records, and has committed since the last ones. */
    public synchronized boolean hasCommittedItsWork() {
        return hasFetched && !awaitsCommit;
    }

    /** Returns how often since its last commit it has got records, and has then left its group. */
    public synchronized int failedReads() {
        return awaitsCommit ? failedReadsAtFetch + (group.leaves() > leavesAtFetch ? 1 : 0) : 0;
    }

    synchronized boolean awaitsCommit() {
        return awaitsCommit;
    }

    synchronized boolean isInBatch() {
        return isInBatch;
    }
}
