package io.tidemark.spring.internal;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.mockito.AdditionalAnswers;
import org.mockito.ArgumentMatcher;
import org.mockito.ArgumentMatchers;
import org.mockito.MockingDetails;
import org.mockito.Mockito;
import org.mockito.invocation.Invocation;
import org.mockito.invocation.MatchableInvocation;
import org.mockito.stubbing.Stubbing;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ReflectionUtils;

/** Stubs the mocks and spies of each instance as the test has stubbed its own, and notes their calls. Loaded only with Mockito. */
final class MockBeans {
    private MockBeans() {}

    /** Returns the mocks and spies of a context by the names of their beans. */
    private static Map<String, Object> in(ConfigurableApplicationContext context) {
        Map<String, Object> mocks = ByName.singletonsOf(context);
        // The spy of a repository is the product of a FactoryBean. Asking for all products would create some.
        if (ByName.field(context.getBeanFactory(), "factoryBeanObjectCache") instanceof Map<?, ?> products) {
            products.forEach((name, product) -> mocks.put(name.toString(), product));
        }
        mocks.replaceAll((name, bean) -> ByName.targetOf(bean));
        mocks.values().removeIf(bean -> !Mockito.mockingDetails(bean).isMock());
        return mocks;
    }

    static void stubLike(ConfigurableApplicationContext test, ConfigurableApplicationContext instance) {
        in(test).forEach((name, original) -> {
            Object mock = instance.containsBean(name) ? ByName.targetOf(instance.getBean(name)) : original;
            if (!mock.equals(original) && Mockito.mockingDetails(mock).isMock()) {
                // What a configuration class stubs has been stubbed again, and may refer to the beans of its context.
                Set<String> repeated = Mockito.mockingDetails(mock).getStubbings().stream()
                        .map(MockBeans::placeOf)
                        .collect(Collectors.toSet());
                Mockito.mockingDetails(original).getStubbings().stream()
                        .filter(stubbing -> !repeated.contains(placeOf(stubbing)))
                        .forEach(stubbing -> copy(stubbing, mock));
            }
        });
    }

    /** Returns what a spy was made from, and any other object itself; empty for a mock. */
    static Optional<Object> originalOf(Object object) {
        MockingDetails details = Mockito.mockingDetails(object);
        return Optional.ofNullable(
                details.isMock() ? details.getMockCreationSettings().getSpiedInstance() : object);
    }

    /** Spring's spy of a proxy is a mock that delegates. */
    private static boolean isSpy(MockingDetails mock) {
        return mock.isSpy()
                || mock.getMockCreationSettings()
                        .getDefaultAnswer()
                        .getClass()
                        .isInstance(AdditionalAnswers.delegatesTo(""));
    }

    private static String placeOf(Stubbing stubbing) {
        return stubbing.getInvocation().getLocation().toString();
    }

    private static void copy(Stubbing stubbing, Object mock) {
        Method method = stubbing.getInvocation().getMethod();
        ReflectionUtils.makeAccessible(method);
        Object stubbed = Mockito.lenient().doAnswer(stubbing).when(mock);
        for (ArgumentMatcher<?> matcher : ((MatchableInvocation) stubbing).getMatchers()) {
            var _ = ArgumentMatchers.argThat(matcher);
        }
        ReflectionUtils.invokeMethod(method, stubbed, stubbing.getInvocation().getRawArguments());
    }

    /** Returns a function that names the methods of mocks that were called from now on. What a spy really does passes the proxy. */
    static Supplier<List<String>> watch(ConfigurableApplicationContext instance) {
        List<MockingDetails> mocks =
                in(instance).values().stream().map(Mockito::mockingDetails).toList();
        int before = mocks.stream()
                .flatMap(mock -> mock.getInvocations().stream())
                .mapToInt(Invocation::getSequenceNumber)
                .max()
                .orElse(-1);
        return () -> mocks.stream()
                .flatMap(mock -> mock.getInvocations().stream()
                        .filter(call -> call.getSequenceNumber() > before && (!isSpy(mock) || call.stubInfo() != null))
                        .map(call ->
                                mock.getMockCreationSettings().getTypeToMock().getSimpleName() + "."
                                        + call.getMethod().getName()))
                .distinct()
                .toList();
    }
}
