package io.tidemark.broker.faults.request;

import io.tidemark.broker.faults.event.NodeEvent;
import io.tidemark.broker.faults.event.NodeEvent.RequestFaultTriggered;
import io.tidemark.broker.faults.event.NodeListener;
import io.tidemark.broker.faults.event.TriggerQuestion;
import io.tidemark.broker.faults.network.InterceptedRequest;
import io.tidemark.broker.time.Loop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/** A fault that is in effect on one node, with the requests that it holds. Thread-safe. */
final class ActiveFault {
    private final RequestFaultSpec spec;
    private final NodeListener listener;
    private final SplittableRandom random;
    /** The id of the last link that the node had accepted when the fault was declared. */
    private final long lastLinkId;
    /** The requests that wait, by the id with which they can be released. */
    private final Map<Long, Parked> held = new LinkedHashMap<>();

    private final List<Parked> onHeal = new ArrayList<>();
    private final Map<String, Long> countsOfClients = new HashMap<>();
    private long lastHeldId = RequestFaultTriggered.NOT_HELD;
    private boolean isHealed;

    private record Parked(Loop loop, Runnable then) {
        void run() {
            loop.execute(then);
        }
    }

    ActiveFault(RequestFaultSpec spec, NodeListener listener, long lastLinkId) {
        this.lastLinkId = lastLinkId;
        this.spec = spec;
        this.listener = listener;
        this.random = new SplittableRandom(spec.trigger().seed());
    }

    long id() {
        return spec.id();
    }

    RequestScope scope() {
        return spec.scope();
    }

    RequestAction action() {
        return spec.action();
    }

    /** Returns true if the fault matches this request and its action is possible. */
    boolean covers(FaultPipeline pipeline) {
        // Requests that arrived before the fault was declared were not parsed.
        boolean isReadLater = action().readsAnswer() && !pipeline.knows(this);
        return scope().coversEnvelope(pipeline.request())
                && (!scope().asksForContent()
                        || isReadLater
                        || scope().coversContent(pipeline.facts(), pipeline.topicNames()))
                && (!action().sparesNewLinks() || pipeline.request().linkId() <= lastLinkId)
                && action().canApply(pipeline);
    }

    /** Returns true if the fault is in effect and applies to every request that it covers. */
    boolean appliesAlways() {
        return !isHealed() && spec.trigger().isUnlimited() && spec.trigger().mostOfEachClient() == 0;
    }

    /** Decides whether the fault is applied to a request that it covers. */
    CompletableFuture<Boolean> decide(InterceptedRequest request) {
        if (isHealed() || isClientDone(request)) {
            return CompletableFuture.completedFuture(false);
        }
        return spec.trigger().isUnlimited()
                ? CompletableFuture.completedFuture(true)
                : listener.onQuestion(new TriggerQuestion(id()));
    }

    private synchronized boolean isClientDone(InterceptedRequest request) {
        int most = spec.trigger().mostOfEachClient();
        return most > 0 && countsOfClients.merge(request.apiKey() + " " + request.clientId(), 1L, Long::sum) > most;
    }

    void report(NodeEvent event) {
        listener.onEvent(event);
    }

    /** Returns a random number from 0 to {@code most}, both inclusive. */
    synchronized long drawUpTo(long most) {
        return random.nextLong(most + 1);
    }

    /** Reports that the fault was applied to a request. */
    void tell(FaultPipeline pipeline) {
        tell(pipeline, RequestFaultTriggered.NOT_HELD);
    }

    private void tell(FaultPipeline pipeline, long heldId) {
        InterceptedRequest request = pipeline.request();
        listener.onEvent(new RequestFaultTriggered(
                id(), heldId, request.apiKey().name(), request.version(), request.clientId(), pipeline.about()));
    }

    /**
     * Holds a request until it is released. Returns false if the fault is already healed, so that the request need not
     * wait.
     */
    boolean hold(FaultPipeline pipeline, Runnable then) {
        return hold(pipeline, then, heldId -> tell(pipeline, heldId));
    }

    /** @param report gets the id with which the request can be released */
    boolean hold(FaultPipeline pipeline, Runnable then, LongConsumer report) {
        long heldId;
        synchronized (this) {
            if (isHealed) {
                return false;
            }
            heldId = ++lastHeldId;
            held.put(heldId, new Parked(pipeline.request().loop(), then));
        }
        report.accept(heldId);
        return true;
    }

    /** Holds a request for a time, or until the fault is healed. Returns false if it is already healed. */
    boolean delay(FaultPipeline pipeline, long ms, Runnable then) {
        return hold(
                pipeline, then, heldId -> pipeline.request().loop().schedule(Math.max(0, ms), () -> release(heldId)));
    }

    /** Lets a held request continue. Does nothing if it was released before. */
    void release(long heldId) {
        Parked released;
        synchronized (this) {
            released = held.remove(heldId);
        }
        if (released != null) {
            released.run();
        }
    }

    void onHeal(Loop loop, Runnable then) {
        synchronized (this) {
            if (!isHealed) {
                onHeal.add(new Parked(loop, then));
                return;
            }
        }
        loop.execute(then);
    }

    /** Ends the fault. Held requests continue, in the order in which they arrived. */
    void heal() {
        List<Parked> ending;
        synchronized (this) {
            isHealed = true;
            ending = new ArrayList<>(held.values());
            ending.addAll(onHeal);
            held.clear();
            onHeal.clear();
        }
        ending.forEach(Parked::run);
    }

    synchronized boolean isHealed() {
        return isHealed;
    }
}
