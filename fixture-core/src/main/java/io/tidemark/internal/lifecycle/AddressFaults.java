package io.tidemark.internal.lifecycle;

import io.tidemark.backend.Capability;
import io.tidemark.broker.types.HostPort;
import io.tidemark.errors.ClusterException;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.internal.content.layout.ListenerNames;
import io.tidemark.internal.nodes.control.ClusterControl;
import io.tidemark.internal.nodes.faults.FaultSentences;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.Failover;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.internal.nodes.ports.SilentPort;
import io.tidemark.internal.observe.timeline.FaultLog;
import io.tidemark.internal.support.failures.Closing;
import io.tidemark.internal.support.waiting.Uninterrupted;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.state.NodeState;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The faults of the addresses at which clients reach brokers. Each method passes its fault to a listener as soon as it needs a
 * heal, which may be before the method fails. Thread-safe.
 */
public final class AddressFaults implements AutoCloseable {
    private static final String SUBJECT = "addresses";

    private final ClusterNodes nodes;
    private final ClusterLayout layout;
    private final ClusterControl control;
    private final NodeRestarts restarts;
    private final FaultLog faultLog;
    private final BrokerMoves moves;
    private final Supplier<Failover> failover;
    private final List<AddressFault> inForce = new CopyOnWriteArrayList<>();
    private final List<SilentPort> silent = new CopyOnWriteArrayList<>();
    private @Nullable BootstrapAddress bootstrap;

    /** A fault of an address. Thread-safe. */
    public final class AddressFault {
        private final String name;
        private final String effect;
        private final Runnable end;
        private volatile LongSupplier triggerCount;

        private AddressFault(String name, String effect, LongSupplier triggerCount, Runnable end) {
            this.name = name;
            this.effect = effect;
            this.triggerCount = triggerCount;
            this.end = end;
        }

        public long triggerCount() {
            return triggerCount.getAsLong();
        }

        /** Returns false if the fault had ended before. A moved broker returns with the next recovery of the cluster. */
        public synchronized boolean heal() {
            if (!inForce.remove(this)) {
                return false;
            }
            end.run();
            long last = triggerCount();
            triggerCount = () -> last;
            faultLog.add(
                    SUBJECT,
                    "healed " + name + ", triggered " + last + (last == 1 ? " time" : " times"),
                    FaultSentences.end(effect, last));
            return true;
        }

        @Override
        public String toString() {
            return name;
        }
    }

    AddressFaults(RunningCluster cluster, ClusterLayout layout, NodeRestarts restarts) {
        this.nodes = cluster.nodes();
        this.layout = layout;
        this.control = cluster.control();
        this.restarts = restarts;
        this.faultLog = cluster.faultLog();
        this.failover = cluster::failover;
        this.moves = new BrokerMoves(nodes, layout, control.obstacles(), failover, this::isSilent);
    }

    private AddressFault begin(String name, String effect, LongSupplier triggerCount, Runnable end) {
        AddressFault fault = new AddressFault(name, effect, triggerCount, end);
        inForce.add(fault);
        faultLog.add(SUBJECT, name, FaultSentences.beginning(effect));
        return fault;
    }

    /** Lets the connects to a broker's listeners for clients go unanswered. Each one that is seen waiting is a trigger. */
    public synchronized void dropConnects(int brokerId, Consumer<AddressFault> listener) {
        control.require(Capability.ADDRESS_FAULTS);
        control.require(Capability.REQUEST_FAULTS);
        Node broker = nodes.broker(brokerId);
        List<SilentPort> opened = silenceClientPorts(broker);
        listener.accept(begin(
                "dropConnects(" + brokerId + ")",
                "leaves the attempts of clients to connect to broker " + brokerId + " unanswered",
                () -> attemptsAt(opened),
                () -> giveBack(broker, opened)));
    }

    /** Kills a broker, and lets its open connections and new connects go unanswered. Each of these is a trigger. */
    public void vanish(int brokerId, Consumer<AddressFault> listener) {
        control.require(Capability.ADDRESS_FAULTS);
        control.require(Capability.REQUEST_FAULTS);
        Node broker = nodes.broker(brokerId);
        broker.requireCanVanish();
        List<SilentPort> opened = silenceClientPorts(broker);
        long connections = control.journal().connectionBook().openAt(brokerId);
        AddressFault fault = begin(
                "vanish(" + brokerId + ")",
                "keeps the address of broker " + brokerId + " silent",
                () -> connections + attemptsAt(opened),
                () -> Uninterrupted.run(() -> {
                    broker.endVanishedRun();
                    giveBack(broker, opened);
                }));
        listener.accept(fault);
        Uninterrupted.run(() -> broker.vanish(fault::heal));
        failover.get().afterCrash(broker);
    }

    private static long attemptsAt(List<SilentPort> ports) {
        return ports.stream().mapToLong(SilentPort::attempts).sum();
    }

    private boolean isSilent(int port) {
        return silent.stream().anyMatch(dropping -> dropping.port() == port);
    }

    private synchronized List<SilentPort> silenceClientPorts(Node broker) {
        Set<Integer> ports = broker.listeners().bound().entrySet().stream()
                .filter(bound -> !bound.getKey().equals(ListenerNames.REPLICATION))
                .map(bound -> HostPort.portOf(bound.getValue()))
                .collect(Collectors.toSet());
        if (ports.stream().anyMatch(this::isSilent)) {
            throw new IllegalStateException(
                    "The connects to " + broker + " are dropped already; heal that fault first");
        }
        return Uninterrupted.get(() -> silence(broker, ports));
    }

    private List<SilentPort> silence(Node broker, Set<Integer> ports) {
        List<SilentPort> opened = new ArrayList<>();
        try {
            SilentPort.requireSupport();
            broker.yieldPorts(ports);
            for (int port : ports) {
                opened.add(SilentPort.open(port));
            }
            silent.addAll(opened);
            return opened;
        } catch (IOException | RuntimeException e) {
            opened.forEach(SilentPort::close);
            broker.takePortsBack(ports);
            String failure = "Cannot drop the connects to " + broker + ": " + e.getMessage();
            if (e instanceof UnsupportedOperationException) {
                UnsupportedByBackendException unsupported =
                        new UnsupportedByBackendException(UnsupportedByBackendException.ANY, failure);
                unsupported.initCause(e);
                throw unsupported;
            }
            throw e instanceof RuntimeException refused ? refused : new ClusterException(failure, e);
        }
    }

    private synchronized void giveBack(Node broker, List<SilentPort> opened) {
        opened.forEach(SilentPort::close);
        silent.removeAll(opened);
        broker.takePortsBack(opened.stream().map(SilentPort::port).collect(Collectors.toSet()));
    }

    /** Restarts brokers at new addresses. All are down before the first one starts. */
    public void move(List<Integer> brokerIds, Consumer<AddressFault> listener) {
        moves.move(beginMove(brokerIds, "", listener));
    }

    /** Restarts two brokers, each at the address of the other. */
    public void swap(int brokerId, int otherId, Consumer<AddressFault> listener) {
        if (brokerId == otherId) {
            throw new IllegalArgumentException(
                    "Broker [" + brokerId + "] cannot swap addresses with itself; name two brokers");
        }
        Node one = nodes.broker(brokerId);
        Node other = nodes.broker(otherId);
        moves.checkSwap(one, other);
        beginMove(List.of(brokerId, otherId), " to each other's addresses", listener);
        moves.swap(one, other);
    }

    /** Restarts brokers at new addresses, each a pause after the cluster has recovered from the one before. */
    public void moveInTurn(List<Integer> brokerIds, Duration pause, Consumer<AddressFault> listener) {
        if (pause.isNegative()) {
            throw new IllegalArgumentException("The pause between two moves is [" + pause + "]; expected zero or more");
        }
        for (Node node : nodes.all()) {
            if (node.state() != NodeState.RUNNING) {
                throw new IllegalStateException("Cannot move the brokers in turn: " + node + " is [" + node.state()
                        + "]; heal the cluster first");
            }
        }
        restarts.awaitWhole("The brokers cannot move in turn: the cluster is not in sync");
        List<Node> brokers = beginMove(brokerIds, " in turn", listener);
        for (Node broker : brokers) {
            if (!broker.equals(brokers.getFirst())) {
                Wait.upTo(pause, "the end of the pause before " + broker)
                        .every(Duration.ofMillis(50))
                        .failingOn(nodes::viewOfMetadata)
                        .until(() -> false);
            }
            moves.move(List.of(broker));
            restarts.awaitWhole("The moves end with " + broker + ": the cluster is not in sync again");
        }
    }

    private List<Node> beginMove(List<Integer> brokerIds, String how, Consumer<AddressFault> listener) {
        control.require(Capability.ADDRESS_FAULTS);
        List<Node> brokers = brokerIds.stream().map(nodes::broker).toList();
        brokers.forEach(moves::check);
        listener.accept(begin(
                "move of brokers " + brokerIds + how,
                "moves " + FaultSentences.numbered("broker", brokerIds) + (how.isEmpty() ? " to another address" : how),
                this::clientCount,
                () -> moves.heal(brokers)));
        return brokers;
    }

    /** Each client that has connected is a trigger of a move. A backend that does not see clients cannot rule them out. */
    private long clientCount() {
        return control.capabilities().contains(Capability.REQUEST_FAULTS)
                ? control.journal().clients().size()
                : 1;
    }

    /** Returns the one address that leads to the running brokers. Each connection to it is a trigger. */
    public String bootstrapAddress(Consumer<AddressFault> listener) {
        BootstrapAddress address = bootstrap();
        listener.accept(begin(
                "bootstrap address " + address,
                "routes clients through the bootstrap address " + address,
                address.connectionsFromNow(),
                () -> {}));
        return address.toString();
    }

    /** Returns the bootstrap address without declaring a fault, for an application that starts before its tests. */
    public String bootstrapAddress() {
        return bootstrap().toString();
    }

    /** Lets the bootstrap address lead only to one broker, and returns it. Each connection to it is a trigger. */
    public String pinBootstrapAddress(int brokerId, Consumer<AddressFault> listener) {
        Node broker = nodes.broker(brokerId);
        BootstrapAddress address = bootstrap();
        address.pin(broker);
        listener.accept(begin(
                "bootstrap address " + address + " pinned to " + broker,
                "pins the bootstrap address " + address + " to " + broker,
                address.connectionsFromNow(),
                () -> address.unpin(broker)));
        return address.toString();
    }

    public synchronized boolean isBootstrapPort(int port) {
        return bootstrap != null && bootstrap.port() == port;
    }

    private synchronized BootstrapAddress bootstrap() {
        if (bootstrap == null) {
            bootstrap = new BootstrapAddress(layout.reservePort(), nodes, this::acceptsConnections);
        }
        faultLog.onAddressTaken();
        return bootstrap;
    }

    private boolean acceptsConnections(Node broker) {
        int port = HostPort.portOf(broker.boundAddress(broker.listeners().main()));
        return broker.state() == NodeState.RUNNING
                && !control.obstacles().refusesConnections(broker.id())
                && !isSilent(port);
    }

    void healAll() {
        inForce.forEach(AddressFault::heal);
    }

    /** See {@link BrokerMoves#returnHealed}. */
    void returnHealedBrokers(Runnable recovery) {
        moves.returnHealed(recovery);
    }

    @Override
    public synchronized void close() {
        Closing closing = new Closing();
        silent.forEach(closing::run);
        if (bootstrap != null) {
            closing.run(bootstrap);
        }
        closing.rethrow("close the ports of faults");
    }
}
