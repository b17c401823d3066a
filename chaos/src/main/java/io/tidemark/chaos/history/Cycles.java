package io.tidemark.chaos.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the cycles in a graph of transactions, in linear time. Each cycle lies inside one strongly connected component, so a search
 * stays there. Not thread-safe.
 */
final class Cycles<E extends Cycles.Edge> {
    /**
     * These two limit the edges that all searches follow. Beyond the limit, only a component without a cycle so far is searched. One
     * transaction that stays open beside many others can lie on as many long cycles.
     */
    private static final int MAX_STEPS_PER_EDGE = 20;

    private static final int FREE_STEPS = 1_000_000;

    interface Edge {
        long from();

        long to();
    }

    private final class Node {
        final long transaction;
        final List<Link> out = new ArrayList<>(1);
        final List<Link> in = new ArrayList<>(1);
        /** How many of its edges the search for components has followed; -1 until it comes here. */
        int followed = -1;
        /** The node that stands for its component. */
        @Nullable
        Node root;

        Node(long transaction) {
            this.transaction = transaction;
        }
    }

    private final class Link {
        final E edge;
        final Node from;
        final Node to;

        Link(E edge) {
            this.edge = edge;
            this.from = nodes.computeIfAbsent(edge.from(), Node::new);
            this.to = nodes.computeIfAbsent(edge.to(), Node::new);
        }
    }

    private final Map<Long, Node> nodes = new TreeMap<>();
    private final long maxSteps;
    private long steps;

    Cycles(List<E> edges) {
        maxSteps = FREE_STEPS + (long) MAX_STEPS_PER_EDGE * edges.size();
        for (E edge : edges) {
            Link link = new Link(edge);
            link.from.out.add(link);
            link.to.in.add(link);
        }
        findComponents();
        for (Node node : nodes.values()) {
            node.out.removeIf(link -> !Objects.equals(link.to.root, node.root));
        }
    }

    /** Kosaraju's algorithm, without recursion. */
    private void findComponents() {
        Deque<Node> finished = new ArrayDeque<>();
        Deque<Node> path = new ArrayDeque<>();
        for (Node start : nodes.values()) {
            enter(start, path);
            while (!path.isEmpty()) {
                Node node = path.getFirst();
                if (node.followed < node.out.size()) {
                    enter(node.out.get(node.followed++).to, path);
                } else {
                    finished.push(path.pop());
                }
            }
        }
        for (Node root : finished) {
            path.push(root);
            while (!path.isEmpty()) {
                Node node = path.pop();
                if (node.root == null) {
                    node.root = root;
                    node.in.forEach(link -> path.push(link.from));
                }
            }
        }
    }

    private void enter(Node node, Deque<Node> path) {
        if (node.followed < 0) {
            node.followed = 0;
            path.push(node);
        }
    }

    /**
     * Returns the shortest cycle through each transaction that is not blamed yet, in the order of their numbers.
     *
     * @param blamed gets the transactions of each cycle
     */
    List<List<E>> find(Set<Long> blamed) {
        List<List<E>> cycles = new ArrayList<>();
        Set<Node> searched = new HashSet<>();
        for (Node start : nodes.values()) {
            if (!start.out.isEmpty()
                    && !blamed.contains(start.transaction)
                    && (searched.add(Objects.requireNonNull(start.root)) || steps < maxSteps)) {
                List<E> cycle = shortestCycle(start);
                cycle.forEach(edge -> blamed.add(edge.from()));
                cycles.add(cycle);
            }
        }
        return cycles;
    }

    /** Searches breadth first, up to the first node that has an edge to the start. */
    private List<E> shortestCycle(Node start) {
        Map<Node, Link> closing = new HashMap<>();
        start.in.forEach(link -> closing.putIfAbsent(link.from, link));
        Map<Node, Link> cameBy = new HashMap<>();
        Deque<Node> next = new ArrayDeque<>(List.of(start));
        while (true) {
            for (Link link : next.removeFirst().out) {
                steps++;
                if (cameBy.putIfAbsent(link.to, link) == null) {
                    Link last = closing.get(link.to);
                    if (last != null) {
                        return cycleOf(last, cameBy);
                    }
                    next.addLast(link.to);
                }
            }
        }
    }

    private List<E> cycleOf(Link last, Map<Node, Link> cameBy) {
        Deque<E> cycle = new ArrayDeque<>();
        for (Link link = last; link != null; link = cameBy.get(link.from)) {
            cycle.addFirst(link.edge);
        }
        return List.copyOf(cycle);
    }

    /** Returns how many edges the searches for cycles have followed. */
    long steps() {
        return steps;
    }
}
