package io.tidemark.connect;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.spi.InjectionPoint;
import io.tidemark.spi.InjectionScope;
import io.tidemark.spi.ParameterProvider;

/**
 * Provides {@link ConnectHandle} as a parameter or field of a test, as {@link KafkaConnect} declares it. Without that
 * annotation, it provides the workers that the cluster has, or else one distributed worker.
 *
 * <pre>{@code
 * void hasNoConnectors(ConnectHandle connect) {
 *     assertThat(connect.connectors()).isEmpty();
 * }
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class ConnectParameters implements ParameterProvider {
    @Override
    public boolean supports(InjectionPoint point) {
        // By name, so that tests without workers do not load the class.
        return point.rawType().getName().equals("io.tidemark.connect.ConnectHandle");
    }

    @Override
    public Object provide(InjectionPoint point, InjectionScope scope) {
        return DeclaredWorkers.findOrStart(point, scope.cluster().services());
    }
}
