package io.tidemark.spring.internal;

import io.tidemark.chaos.internal.frameworks.ServiceUrls;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;

/** Lists the servers that the properties of an application name, without giving them a route. */
public final class PropertyServers {
    private PropertyServers() {}

    /** Returns those of telemetry, registries and token issuers, which get no route. */
    public static Stream<InetSocketAddress> infrastructure(ConfigurableEnvironment environment) {
        return in(environment, RoutedProperties::isOfInfrastructure, ServiceUrls::serversOf);
    }

    /** Returns the databases and local services, which get a route only when the application reads their property. */
    public static Stream<InetSocketAddress> routable(ConfigurableEnvironment environment) {
        return in(environment, key -> !RoutedProperties.isOfInfrastructure(key), PropertyServers::routableIn);
    }

    private static Stream<InetSocketAddress> routableIn(String text) {
        if (!ServiceRoutes.isDatabaseUrl(text)) {
            return ServiceUrls.isService(text) ? ServiceUrls.serversOf(text) : Stream.empty();
        }
        List<InetSocketAddress> servers = new ArrayList<>();
        String _ = ServiceUrls.reroutedJdbc("", text, (host, port) -> {
            InetSocketAddress server = InetSocketAddress.createUnresolved(host, port);
            servers.add(server);
            return server;
        });
        return servers.stream();
    }

    private static Stream<InetSocketAddress> in(
            ConfigurableEnvironment environment,
            Predicate<String> isWanted,
            Function<String, Stream<InetSocketAddress>> serversOf) {
        ConfigurableEnvironment real = new AbstractEnvironment() {};
        environment.getPropertySources().stream()
                .filter(source -> !RoutedProperties.isView(source)
                        && !ConfigurationPropertySources.isAttachedConfigurationPropertySource(source))
                .forEach(real.getPropertySources()::addLast);
        ConfigurationPropertySources.attach(real);
        return real.getPropertySources().stream()
                .flatMap(source -> source instanceof EnumerablePropertySource<?> listed
                        ? Stream.of(listed.getPropertyNames())
                        : Stream.empty())
                .distinct()
                .filter(isWanted)
                .flatMap(key -> {
                    try {
                        return serversOf.apply(real.getProperty(key, "").strip());
                    } catch (RuntimeException e) {
                        // It is no text, has a placeholder without a value, or names an embedded database.
                        return Stream.empty();
                    }
                });
    }
}
