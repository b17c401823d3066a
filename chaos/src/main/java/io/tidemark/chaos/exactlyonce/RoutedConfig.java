package io.tidemark.chaos.exactlyonce;

import java.net.InetSocketAddress;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The unmodifiable client config of an instance, with its routes to other services. They are no component of
 * {@link Pipeline.Instance}, because one more would break the record patterns in users' programs.
 */
final class RoutedConfig extends AbstractMap<String, String> {
    private final Map<String, String> config;
    private final Routes routes;

    /** Decides at which address an instance reaches a service. */
    @FunctionalInterface
    interface Routes {
        /** Returns the real addresses, for a test without kills. */
        Routes DIRECT = (name, host, port) -> new InetSocketAddress(host, port);

        InetSocketAddress addressOf(String name, String host, int port);
    }

    RoutedConfig(Map<String, String> config, Routes routes) {
        this.config = Collections.unmodifiableMap(new TreeMap<>(config));
        this.routes = routes;
    }

    static Routes routesOf(Map<String, String> config) {
        return config instanceof RoutedConfig routed ? routed.routes : Routes.DIRECT;
    }

    @Override
    public Set<Entry<String, String>> entrySet() {
        return config.entrySet();
    }
}
