package io.tidemark.junit5.internal.extension;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.RunningTests;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.Delivery;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.nodes.account.Write;
import io.tidemark.internal.support.names.FixtureClients;
import io.tidemark.junit5.Replay;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.InvocationInterceptor.Invocation;

/**
 * Finds input that a test has sent although its recording has none: in a {@code @BeforeEach} method, or to another cluster. Such a test
 * must not be spared by the {@link Replay} of its class. Thread-safe.
 */
final class UnrecordedInput {
    private final long startNanos = System.nanoTime();
    private final Set<Cluster> clusters = new CopyOnWriteArraySet<>();
    private volatile Optional<Long> endNanos = Optional.empty();

    /** Runs a method of the test, and notes the clusters that it closes. No extension knows those that the test starts itself. */
    void watch(Invocation<@Nullable Void> method) throws Throwable {
        Consumer<Cluster> outer = RunningTests.onCloseInThisThread(null);
        Consumer<Cluster> own = clusters::add;
        RunningTests.onCloseInThisThread(outer == null ? own : own.andThen(outer));
        try {
            method.proceed();
        } finally {
            RunningTests.onCloseInThisThread(outer);
        }
    }

    /** Notes that the test method has ended without a recorded write, and which clusters the extensions know. */
    void onEmptyRecording(List<Cluster> known) {
        clusters.addAll(known);
        endNanos = Optional.of(System.nanoTime());
    }

    /** Returns true if the recording was empty, and the test may have sent input nevertheless. */
    boolean isFound() {
        return endNanos.isPresent()
                && clusters.stream()
                        .anyMatch(cluster -> !ClusterAccount.isKept(cluster) || hasInput(ClusterAccount.of(cluster)));
    }

    private boolean hasInput(Account account) {
        List<Delivery> deliveries = account.deliveries().stream()
                .filter(delivery -> isInTest(delivery.when()) && !FixtureClients.includes(delivery.clientId()))
                .toList();
        return account.writes().stream()
                .filter(write -> isInTest(write.when()))
                .anyMatch(write -> deliveries.stream().anyMatch(delivery -> isInput(write, delivery)));
    }

    /** What an application writes at its start and reads back without a group is its state, as in the topics of Kafka Connect. */
    private static boolean isInput(Write write, Delivery delivery) {
        return delivery.partition().equals(write.partition())
                && (!delivery.groupId().isEmpty() || FixtureClients.includes(write.clientId()));
    }

    private boolean isInTest(When when) {
        return when.nanos() - startNanos >= 0 && when.nanos() - endNanos.orElseThrow() <= 0;
    }
}
