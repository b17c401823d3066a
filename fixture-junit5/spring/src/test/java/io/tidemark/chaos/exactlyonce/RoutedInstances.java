package io.tidemark.chaos.exactlyonce;

import io.tidemark.chaos.internal.engine.instances.Routes;
import java.util.Map;

/** Creates instances with the routes of a test, which only this package can do. */
public final class RoutedInstances {
    private RoutedInstances() {}

    public static Pipeline.Instance of(
            String bootstrapServers, String input, Map<String, String> login, Routes routes) {
        return new Pipeline.Instance(0, bootstrapServers, input, "", "", login, routes);
    }
}
