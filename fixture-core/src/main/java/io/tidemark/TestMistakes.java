package io.tidemark;

import io.tidemark.RunningTests.Test;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.support.failures.Mistake;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Fails a test at its end for its {@linkplain Mistake mistakes}. Thread-safe.
 *
 * <p>A mistake belongs to the test of the calling thread. If that is unknown among parallel tests, the last of them to end fails.
 * A mistake outside of any known test fails the class that gives the cluster back, or the call that closes the cluster.
 *
 * <pre>{@code
 * TestMistakes.of(cluster).suspect(() -> topic.exists() ? Optional.empty() : Optional.of(mistake));
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class TestMistakes implements Supplier<Consumer<Mistake>> {
    private final Cluster cluster;
    private final Set<Suspicion> open = new LinkedHashSet<>();

    /** Compared by identity, because one line of a test may cause several. */
    private static final class Suspicion {
        /** The tests to which it may belong. */
        final List<Test> tests;

        final Supplier<Optional<Mistake>> check;

        Suspicion(List<Test> tests, Supplier<Optional<Mistake>> check) {
            this.tests = tests;
            this.check = check;
        }
    }

    private TestMistakes(Cluster cluster) {
        this.cluster = cluster;
    }

    public static TestMistakes of(Cluster cluster) {
        return ClusterInternals.attached(cluster, TestMistakes.class, () -> new TestMistakes(cluster));
    }

    /** Notes a certain mistake. */
    public void report(Mistake mistake) {
        suspect(() -> Optional.of(mistake));
    }

    /**
     * Returns what notes the mistakes of a callback that the calling test registers, and that runs on another thread. Only the first
     * one is kept. If no test runs now, they belong to the test that runs then.
     */
    public Consumer<Mistake> reporter() {
        List<Test> registering = RunningTests.of(cluster).candidates();
        Set<Suspicion> own = new LinkedHashSet<>();
        return mistake -> {
            List<Test> tests = registering.isEmpty() ? RunningTests.of(cluster).candidates() : registering;
            synchronized (this) {
                own.retainAll(open);
                if (own.isEmpty()) {
                    own.add(add(tests, () -> Optional.of(mistake)));
                }
            }
        };
    }

    /** Returns a {@link #reporter()}. */
    @Override
    public Consumer<Mistake> get() {
        return reporter();
    }

    /**
     * Notes that a test begins to build a fault or a check, and returns what to run when the builder gets its final call or refuses a
     * call. Without that, the test fails.
     *
     * @param remedy names the final calls
     * @param builders the type of the builder, and those that it can turn into
     */
    public Runnable expectFinalCall(String remedy, Class<?>... builders) {
        return RunningTests.of(cluster)
                .find()
                .flatMap(test -> BuilderCalls.lineIn(test, List.of(builders)))
                .map(line -> new Mistake(
                        builders[0].getSimpleName() + " at " + line,
                        "has had no effect, because its final call is missing. End it with " + remedy))
                .map(mistake -> suspect(() -> Optional.of(mistake)))
                .orElse(() -> {});
    }

    /**
     * Notes a possible mistake, and returns what withdraws it.
     *
     * @param check is asked when the test ends, while the cluster is still open, and must not throw. It is also asked before a
     *     reset, and is withdrawn if it finds nothing then
     */
    public Runnable suspect(Supplier<Optional<Mistake>> check) {
        Suspicion suspicion = add(RunningTests.of(cluster).candidates(), check);
        return () -> withdraw(suspicion);
    }

    /** Throws an {@link AssertionError} for the mistakes that no running test will answer for. */
    public void requireNoneOutsideOfTests() {
        TestObservers.of(cluster).drainOutsideOfTests();
        requireNone(suspicion -> suspicion.tests.stream().allMatch(Test::hasEnded));
    }

    void onEnd(Test test) {
        requireNone(suspicion ->
                suspicion.tests.contains(test) && suspicion.tests.stream().allMatch(Test::hasEnded));
    }

    /** Drops the suspected mistakes whose check passes now, because the reset deletes the state that it reads. */
    void beforeReset() {
        all().stream().filter(suspicion -> suspicion.check.get().isEmpty()).forEach(this::withdraw);
    }

    void beforeClose() {
        requireNone(suspicion -> true);
    }

    private void requireNone(Predicate<Suspicion> isDue) {
        Map<String, Mistake> found = new LinkedHashMap<>();
        for (Suspicion suspicion : all()) {
            if (isDue.test(suspicion) && withdraw(suspicion) && !cluster.isClosed()) {
                suspicion.check.get().ifPresent(mistake -> {
                    if (found.putIfAbsent(mistake + doubtOf(suspicion), mistake) == null) {
                        cluster.warn(mistake.subject(), mistake.text());
                    }
                });
            }
        }
        if (!found.isEmpty()) {
            throw failureOf(found);
        }
    }

    private static String doubtOf(Suspicion suspicion) {
        return suspicion.tests.size() < 2
                ? ""
                : " (on a thread of one of the parallel tests "
                        + suspicion.tests.stream().map(Test::name).toList() + ")";
    }

    private static AssertionError failureOf(Map<String, Mistake> byLine) {
        List<Throwable> causes = byLine.values().stream()
                .map(Mistake::cause)
                .filter(Objects::nonNull)
                .toList();
        AssertionError failure = new AssertionError(
                byLine.keySet().stream()
                        .collect(Collectors.joining("\n  ", "The test has not shown what it claims to show:\n  ", "")),
                causes.isEmpty() ? null : causes.getFirst());
        causes.stream().skip(1).forEach(failure::addSuppressed);
        return failure;
    }

    private synchronized Suspicion add(List<Test> tests, Supplier<Optional<Mistake>> check) {
        Suspicion suspicion = new Suspicion(tests, check);
        open.add(suspicion);
        return suspicion;
    }

    private synchronized boolean withdraw(Suspicion suspicion) {
        return open.remove(suspicion);
    }

    private synchronized List<Suspicion> all() {
        return new ArrayList<>(open);
    }
}
