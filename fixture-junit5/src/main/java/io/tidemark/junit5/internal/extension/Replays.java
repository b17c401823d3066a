package io.tidemark.junit5.internal.extension;

import io.tidemark.Cluster;
import io.tidemark.broker.text.BooleanSetting;
import io.tidemark.chaos.internal.frameworks.TestReplays;
import io.tidemark.chaos.internal.replay.TestRecording;
import io.tidemark.chaos.internal.replay.request.ReplayRequest;
import io.tidemark.junit5.ExtensionAccess;
import io.tidemark.junit5.KillEverywhere;
import io.tidemark.junit5.Replay;
import io.tidemark.junit5.ReplayedStore;
import io.tidemark.junit5.internal.nested.NestedInvocation;
import io.tidemark.requests.FaultKind;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Passes the tests that ask for a {@link Replay} to the {@link TestReplays} of the run. Each extension that knows the clusters of a test calls
 * it. As the extension of the annotation, it fails a test whose input nothing has recorded. Stateless.
 *
 * <pre>{@code
 * Replays.beforeMethod(context, () -> List.of(cluster));
 * invocation.proceed();
 * Replays.afterMethod(context);
 * }</pre>
 */
public final class Replays implements InvocationInterceptor, AfterTestExecutionCallback, AfterEachCallback {
    private static final String PROPERTY = "tidemark.replay";
    private static final String PATIENCE = "tidemark.replay.patience.seconds";
    private static final String RECORDING = "recording";
    private static final Namespace NAMESPACE = Namespace.create(Replays.class);

    private record OfRun(TestReplays replays) implements StoredResource {
        @Override
        public void close() {
            replays.close();
        }
    }

    /**
     * The recording of a test. The store closes one that no callback has reached.
     *
     * @param clusters returns those that the extension knows, which may be more at the end of the test
     */
    private record OfTest(Optional<TestRecording> recording, Supplier<List<Cluster>> clusters)
            implements StoredResource {
        static final OfTest NONE = new OfTest(Optional.empty(), List::of);

        @Override
        public void close() {
            recording.ifPresent(TestRecording::close);
        }
    }

    /** Begins to record a test that has the annotation, or that has a cluster in a run with the property. */
    public static void beforeMethod(ExtensionContext context, Supplier<List<Cluster>> clusters) {
        Optional<Replay> annotation = annotationOf(context);
        if ((annotation.isEmpty() && !isOn(context))
                || context.getStore(NAMESPACE).get(RECORDING) != null
                || context.getConfigurationParameter(NestedInvocation.IS_REPETITION)
                        .isPresent()) {
            return;
        }
        // The drop-in calls first, and its broker may be one that another test has left running.
        List<Cluster> declared = KafkaClusterExtension.clustersOf(context);
        List<Cluster> known = declared.isEmpty() ? clusters.get() : declared;
        if (AnnotationSupport.isAnnotated(context.getRequiredTestMethod(), KillEverywhere.class)) {
            if (annotation.isPresent()) {
                throw new ExtensionConfigurationException("@Replay cannot replay "
                        + context.getRequiredTestMethod().getName()
                        + ", because it has @KillEverywhere. Give each annotation a test of its own");
            }
            context.getStore(NAMESPACE).put(RECORDING, OfTest.NONE);
        } else if (!known.isEmpty()) {
            TestRecording recording = replaysOf(context).record(testOf(context, known, annotation));
            context.getStore(NAMESPACE).put(RECORDING, new OfTest(Optional.of(recording), clusters));
        }
    }

    /** Replays a recorded test that has passed. It is no part of the method, so that {@code @Timeout} does not count it. */
    public static void afterMethod(ExtensionContext context) {
        if (context.getStore(NAMESPACE).get(RECORDING) instanceof OfTest test) {
            context.getStore(NAMESPACE).put(RECORDING, OfTest.NONE);
            try (test) {
                if (context.getExecutionException().isEmpty()) {
                    test.recording().ifPresent(recording -> replay(recording, test.clusters(), context));
                }
            }
        }
    }

    private static void replay(TestRecording recording, Supplier<List<Cluster>> clusters, ExtensionContext context) {
        if (!recording.hasWrites()) {
            List<Cluster> known = new ArrayList<>(KafkaClusterExtension.clustersOf(context));
            known.addAll(clusters.get());
            unrecordedInputOf(context).onEmptyRecording(known);
        }
        recording.replay(
                kindsOf(context), annotationOf(context).map(Replay::strict).orElse(true));
    }

    /** The first call is the beginning of the test. */
    private static UnrecordedInput unrecordedInputOf(ExtensionContext context) {
        return context.getStore(NAMESPACE)
                .getOrComputeIfAbsent(UnrecordedInput.class, key -> new UnrecordedInput(), UnrecordedInput.class);
    }

    @Override
    public void interceptBeforeEachMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        unrecordedInputOf(context).watch(invocation);
    }

    @Override
    public void interceptTestMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        unrecordedInputOf(context).watch(invocation);
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        unrecordedInputOf(context).watch(invocation);
    }

    @Override
    public void interceptAfterEachMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        unrecordedInputOf(context).watch(invocation);
    }

    /** Keeps the annotation of a class from sparing a test that has sent input outside of its recording. */
    @Override
    public void afterEach(ExtensionContext context) {
        if (context.getExecutionException().isEmpty()
                && unrecordedInputOf(context).isFound()) {
            throw new ExtensionConfigurationException("@Replay has not recorded the input of "
                    + context.getRequiredTestMethod().getName()
                    + ", because it was sent in @BeforeEach or to a second cluster. Send it in the test method, to the"
                    + " cluster of @KafkaCluster if there is one. If this test needs no replay, move @Replay from the"
                    + " class to the other methods");
        }
    }

    /** Keeps an annotated test from passing although nothing has recorded it. */
    @Override
    public void afterTestExecution(ExtensionContext context) {
        if (context.getStore(NAMESPACE).get(RECORDING) == null
                && context.getExecutionException().isEmpty()
                && context.getConfigurationParameter(NestedInvocation.IS_REPETITION)
                        .isEmpty()) {
            throw new ExtensionConfigurationException("@Replay needs a cluster of Tidemark that runs before "
                    + context.getRequiredTestMethod().getName()
                    + " begins, and a plain or parameterized test. Add @KafkaCluster, or the drop-in");
        }
    }

    static boolean isWanted(ExtensionContext context) {
        return annotationOf(context).isPresent() || isOn(context);
    }

    private static boolean isOn(ExtensionContext context) {
        return BooleanSetting.parse(
                PROPERTY, context.getConfigurationParameter(PROPERTY).orElse("false"));
    }

    private static Optional<Replay> annotationOf(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getElement(), Replay.class)
                .or(() -> context.getParent().flatMap(Replays::annotationOf));
    }

    /** Returns the kinds of faults of the nearest annotation that chooses some, so that an allowance on a method keeps those of its class. */
    private static Set<FaultKind> kindsOf(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getElement(), Replay.class)
                .filter(replay -> replay.faults().length > 0)
                .map(replay -> Set.copyOf(List.of(replay.faults())))
                .or(() -> context.getParent().map(Replays::kindsOf))
                .orElseGet(() -> Set.of(FaultKind.values()));
    }

    private static TestReplays replaysOf(ExtensionContext context) {
        return context.getRoot()
                .getStore(NAMESPACE)
                .getOrComputeIfAbsent(OfRun.class, key -> new OfRun(new TestReplays()), OfRun.class)
                .replays();
    }

    private static ReplayRequest testOf(ExtensionContext context, List<Cluster> clusters, Optional<Replay> replay) {
        Map<String, DataSource> databases = new HashMap<>();
        List<ReplayRequest.Store> stores = new ArrayList<>();
        for (Object instance : context.getRequiredTestInstances().getAllInstances()) {
            ReflectionSupport.findFields(
                            instance.getClass(),
                            field -> field.getType() == ReplayedStore.class,
                            HierarchyTraversalMode.TOP_DOWN)
                    .forEach(field -> {
                        if (FieldAccess.read(field, instance) instanceof ReplayedStore store) {
                            ExtensionAccess.addTo(store, databases, stores);
                        }
                    });
        }
        boolean isOnMethod = AnnotationSupport.isAnnotated(context.getRequiredTestMethod(), Replay.class);
        return new ReplayRequest(
                context.getRequiredTestClass().getName().replace('$', '.') + "."
                        + context.getRequiredTestMethod().getName(),
                context.getRequiredTestInstance(),
                clusters,
                replay.map(one -> new ReplayRequest.Demands(
                        Set.copyOf(List.of(one.atLeastOnce())),
                        one.deadLetters(),
                        Set.copyOf(List.of(one.notSeen())),
                        Set.copyOf(List.of(one.ignoring())),
                        isOnMethod)),
                databases,
                stores,
                patienceOf(context));
    }

    private static Duration patienceOf(ExtensionContext context) {
        String seconds =
                context.getConfigurationParameter(PATIENCE).orElse("60").strip();
        if (!seconds.matches("[1-9]\\d{0,4}")) {
            throw new ExtensionConfigurationException(
                    PATIENCE + " is [" + seconds + "]. Set it to a number of seconds from 1 to 99999");
        }
        return Duration.ofSeconds(Long.parseLong(seconds));
    }
}
