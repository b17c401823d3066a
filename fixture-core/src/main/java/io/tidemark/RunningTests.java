package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.lifecycle.TestStart;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Knows the tests that use a cluster now, and when each began. The extensions for JUnit announce them. Thread-safe.
 *
 * <pre>{@code
 * try (AutoCloseable test = RunningTests.of(cluster).begin("OrdersTest.sends")) {
 *     assertThat(cluster.topic("orders")).sinceTestBegan().hasNoRecords();
 * }
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class RunningTests {
    private static final ThreadLocal<@Nullable Consumer<Cluster>> ON_CLOSE = new ThreadLocal<>();

    private final Cluster cluster;
    private final List<Test> running = new ArrayList<>();
    private boolean hasHadTest;

    /** Inherited by the threads that a test starts, such as that of a timeout. */
    @SuppressWarnings("ThreadLocalUsage")
    private final InheritableThreadLocal<@Nullable Test> ofThread = new InheritableThreadLocal<>();

    private RunningTests(Cluster cluster) {
        this.cluster = cluster;
    }

    public static RunningTests of(Cluster cluster) {
        return (RunningTests)
                cluster.attachments.computeIfAbsent(RunningTests.class, type -> new RunningTests(cluster));
    }

    /**
     * Sets what gets each cluster that the calling thread is about to close, and returns the listener before it.
     *
     * @param listener null for none
     */
    public static @Nullable Consumer<Cluster> onCloseInThisThread(@Nullable Consumer<Cluster> listener) {
        Consumer<Cluster> before = ON_CLOSE.get();
        if (listener == null) {
            ON_CLOSE.remove();
        } else {
            ON_CLOSE.set(listener);
        }
        return before;
    }

    /** Tells the listener of this thread, unless an extension closes the cluster after the tests that it has announced. */
    static void beforeClose(Cluster cluster) {
        Consumer<Cluster> listener = ON_CLOSE.get();
        if (listener != null && !cluster.isClosed() && !of(cluster).hasOnlyEndedTests()) {
            listener.accept(cluster);
        }
    }

    private boolean hasOnlyEndedTests() {
        synchronized (running) {
            return hasHadTest && running.isEmpty();
        }
    }

    /**
     * Notes that a test begins on the calling thread. It ends when the result is closed, which throws an {@link AssertionError} if
     * the test has {@linkplain TestMistakes mistakes}.
     */
    public AutoCloseable begin(String name) {
        Test test = new Test(name, TestStart.of(cluster.running()));
        synchronized (running) {
            for (Test other : running) {
                other.hasCompany = true;
                test.hasCompany = true;
            }
            running.add(test);
            hasHadTest = true;
        }
        ofThread.set(test);
        return () -> {
            try {
                TestObservers.of(cluster).drainFor(test);
            } finally {
                synchronized (running) {
                    running.remove(test);
                    test.hasEnded = true;
                }
            }
            if (test.equals(ofThread.get())) {
                ofThread.remove();
            }
            test.start.close();
            TestMistakes.of(cluster).onEnd(test);
        };
    }

    /** Returns the test that the calling thread works for, or all running tests if that is unknown. */
    List<Test> candidates() {
        synchronized (running) {
            return find().or(() -> Optional.ofNullable(ofThread.get()).filter(running::contains))
                    .map(List::of)
                    .orElseGet(() -> List.copyOf(running));
        }
    }

    /**
     * Returns the test that has begun on the calling thread. On another thread, it returns the only running test.
     *
     * @throws IllegalStateException if there is no such test; the message says what to do
     */
    public Test current() {
        synchronized (running) {
            if (running.isEmpty()) {
                throw new IllegalStateException("Cannot use sinceTestBegan(): no running test is known for " + cluster
                        + ". Call it in a test or in a @BeforeEach or @AfterEach method, on a cluster of @KafkaCluster or"
                        + " ClusterExtension. In JUnit 4, put @Rule beside @ClassRule on the field of the ClusterRule");
            }
            return find().orElseThrow(() -> new IllegalStateException("Cannot use sinceTestBegan() on the thread ["
                    + Thread.currentThread().getName() + "]: the tests "
                    + running.stream().map(test -> test.name).toList() + " use this cluster in parallel, and"
                    + " none of them began on this thread. Call sinceTestBegan() on the thread of the test, and"
                    + " pass its result to the other thread"));
        }
    }

    /** Returns the same as {@link #current()}, or nothing. */
    Optional<Test> find() {
        synchronized (running) {
            return running.stream()
                    .filter(test -> running.size() == 1 || test.thread.equals(Thread.currentThread()))
                    .reduce((outer, inner) -> inner);
        }
    }

    /** One test that uses the cluster. */
    public static final class Test {
        private final String name;
        private final TestStart start;
        final Thread thread = Thread.currentThread();
        final long startNanos = System.nanoTime();
        private volatile boolean hasCompany;
        private volatile boolean hasEnded;

        private Test(String name, TestStart start) {
            this.name = name;
            this.start = start;
        }

        String name() {
            return name;
        }

        boolean hasEnded() {
            return hasEnded;
        }

        public TestStart start() {
            return start;
        }

        /** Returns true if another test has used the cluster at the same time. */
        public boolean hasCompany() {
            return hasCompany;
        }
    }
}
