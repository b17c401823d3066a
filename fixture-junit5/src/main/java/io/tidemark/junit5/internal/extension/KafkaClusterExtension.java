package io.tidemark.junit5.internal.extension;

import io.tidemark.Cluster;
import io.tidemark.internal.support.names.RunProperties;
import io.tidemark.junit5.ClusterExtension;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.KillEverywhere;
import io.tidemark.junit5.internal.evidence.JupiterEvidence;
import io.tidemark.junit5.internal.frameworks.SpringContexts;
import io.tidemark.junit5.internal.runners.ExportedParameters;
import io.tidemark.settings.BackendType;
import io.tidemark.spi.InjectionPoint;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestInstancePostProcessor;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/**
 * The JUnit extension behind {@link KafkaCluster} and {@link ClusterExtension}: starts the declared clusters and
 * injects them and their clients. A test may have several instances of it. Each starts what is not started yet, and the
 * first one resolves all parameters. Stateless.
 */
public final class KafkaClusterExtension
        implements TestExecutionExceptionHandler,
                LifecycleMethodExecutionExceptionHandler,
                BeforeAllCallback,
                TestInstancePostProcessor,
                BeforeEachCallback,
                AfterTestExecutionCallback,
                AfterEachCallback,
                ParameterResolver,
                InvocationInterceptor {
    private static final Namespace NAMESPACE = Namespace.create(KafkaClusterExtension.class);
    private static final String RESOLVER = "resolver";

    /** Binds what is injected into constructors and fields to the test, so that it is closed after the test. */
    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext rootContext) {
        return ExtensionContextScope.TEST_METHOD;
    }

    /**
     * Starts the clusters of the class. If the backend cannot do that, each test is aborted instead of the class as a whole,
     * because build tools do not report an aborted class.
     */
    @Override
    public void beforeAll(ExtensionContext context) {
        try {
            startForClass(context);
        } catch (TestAbortedException e) {
            plainScopeOf(context).refuse(e);
        }
    }

    private void startForClass(ExtensionContext context) {
        isInCharge(context);
        if (injection(context).isOwned(context.getRequiredTestClass())) {
            plainScopeOf(context).startLater();
            return;
        }
        scopeOf(context);
        // JUnit 5.10 registers extensions on instance fields only after postProcessTestInstance.
        context.getTestInstance().ifPresent(instance -> postProcessTestInstance(instance, context));
    }

    /**
     * Starts the clusters and the application of a {@link ClusterOwner} only now, after {@code beforeAll} of all
     * extensions: the application may need what they start, for example a database in a container.
     */
    @Override
    public void interceptBeforeAllMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        scopeOf(context);
        invocation.proceed();
    }

    /** Aborts each test of the class, like {@link #beforeAll}, if the backend cannot do what the method needs. */
    @Override
    public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        if (!(reported(context, failure) instanceof TestAbortedException aborted)) {
            throw failure;
        }
        plainScopeOf(context).refuse(aborted);
    }

    /** Skips the method if no test was run. */
    @Override
    public void interceptAfterAllMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        if (plainScopeOf(context).isRefused()) {
            invocation.skip();
        } else {
            invocation.proceed();
        }
    }

    @Override
    public void postProcessTestInstance(Object testInstance, ExtensionContext context) {
        if (isTooEarly(context)) {
            return;
        }
        TestScope scope = scopeOf(context);
        if (scope.isFirst(testInstance)) {
            new TestFields(injection(context)).fillInstance(testInstance, scope);
            endSpringWithTest(context, scope);
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        for (Object instance : context.getRequiredTestInstances().getAllInstances()) {
            postProcessTestInstance(instance, context);
        }
        scopeOf(context);
    }

    /**
     * Returns true if JUnit (up to 5.11) passes the context of the class for an instance that belongs to one test. The
     * fields' clusters would then be closed too late, so {@link #beforeEach} fills the fields instead.
     */
    private static boolean isTooEarly(ExtensionContext context) {
        return context.getTestMethod().isEmpty()
                && context.getTestInstanceLifecycle().orElse(Lifecycle.PER_METHOD) == Lifecycle.PER_METHOD;
    }

    @Override
    public boolean supportsParameter(ParameterContext parameterContext, ExtensionContext context) {
        if (!isInCharge(context)) {
            return false;
        }
        InjectionPoint point = pointOf(parameterContext);
        if (Injection.requestingAnnotation(point) != null || isDeclaration(point)) {
            return true;
        }
        Injection injection = injection(context);
        if (Injection.belongsToOtherFramework(point)
                || Injection.fillsAllParameters(parameterContext.getDeclaringExecutable())
                || !injection.supports(point)) {
            return false;
        }
        // Another extension may inject Kafka's types, so they are supported only if there is a cluster.
        return point.rawType().getName().startsWith("io.tidemark.")
                || scopeOf(context).hasCluster();
    }

    @Override
    public Object resolveParameter(ParameterContext parameterContext, ExtensionContext context) {
        InjectionPoint point = pointOf(parameterContext);
        TestScope scope = scopeOf(context);
        try {
            Injection.requireOneAnnotation(point);
            Object value = isDeclaration(point)
                    ? scope.declare(Declarations.ofParameter(parameterContext.getParameter())
                            .getFirst())
                    : injection(context).valueOf(point, scope);
            if (parameterContext.getDeclaringExecutable() instanceof Constructor) {
                scope.constructorArguments().add(point, value);
            }
            return value;
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw new ParameterResolutionException(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public void interceptTestMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        if (isInCharge(context)) {
            Replays.beforeMethod(context, plainScopeOf(context)::allInReach);
            TestChecks.around(context, plainScopeOf(context), runOf(context), invocation);
        } else {
            invocation.proceed();
        }
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        interceptTestMethod(invocation, method, context);
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        TestChecks.afterMethod(context);
        Replays.afterMethod(context);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        TestChecks.afterTest(context);
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        Throwable reported = reported(context, failure);
        if (reported instanceof TestAbortedException) {
            plainScopeOf(context).onAbortedTest();
        }
        throw TestChecks.withFacts(context, plainScopeOf(context).withCause(reported));
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw reported(context, failure);
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw reported(context, failure);
    }

    @Override
    public void handleAfterAllMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw reported(context, failure);
    }

    /** JUnit calls no exception handler for a dynamic test. It uses the clusters of its factory. */
    @Override
    public void interceptDynamicTest(
            Invocation<@Nullable Void> invocation, DynamicTestInvocationContext test, ExtensionContext context)
            throws Throwable {
        long startNanos = System.nanoTime();
        try {
            invocation.proceed();
        } catch (Throwable failure) {
            Throwable reported = runOf(context).reported(failure);
            if (!(reported instanceof TestAbortedException) && isInCharge(context)) {
                ExtensionContext factory = context;
                while (factory.getTestMethod().isEmpty()) {
                    factory = factory.getParent().orElseThrow();
                }
                JupiterEvidence.of(context)
                        .startedAt(startNanos)
                        .keep(plainScopeOf(factory).allInReach(), failure);
            }
            throw reported;
        }
    }

    /** Returns the exception to report for a failure; see {@link TestRunState#reported}. */
    public static Throwable abortedIfUnsupported(ExtensionContext context, Throwable failure) {
        return runOf(context).reported(failure);
    }

    /** Returns the exception to report for a failure, with the evidence unless the test is aborted. */
    public static Throwable reported(ExtensionContext context, Throwable failure) {
        Throwable reported = runOf(context).reported(failure);
        if (!(reported instanceof TestAbortedException)) {
            plainScopeOf(context).keepEvidence(failure);
        }
        return reported;
    }

    private static boolean isDeclaration(InjectionPoint point) {
        return !point.annotationsOfType(KafkaCluster.class).isEmpty();
    }

    private static InjectionPoint pointOf(ParameterContext context) {
        Parameter parameter = context.getParameter();
        return new InjectionPoint(
                parameter.getParameterizedType(), parameter.getType(), parameter, Declarations.placeOf(parameter));
    }

    /** Returns true for only one of the instances around a test: JUnit allows one resolver per parameter. */
    private boolean isInCharge(ExtensionContext context) {
        return context.getStore(NAMESPACE).getOrComputeIfAbsent(RESOLVER, key -> this) == this;
    }

    /**
     * Returns the scope of this class or test, and starts its clusters if necessary. With {@code Lifecycle.PER_CLASS}
     * the clusters of a class may be needed before {@code beforeAll}, by the test instance.
     */
    private static TestScope scopeOf(ExtensionContext context) {
        TestScope scope = plainScopeOf(context);
        scope.requireSupported();
        Method method = context.getTestMethod().orElse(null);
        if (method != null) {
            context.getParent().ifPresent(KafkaClusterExtension::startOwnedClusters);
        }
        if (method != null && scope.isFirst(method)) {
            startForTest(context, method, scope);
            endSpringWithTest(context, scope);
            scope.beginTest(context.getRequiredTestClass().getSimpleName() + "." + method.getName());
        }
        if (method == null && scope.isFirst(context.getRequiredTestClass())) {
            declareForClass(context, scope);
        }
        return scope;
    }

    private static void declareForClass(ExtensionContext context, TestScope scope) {
        Class<?> testClass = context.getRequiredTestClass();
        boolean isSpringAlone = isSpringWithoutOwner(context);
        if (isSpringAlone) {
            SpringWithoutModule.beforeClustersOfClass(context, scope);
        }
        injection(context).ownedClusters(context).ifPresent(scope::takeFrom);
        Declarations.ofClass(testClass).forEach(scope::declare);
        new TestFields(injection(context)).fillStatic(testClass, scope);
        if (isSpringAlone) {
            SpringWithoutModule.afterClustersOfClass(context, scope);
        }
    }

    private static void endSpringWithTest(ExtensionContext context, TestScope scope) {
        if (context.getTestMethod().isPresent() && scope.hasSystemProperty() && isSpringWithoutOwner(context)) {
            SpringWithoutModule.afterClustersOfTest(context, scope);
        }
    }

    private static boolean isSpringWithoutOwner(ExtensionContext context) {
        Class<?> testClass = context.getRequiredTestClass();
        return SpringContexts.isSpringTest(testClass) && !injection(context).isOwned(testClass);
    }

    /**
     * Starts the owned clusters of the classes around a test, the outermost first. This is needed before each test,
     * because an application may be closed between two tests of a class, for example by Spring's
     * {@code @DirtiesContext}.
     */
    private static void startOwnedClusters(ExtensionContext context) {
        if (context.getTestClass().isEmpty()) {
            return;
        }
        context.getParent().ifPresent(KafkaClusterExtension::startOwnedClusters);
        TestScope scope = plainScopeOf(context);
        if (context.getTestMethod().isEmpty() && scope.isStartedLater()) {
            scopeOf(context);
            if (scope.hasClosedOwner()) {
                injection(context).ownedClusters(context).ifPresent(scope::takeFrom);
            }
        }
    }

    private static void startForTest(ExtensionContext context, Method method, TestScope scope) {
        Combination chosen = context.getStore(NAMESPACE).get(Combination.class, Combination.class);
        if (chosen == null) {
            chosen = MatrixInvocations.combinationOf(context.getUniqueId(), method);
        }
        if (chosen == null) {
            (AnnotationSupport.isAnnotated(method, KillEverywhere.class)
                            ? Declarations.ofRepeatedMethod(
                                    method, context.getRequiredTestClass(), KillInvocations.place(method))
                            : Declarations.ofMethod(method))
                    .forEach(scope::declare);
            return;
        }
        scope.clientSettings(chosen.clientSettings(context.getRequiredTestClass()));
        for (ClusterDeclaration declaration : chosen.applyTo(context.getRequiredTestClass())) {
            chosen.requireServed(scope.declare(declaration));
        }
    }

    /** Returns the scope like {@link #scopeOf}, but starts no clusters. */
    static TestScope plainScopeOf(ExtensionContext context) {
        @Nullable
        TestScope parent = context.getParent()
                .filter(above -> above.getTestClass().isPresent())
                .map(KafkaClusterExtension::plainScopeOf)
                .orElse(null);
        TestRunState run = runOf(context);
        // The unique id is the key, because a store also finds values of its parent stores.
        return context.getStore(NAMESPACE)
                .getOrComputeIfAbsent(
                        context.getUniqueId(),
                        id -> new TestScope(
                                parent,
                                run,
                                JupiterEvidence.of(context),
                                text -> resolved(text, context),
                                () -> injection(context).applicationSerdes(context)),
                        TestScope.class);
    }

    /** Returns the clusters in reach of a test; none if it does not use this extension. */
    static List<Cluster> clustersOf(ExtensionContext context) {
        return context.getStore(NAMESPACE).get(context.getUniqueId()) instanceof TestScope scope
                ? scope.allInReach()
                : List.of();
    }

    /** Without an owner, the context of a Spring test may start only after the clusters of its class. */
    private static String resolved(String text, ExtensionContext context) {
        Class<?> testClass = context.getRequiredTestClass();
        boolean isResolvable = text.contains("${")
                && SpringContexts.isSpringTest(testClass)
                && (context.getTestMethod().isPresent() || injection(context).isOwned(testClass));
        return isResolvable ? SpringContexts.resolve(context, text) : text;
    }

    static TestRunState runOf(ExtensionContext context) {
        context.getRoot().getStore(NAMESPACE).getOrComputeIfAbsent(ExportedParameters.class, key -> export(context));
        return context.getRoot()
                .getStore(NAMESPACE)
                .getOrComputeIfAbsent(
                        TestRunState.class, key -> new TestRunState(backendOf(context)), TestRunState.class);
    }

    /** No listener sees the parameters of a suite. Those that are left out here are read from the context. */
    private static StoredResource export(ExtensionContext context) {
        ExportedParameters exported = new ExportedParameters();
        exported.export(
                RunProperties.NAMES.stream()
                        .filter(name -> !name.matches(
                                "tidemark\\.(backend|clients|drop-in|evidence\\.(?!errors)|manners|near|replay).*"))
                        .toList(),
                context::getConfigurationParameter);
        return exported::close;
    }

    private static BackendType backendOf(ExtensionContext context) {
        return context.getConfigurationParameter(BackendType.PROPERTY)
                .filter(id -> !id.isBlank())
                .map(BackendType::of)
                .orElse(BackendType.DEFAULT);
    }

    /** Sets the combination of the matrix with which a test runs. */
    static void choose(Combination combination, ExtensionContext context) {
        context.getStore(NAMESPACE).put(Combination.class, combination);
    }

    private static Injection injection(ExtensionContext context) {
        return context.getRoot()
                .getStore(NAMESPACE)
                .getOrComputeIfAbsent(Injection.class, key -> Injection.load(), Injection.class);
    }
}
