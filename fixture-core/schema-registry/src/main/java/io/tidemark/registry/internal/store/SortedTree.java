package io.tidemark.registry.internal.store;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable sorted map. A changed copy shares all nodes with it except those on the path to the key, so a change takes
 * logarithmic time. It is a treap: each node has a random priority, and none has a higher one than its parent.
 */
final class SortedTree<K extends Comparable<K>, V> {
    private final @Nullable Node<K, V> root;

    private record Node<K, V>(
            K key,
            V value,
            int priority,
            @Nullable Node<K, V> left,
            @Nullable Node<K, V> right) {
        Map.Entry<K, V> entry() {
            return Map.entry(key, value);
        }

        Node<K, V> with(@Nullable Node<K, V> newLeft, @Nullable Node<K, V> newRight) {
            return new Node<>(key, value, priority, newLeft, newRight);
        }
    }

    SortedTree() {
        this(null);
    }

    private SortedTree(@Nullable Node<K, V> root) {
        this.root = root;
    }

    Optional<V> get(K key) {
        return ceiling(key).filter(entry -> entry.getKey().compareTo(key) == 0).map(Map.Entry::getValue);
    }

    /** Returns the first entry from a key on. */
    Optional<Map.Entry<K, V>> ceiling(K first) {
        return Optional.ofNullable(pathTo(first).peek()).map(Node::entry);
    }

    /** Returns the entries from a key on, in ascending order. It visits only those that the caller takes. */
    Stream<Map.Entry<K, V>> from(K first) {
        Deque<Node<K, V>> ahead = pathTo(first);
        return Stream.iterate(ahead.poll(), Objects::nonNull, visited -> {
                    for (Node<K, V> next = visited.right; next != null; next = next.left) {
                        ahead.push(next);
                    }
                    return ahead.poll();
                })
                .map(Node::entry);
    }

    /** Returns the nodes on the path to a key that are not below it, the smallest first. */
    private Deque<Node<K, V>> pathTo(K first) {
        Deque<Node<K, V>> ahead = new ArrayDeque<>();
        Node<K, V> node = root;
        while (node != null) {
            if (first.compareTo(node.key) <= 0) {
                ahead.push(node);
                node = node.left;
            } else {
                node = node.right;
            }
        }
        return ahead;
    }

    /** @param value null to remove the key */
    SortedTree<K, V> with(K key, @Nullable V value) {
        Node<K, V> added = value == null
                ? null
                : new Node<>(key, value, ThreadLocalRandom.current().nextInt(), null, null);
        return new SortedTree<>(join(join(below(root, key), added), above(root, key)));
    }

    private @Nullable Node<K, V> below(@Nullable Node<K, V> node, K key) {
        if (node == null) {
            return null;
        }
        return node.key.compareTo(key) < 0 ? node.with(node.left, below(node.right, key)) : below(node.left, key);
    }

    private @Nullable Node<K, V> above(@Nullable Node<K, V> node, K key) {
        if (node == null) {
            return null;
        }
        return node.key.compareTo(key) > 0 ? node.with(above(node.left, key), node.right) : above(node.right, key);
    }

    /** Joins two trees, of which the first has only smaller keys than the second. */
    private @Nullable Node<K, V> join(@Nullable Node<K, V> smaller, @Nullable Node<K, V> larger) {
        if (smaller == null || larger == null) {
            return smaller == null ? larger : smaller;
        }
        return smaller.priority > larger.priority
                ? smaller.with(smaller.left, join(smaller.right, larger))
                : larger.with(join(smaller, larger.left), larger.right);
    }
}
