package io.tidemark.spring.internal;

import io.tidemark.chaos.exactlyonce.RoutedInstances;
import io.tidemark.chaos.internal.engine.instances.Routes;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

/** A context in which nothing connects. The route to a service is at its port plus one. */
final class WiredContext extends AnnotationConfigApplicationContext {
    static final String GATEWAY = "127.0.0.1:1";

    /** The name and the real port of each route. */
    final Set<String> routes = new HashSet<>();

    final Map<String, Object> file = new HashMap<>();
    final Map<String, String> fromTest = new HashMap<>();
    final Map<String, String> login = new HashMap<>();

    @Nullable
    SharedDatabases databases;

    String input = "orders";
    Routes routesOfRun = Routes.DIRECT;

    /** Returns a type by its name in Spring Boot 3 or 4. */
    static Class<?> bootType(String module, String name) {
        String old = "org.springframework.boot.autoconfigure." + module + "." + name;
        return ClassUtils.resolveClassName(
                ByName.isPresent(old) ? old : "org.springframework.boot." + module + ".autoconfigure." + name, null);
    }

    /** Adds connection details whose only value is that of one getter. */
    <T> void addDetails(Class<T> type, String getter, Object value) {
        InvocationHandler answers = (self, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                return method.invoke(type, arguments);
            }
            if (method.getName().equals(getter)) {
                return value;
            }
            return method.isDefault() ? InvocationHandler.invokeDefault(self, method, arguments) : null;
        };
        registerBean(
                "details",
                type,
                () -> type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, answers)));
    }

    <T> T add(String name, T bean) {
        registerBean(name, Object.class, () -> bean);
        return bean;
    }

    void wire() {
        getEnvironment().getPropertySources().addLast(new MapPropertySource("file", file));
        getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", Map.copyOf(fromTest)));
        ConfigurationPropertySources.attach(getEnvironment());
        Wiring.addTo(
                this,
                RoutedInstances.of(GATEWAY, input, login, routesOfRun),
                (name, host, port) -> {
                    routes.add(name + " " + port);
                    return InetSocketAddress.createUnresolved(host, port + 1);
                },
                List.of(fromTest, System.getProperties()),
                databases);
        refresh();
    }

    String property(String key) {
        return getEnvironment().getRequiredProperty(key);
    }
}
