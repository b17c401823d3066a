package io.tidemark.internal.explain.livepage;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.ClusterNode;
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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The buttons that act on one cluster. They follow from its state, so they also show what others have done. Thread-safe. */
final class Controls {
    private static final String WRITE = "Write a record";
    private static final Duration HEAL_TIMEOUT = Duration.ofSeconds(30);

    private final Cluster cluster;
    private final TransactionControls transaction;
    private final Presses presses;
    private final AtomicInteger recordCount = new AtomicInteger();

    /**
     * Buttons below a heading.
     *
     * @param faults a text for each fault that affects them
     */
    record Group(String headingHtml, List<Button> buttons, List<String> faults) {
        Group(String headingHtml, List<Button> buttons) {
            this(headingHtml, buttons, List.of());
        }

        String toHtml() {
            return "<div><h2>" + headingHtml + "</h2>" + Button.row(buttons) + Html.list("fault", faults) + "</div>";
        }
    }

    Controls(Cluster cluster) {
        this.cluster = cluster;
        this.transaction = new TransactionControls(cluster, this::nextValue);
        this.presses = new Presses(ClusterInternals.running(cluster));
    }

    Presses presses() {
        return presses;
    }

    Cluster cluster() {
        return cluster;
    }

    /** Returns the buttons as they are now, for the chosen partition. */
    List<Group> groups(Choice choice) {
        List<Group> groups = new ArrayList<>();
        List<StandingFault> faults = StandingFault.allOf(cluster);
        cluster.nodes().forEach(node -> groups.add(ofNode(node, faults)));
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
        boolean lacksTopic =
                choice.isKnown() ? choice.all().isEmpty() : choice.name().isEmpty();
        groups.add(lacksTopic ? ofTopics(choice) : ofPartition(choice));
        groups.add(transaction.group(choice.view(), choice.partition()));
        return groups;
    }

    private Group ofNode(ClusterNode node, List<StandingFault> faults) {
        List<StandingFault> cuts = select(faults, StandingFault.Kind.CUT, node);
        List<StandingFault> stalls = select(faults, StandingFault.Kind.STALL, node);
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
        buttons.add(
                linkFault("Cut", "End cut", name, cuts, () -> cluster.links().isolate(node.id())));
        if (node.isBroker()) {
            buttons.add(linkFault(
                    "Stall",
                    "End stall",
                    name,
                    stalls,
                    () -> cluster.links().stallReplication(node.id()).maybe()));
        }
        return new Group(
                (node.isBroker() ? Html.broker(node.id()) : name) + " "
                        + Html.element("span", state == NodeState.RUNNING ? "note" : "fault", state.toString()),
                buttons,
                Stream.concat(cuts.stream(), stalls.stream())
                        .map(StandingFault::name)
                        .toList());
    }

    private static List<StandingFault> select(List<StandingFault> faults, StandingFault.Kind kind, ClusterNode node) {
        return faults.stream()
                .filter(fault -> fault.kind() == kind && fault.nodeIds().contains(node.id()))
                .toList();
    }

    private Button linkFault(
            String beginLabel, String endLabel, String node, List<StandingFault> inForce, Runnable begin) {
        return inForce.isEmpty()
                ? new Button(beginLabel, node, can(Capability.CUT_LINKS), begin)
                : new Button(
                        endLabel,
                        node,
                        true,
                        () -> inForce.forEach(fault -> fault.heal().run()));
    }

    private Button advance(String label, Duration by) {
        return new Button(
                label,
                "clock",
                can(Capability.ADVANCE_CLOCK),
                () -> cluster.clock().advance(by));
    }

    /** Unlike {@link Cluster#heal()}, this does not set the clock back, which would mix up the chart. */
    private void heal() {
        StandingFault.allOf(cluster).stream()
                .filter(fault -> fault.kind() == StandingFault.Kind.STALL)
                .forEach(fault -> fault.heal().run());
        if (can(Capability.CUT_LINKS)) {
            cluster.links().heal();
        }
        cluster.recover(
                cluster.nodes().stream().map(ClusterNode::id).collect(Collectors.toSet()), HEAL_TIMEOUT, node -> {});
    }

    private Group ofTopics(Choice choice) {
        return new Group(
                "Topics",
                List.of(new Button(
                        "Create a topic",
                        "",
                        choice.isKnown(),
                        () -> cluster.createTopic("demo", topic -> topic.partitions(3)))));
    }

    private Group ofPartition(Choice choice) {
        PartitionState partition = choice.partition();
        String heading = Html.escaped("Partition " + choice.name());
        if (partition == null || partition.highWatermark().isEmpty()) {
            return new Group(
                    heading,
                    List.of(Button.disabled(WRITE)),
                    List.of(
                            partition == null && choice.isKnown()
                                    ? "It no longer exists. Choose another one."
                                    : "It has no leader that answers."));
        }
        PartitionHandle handle = cluster.partition(partition.topic(), partition.partition());
        return new Group(
                heading,
                List.of(new Button(WRITE, "", true, () -> LeaderWrite.send(handle, "live-page", nextValue()))));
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
