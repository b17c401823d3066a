package io.tidemark.requests;

import io.tidemark.broker.faults.control.FaultCommand;
import io.tidemark.broker.faults.control.FaultCommand.DeclareRequestFault;
import io.tidemark.broker.faults.control.FaultCommand.HealRequestFault;
import io.tidemark.broker.faults.control.FaultCommand.RefuseConnections;
import io.tidemark.broker.faults.control.FaultCommand.ReleaseRequest;
import io.tidemark.broker.faults.control.FaultCommand.YieldPorts;
import io.tidemark.broker.faults.event.NodeEvent.MessageObserved;
import io.tidemark.broker.faults.event.NodeEvent.RequestFaultTriggered;
import io.tidemark.broker.faults.request.AnswerAction;
import io.tidemark.broker.faults.request.ObserveAction;
import io.tidemark.broker.faults.request.RequestFaultSpec;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.nodes.backends.ClusterCommands;
import io.tidemark.internal.nodes.faults.FaultListener;
import io.tidemark.internal.support.failures.Mistake;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * Holds the request faults of one cluster. The nodes apply them; the registry passes what they report to the faults.
 * Thread-safe.
 *
 * <pre>{@code
 * for (RequestFault fault : registry.faults()) {
 *     System.out.println(fault + " triggered " + fault.triggerCount() + " times");
 * }
 * registry.healAll();
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class RequestFaultRegistry {
    private static final String REFUSAL = "refusal of connections";
    private static final String YIELD = "yielded ports";

    private final ClusterCommands commands;
    /** The faults that are not healed, by id, in the order in which they were declared. */
    private final Map<Long, RequestFault> faults = new ConcurrentSkipListMap<>();

    private final Map<Long, RequestObserver> observers = new ConcurrentHashMap<>();
    private final Set<Integer> refusing = ConcurrentHashMap.newKeySet();
    private final AtomicLong lastId = new AtomicLong();

    public RequestFaultRegistry(ClusterCommands commands) {
        this.commands = commands;
    }

    /** Removes everything about a node that was removed from the cluster. */
    public void forget(int nodeId) {
        refusing.remove(nodeId);
        forgetHeldRequests(nodeId);
    }

    /** Returns true if a fault answers requests with an error. */
    public boolean injectsError(long faultId) {
        RequestFault fault = faults.get(faultId);
        return fault != null && fault.spec().action() instanceof AnswerAction.Answer;
    }

    /** Forgets the requests that a node held. Called when the node has ended, and their connections with it. */
    public void forgetHeldRequests(int nodeId) {
        faults.values().forEach(fault -> fault.forgetHeldRequests(nodeId));
    }

    /** Heals all faults, and makes all nodes accept connections again. */
    public void healAll() {
        faults().forEach(RequestFault::heal);
        refusing().forEach(nodeId -> refuse(nodeId, false));
    }

    /** Returns the faults that are not healed. */
    public List<RequestFault> faults() {
        return List.copyOf(faults.values());
    }

    /** Returns the lasting commands of a node, without the request faults that hold nothing back at the moment. */
    public List<FaultCommand> inEffectOn(int nodeId) {
        return commands.lastingOn(nodeId).stream()
                .filter(command -> !(command instanceof DeclareRequestFault declared) || mayHoldBack(declared.fault()))
                .toList();
    }

    private boolean mayHoldBack(RequestFaultSpec spec) {
        RequestFault fault = faults.get(spec.id());
        return fault == null
                ? spec.action() instanceof ObserveAction observer && observer.holds()
                : fault.mayHoldBack();
    }

    /** Returns true if there is a fault that is not healed. */
    public boolean isActive() {
        return !faults.isEmpty();
    }

    /** Waits until everything is received that the nodes have reported so far. */
    void awaitEvents() {
        commands.awaitEvents();
    }

    void requireNoHalt() {
        commands.halts().requireNoHalt();
    }

    long nextId() {
        return lastId.incrementAndGet();
    }

    void add(RequestFault fault) {
        faults.put(fault.spec().id(), fault);
        commands.begin(fault, new DeclareRequestFault(fault.spec()));
    }

    /** Ends a fault on all nodes. The requests that it holds continue. */
    void remove(RequestFault fault) {
        commands.end(fault, new HealRequestFault(fault.spec().id()));
        // Removed last, so that requests to which it was applied until now are still counted.
        faults.remove(fault.spec().id());
    }

    void release(int nodeId, long faultId, long heldRequestId) {
        commands.send(nodeId, new ReleaseRequest(faultId, heldRequestId));
    }

    /** An observer is no fault: it stays when all faults are healed. */
    void add(RequestObserver observer, RequestFaultSpec spec) {
        observers.put(spec.id(), observer);
        commands.begin(observer, new DeclareRequestFault(spec));
    }

    void remove(RequestObserver observer, long id) {
        commands.end(observer, new HealRequestFault(id));
        awaitEvents();
        observers.remove(id);
    }

    /** Called when a node has sent a copy of a request or of an answer. */
    public void onObserved(int nodeId, MessageObserved event) {
        RequestObserver observer = observers.get(event.faultId());
        if (observer != null) {
            observer.onObserved(nodeId, event);
        }
    }

    /** Called when a node has applied a fault to a request. */
    public void onTriggered(int nodeId, RequestFaultTriggered event) {
        RequestFault fault = faults.get(event.faultId());
        if (fault != null) {
            fault.onTriggered(nodeId, event);
        }
    }

    /** Counts a request that a fault covers. Returns true if the fault is to be applied to it. */
    public boolean isTriggered(long faultId) {
        RequestFault fault = faults.get(faultId);
        return fault != null && fault.appliesNext();
    }

    /** Makes a node refuse connections or accept them again. The result completes when this is in effect. */
    public CompletableFuture<Void> refuse(int nodeId, boolean isRefused) {
        if (isRefused) {
            refusing.add(nodeId);
            return commands.begin(nodeId, REFUSAL, new RefuseConnections(true));
        }
        refusing.remove(nodeId);
        return commands.end(nodeId, List.of(REFUSAL), new RefuseConnections(false));
    }

    /** Sets the ports on which a node must not listen. The result completes when this is in effect. */
    public CompletableFuture<Void> yieldPorts(int nodeId, Set<Integer> ports) {
        return ports.isEmpty()
                ? commands.end(nodeId, List.of(YIELD), new YieldPorts(ports))
                : commands.begin(nodeId, YIELD, new YieldPorts(ports));
    }

    /** Returns the ids of the nodes that refuse connections. */
    public Set<Integer> refusing() {
        return Set.copyOf(refusing);
    }

    /**
     * Creates a rule that matches all requests of clients.
     *
     * @param nodeCheck throws an exception if no node has the given id
     * @param faultListener is notified when faults are declared, triggered or healed
     * @param reporters is asked when a listener or a condition is given, for what gets its exceptions
     * @param seed the seed for random choices
     */
    public RequestRule newRule(
            IntConsumer nodeCheck, FaultListener faultListener, Supplier<Consumer<Mistake>> reporters, long seed) {
        return new RequestRule(this, nodeCheck, faultListener, reporters, seed);
    }
}
