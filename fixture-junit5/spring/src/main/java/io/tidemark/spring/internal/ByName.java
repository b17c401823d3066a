package io.tidemark.spring.internal;

import io.tidemark.internal.support.names.Supertypes;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Uses types and methods by their names. The libraries of an application are optional, and Spring Boot 3 and 4 have the same
 * types in different packages, so this module cannot be compiled against them.
 */
public final class ByName {
    private ByName() {}

    public static boolean isPresent(String className) {
        return ClassUtils.isPresent(className, ByName.class.getClassLoader());
    }

    /** Returns the simple names of all interfaces of an object. */
    public static Set<String> interfacesOf(Object object) {
        return Supertypes.of(object.getClass())
                .filter(Class::isInterface)
                .map(ByName::simpleName)
                .collect(Collectors.toSet());
    }

    /** Returns the simple names of all classes and interfaces of an object. */
    static Set<String> typesOf(Object object) {
        return Supertypes.of(object.getClass()).map(ByName::simpleName).collect(Collectors.toSet());
    }

    /** Unlike {@code getSimpleName}, this loads no enclosing class, which may need a missing library. */
    private static String simpleName(Class<?> type) {
        String name = type.getName();
        return name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1);
    }

    /** Returns a new map of the beans that a context has created. It has a {@code FactoryBean} itself, and not its product. */
    public static Map<String, Object> singletonsOf(ConfigurableApplicationContext context) {
        Map<String, Object> beans = new LinkedHashMap<>();
        for (String name : context.getBeanFactory().getSingletonNames()) {
            beans.computeIfAbsent(name, context.getBeanFactory()::getSingleton);
        }
        return beans;
    }

    /** Returns the object behind Spring's proxies. */
    static Object targetOf(Object bean) {
        Object target = AopProxyUtils.getSingletonTarget(bean);
        return target == null ? bean : targetOf(target);
    }

    static void setField(Object object, String name, @Nullable Object value) {
        new DirectFieldAccessor(object).setPropertyValue(name, value);
    }

    /** Returns the result of a method; null if the object has no such method. */
    public static @Nullable Object read(Object object, String getter) {
        return method(object, getter, 0)
                .map(found -> ReflectionUtils.invokeMethod(found, object))
                .orElse(null);
    }

    /** Returns the value of a field that has no getter; null if the object has no such field. A verdict checks each {@link AssumedField}. */
    static @Nullable Object field(Object object, String name) {
        DirectFieldAccessor fields = new DirectFieldAccessor(object);
        return fields.isReadableProperty(name) ? fields.getPropertyValue(name) : null;
    }

    /** Follows a path of fields; null if one of them is missing or null. */
    static @Nullable Object fieldAt(@Nullable Object object, String... path) {
        Object found = object;
        for (String name : path) {
            found = found == null ? null : field(found, name);
        }
        return found;
    }

    public static @Nullable Object call(Object object, String name, Object... arguments) {
        Method method = method(object, name, arguments.length)
                .orElseThrow(() -> new IllegalStateException(object.getClass().getName() + " has no method " + name));
        return ReflectionUtils.invokeMethod(method, object, arguments);
    }

    private static Optional<Method> method(Object object, String name, int parameters) {
        return Stream.of(object.getClass().getMethods())
                .filter(one -> one.getName().equals(name) && one.getParameterCount() == parameters)
                .filter(Method::trySetAccessible)
                .findFirst();
    }

    /** Implements an interface whose methods return nothing. */
    static Object callback(String interfaceName, Consumer<Object[]> onCall) {
        ProxyFactory proxy = new ProxyFactory(new Object());
        proxy.addInterface(ClassUtils.resolveClassName(interfaceName, ByName.class.getClassLoader()));
        proxy.addAdvice((MethodInterceptor) call -> {
            if (call.getMethod().getDeclaringClass() == Object.class) {
                return call.proceed();
            }
            onCall.accept(call.getArguments());
            return null;
        });
        return proxy.getProxy();
    }
}
