package io.tidemark.internal.explain.livepage;

import io.tidemark.Cluster;
import io.tidemark.ClusterNode;
import io.tidemark.LinkFault;
import io.tidemark.OpenTransaction;
import io.tidemark.PartitionHandle;
import io.tidemark.backend.Capability;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.internal.explain.livepage.story.LeaderWrite;
import io.tidemark.internal.support.html.Html;
import io.tidemark.state.NodeState;
import io.tidemark.state.PartitionState;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The buttons that act on one cluster, and the faults and the transaction that they have begun. Thread-safe. */
final class Controls {
    private static final String TRANSACTIONAL_ID = "live-page";
    private static final Duration TRANSACTION_TIMEOUT = Duration.ofMinutes(15);
    private static final Duration HEAL_TIMEOUT = Duration.ofSeconds(30);

    private final Cluster cluster;
    private final Map<String, LinkFault> linkFaults = new ConcurrentHashMap<>();
    private final AtomicInteger recordCount = new AtomicInteger();
    private volatile @Nullable OpenTransaction transaction;

    /** Buttons below a heading. */
    record Group(String headingHtml, List<Button> buttons) {}

    Controls(Cluster cluster) {
        this.cluster = cluster;
    }

    Cluster cluster() {
        return cluster;
    }

    /** Returns the buttons as they are now, for the selected partition, if there is one. */
    List<Group> groups(@Nullable PartitionState selected) {
        List<Group> groups = new ArrayList<>();
        cluster.nodes().forEach(node -> groups.add(ofNode(node)));
        groups.add(new Group(
                "All nodes", List.of(new Button("Heal nodes and links", "", can(Capability.RESTART), this::heal))));
        groups.add(new Group(
                "Clock "
                        + Html.element(
                                "span",
                                "note",
                                cluster.clock()
                                        .now()
                                        .truncatedTo(ChronoUnit.SECONDS)
                                        .toString()),
                List.of(
                        advance("+1 minute", Duration.ofMinutes(1)),
                        advance("+1 hour", Duration.ofHours(1)),
                        advance("+1 day", Duration.ofDays(1)))));
        groups.add(
                selected == null
                        ? new Group(
                                "Topics",
                                List.of(new Button(
                                        "Create a topic",
                                        "",
                                        true,
                                        () -> cluster.createTopic("demo", topic -> topic.partitions(3)))))
                        : ofPartition(cluster.partition(selected.topic(), selected.partition())));
        return groups;
    }

    private Group ofNode(ClusterNode node) {
        String name = (node.isBroker() ? "broker " : "controller ") + node.id();
        NodeState state = node.state();
        List<Button> buttons = new ArrayList<>();
        buttons.add(
                state.isUp()
                        ? new Button("Kill", name, can(Capability.KILL), node::kill)
                        : new Button(
                                "Start", name, state != NodeState.STARTING && can(Capability.RESTART), node::restart));
        buttons.add(
                state == NodeState.PAUSED
                        ? new Button("Resume", name, true, node::resume)
                        : new Button("Pause", name, state.isUp() && can(Capability.PAUSE), node::pause));
        buttons.add(linkFault("Cut", "End cut", name, () -> cluster.links().isolate(node.id())));
        if (node.isBroker()) {
            buttons.add(linkFault("Stall", "End stall", name, () -> cluster.links()
                    .stallReplication(node.id())
                    .maybe()));
        }
        return new Group(
                (node.isBroker() ? Html.broker(node.id()) : name) + " "
                        + Html.element("span", state == NodeState.RUNNING ? "note" : "fault", state.toString()),
                buttons);
    }

    private Button linkFault(String beginLabel, String endLabel, String node, Supplier<LinkFault> begin) {
        LinkFault fault = linkFaults.get(beginLabel + node);
        return fault == null || fault.isHealed()
                ? new Button(
                        beginLabel,
                        node,
                        can(Capability.CUT_LINKS),
                        () -> linkFaults.put(beginLabel + node, begin.get()))
                : new Button(endLabel, node, true, fault::heal);
    }

    private Button advance(String label, Duration by) {
        return new Button(label, "clock", can(Capability.ADVANCE_CLOCK), () -> cluster.clock()
                .advance(by));
    }

    /** Unlike {@link Cluster#heal()}, this does not set the clock back, which would mix up the chart. */
    private void heal() {
        if (can(Capability.CUT_LINKS)) {
            cluster.links().heal();
        }
        cluster.recover(
                cluster.nodes().stream().map(ClusterNode::id).collect(Collectors.toSet()), HEAL_TIMEOUT, node -> {});
    }

    private Group ofPartition(PartitionHandle partition) {
        OpenTransaction open = transaction;
        boolean isOpen = open != null;
        return new Group(
                Html.escaped("Partition " + partition),
                List.of(
                        new Button(
                                "Write a record",
                                "",
                                true,
                                () -> LeaderWrite.send(partition, "live-page", nextValue())),
                        new Button("Open a transaction", "", !isOpen, () -> open(partition)),
                        new Button("Commit", "", isOpen, () -> end(Objects.requireNonNull(open)::commit)),
                        new Button("Abort", "", isOpen, () -> end(Objects.requireNonNull(open)::abort))));
    }

    private void open(PartitionHandle partition) {
        transaction =
                cluster.transactions().open(TRANSACTIONAL_ID, partition, TRANSACTION_TIMEOUT, List.of(nextValue()));
    }

    /** Forgets the transaction even if it cannot be ended, as after its timeout. The next one aborts what is left. */
    private void end(Runnable ending) {
        transaction = null;
        ending.run();
    }

    private String nextValue() {
        return "record " + recordCount.incrementAndGet();
    }

    private boolean can(Capability capability) {
        try {
            cluster.require(capability);
            return true;
        } catch (UnsupportedByBackendException e) {
            return false;
        }
    }
}
