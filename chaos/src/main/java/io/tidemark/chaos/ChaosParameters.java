package io.tidemark.chaos;

import io.tidemark.Cluster;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.spi.InjectionPoint;
import io.tidemark.spi.InjectionScope;
import io.tidemark.spi.ParameterProvider;

/**
 * Provides {@link Chaos} as a parameter or field of a test. A test has one instance, which is closed after the test.
 *
 * <pre>{@code
 * @Test
 * void survives(Chaos chaos, Cluster cluster) {
 *     chaos.kill(cluster.partition("orders", 0).leader());
 * }
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class ChaosParameters implements ParameterProvider {
    @Override
    public boolean supports(InjectionPoint point) {
        return point.rawType() == Chaos.class;
    }

    @Override
    public Object provide(InjectionPoint point, InjectionScope scope) {
        Cluster cluster = scope.cluster();
        Chaos chaos = scope.shared(Chaos.class, () -> Chaos.on(cluster));
        chaos.lifetime().injectedIn(scope);
        scope.keepEvidenceIf(() -> chaos.declared().stream().anyMatch(DeclaredFault::cannotComplete));
        return chaos;
    }
}
