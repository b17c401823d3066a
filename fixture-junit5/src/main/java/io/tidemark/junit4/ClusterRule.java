package io.tidemark.junit4;

import io.tidemark.Cluster;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.junit5.internal.runners.UnreplayedAnnotation;
import io.tidemark.settings.BackendType;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.AssumptionViolatedException;
import org.junit.rules.TestRule;
import org.junit.runner.Description;
import org.junit.runners.model.Statement;

/**
 * Starts a Kafka cluster for tests of JUnit 4.
 *
 * <pre>{@code
 * @Rule
 * public final ClusterRule kafka = ClusterRule.of(cluster -> cluster.brokers(3).topic("orders"));
 *
 * @Test
 * public void ordersAreKept() {
 *     kafka.get(Chaos.class).kill(kafka.cluster().partition("orders", 0).leader());
 * }
 * }</pre>
 *
 * <p>With {@code @Rule}, each test has its own cluster. With {@code @ClassRule} on a static field, the tests of the class or
 * suite have the same one. Put both annotations on that field: JUnit tells only a {@code @Rule} of each test, so only then
 * does a failed test leave evidence, and do its faults end with it. Classes that use one rule at the same time share its cluster.
 */
@ApiStatus.Stable
public final class ClusterRule implements TestRule {
    private final Consumer<Cluster.Builder> settings;
    private final String systemProperty;
    private final Deque<RuleScope> open = new ArrayDeque<>();

    /** Inherited, because JUnit runs a test with a timeout in a new thread. Not static: a test may have several rules. */
    @SuppressWarnings("ThreadLocalUsage")
    private final InheritableThreadLocal<@Nullable RuleScope> ofThread = new InheritableThreadLocal<>();

    private @Nullable String propertyBefore;

    private ClusterRule(Consumer<Cluster.Builder> settings, String systemProperty) {
        this.settings = settings;
        this.systemProperty = systemProperty;
    }

    /**
     * Returns a rule for a cluster with one broker, unless the settings say otherwise.
     *
     * @param settings configures the cluster; called each time that a cluster is started
     */
    public static ClusterRule of(Consumer<Cluster.Builder> settings) {
        return new ClusterRule(settings, "");
    }

    /** Returns a copy that has the address of its cluster in a system property while the cluster runs. */
    public ClusterRule systemProperty(String property) {
        return new ClusterRule(settings, property);
    }

    /**
     * Returns the running cluster. It closes the clients from {@link Cluster#clients()} at its end.
     *
     * @throws IllegalStateException if JUnit is not running this rule
     */
    public Cluster cluster() {
        return current().cluster();
    }

    /** Returns the bootstrap servers of the running cluster, separated by commas. */
    public String bootstrapServers() {
        return cluster().bootstrapServers();
    }

    /**
     * Returns what a test of JUnit 5 gets as a parameter of this type, such as {@code Chaos} or {@code Admin}. It belongs to the
     * running test, or else to the class, and is closed at its end. A fault that was never triggered then fails the test.
     *
     * @throws IllegalArgumentException if no module provides the type
     */
    public <T> T get(Class<T> type) {
        return current().valueOf(type);
    }

    @Override
    public Statement apply(Statement base, Description description) {
        return new Statement() {
            @Override
            public void evaluate() throws Throwable {
                try {
                    run(base, description);
                } catch (Throwable failure) {
                    throw isUnsupported(failure)
                            ? new AssumptionViolatedException(String.valueOf(failure.getMessage()), failure)
                            : failure;
                }
            }
        };
    }

    /** Returns true if the backend that was chosen for the whole run cannot do what the test needs. */
    static boolean isUnsupported(Throwable failure) {
        return failure instanceof UnsupportedByBackendException refusal
                && refusal.appliesTo(BackendType.DEFAULT.resolved().toString());
    }

    private void run(Statement base, Description description) throws Throwable {
        UnreplayedAnnotation.refuse(description.getTestClass(), description.getAnnotations());
        description.getChildren().forEach(test -> UnreplayedAnnotation.refuse(null, test.getAnnotations()));
        RuleScope around = ofThread.get();
        RuleScope scope = begin(description);
        ofThread.set(scope);
        try {
            scope.run(base, () -> end(scope));
        } finally {
            if (around == null) {
                ofThread.remove();
            } else {
                ofThread.set(around);
            }
        }
    }

    private synchronized RuleScope begin(Description description) {
        RuleScope scope =
                new RuleScope(open.isEmpty() ? start() : open.getLast().cluster(), description);
        open.addLast(scope);
        return scope;
    }

    private Cluster start() {
        Cluster.Builder builder = Cluster.builder();
        settings.accept(builder);
        Cluster cluster = builder.start();
        if (!systemProperty.isEmpty()) {
            propertyBefore = System.setProperty(systemProperty, cluster.bootstrapServers());
        }
        return cluster;
    }

    /** Closes the cluster with its last scope. */
    private synchronized void end(RuleScope scope) {
        open.remove(scope);
        if (!open.isEmpty()) {
            return;
        }
        if (propertyBefore != null) {
            System.setProperty(systemProperty, propertyBefore);
        } else if (!systemProperty.isEmpty()) {
            System.clearProperty(systemProperty);
        }
        scope.cluster().close();
    }

    private synchronized RuleScope current() {
        if (open.isEmpty()) {
            throw new IllegalStateException(
                    "The ClusterRule has no running cluster. Put it in a public field with @Rule,"
                            + " or in a public static field with @ClassRule if constructors or @BeforeClass methods need it");
        }
        RuleScope own = ofThread.get();
        return own != null && open.contains(own) ? own : open.getLast();
    }
}
