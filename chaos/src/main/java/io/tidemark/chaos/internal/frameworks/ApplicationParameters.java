package io.tidemark.chaos.internal.frameworks;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.TestedApplication;
import io.tidemark.spi.InjectionPoint;
import io.tidemark.spi.InjectionScope;
import io.tidemark.spi.ParameterProvider;

/**
 * Provides {@link TestedApplication} as a parameter of a test. It is closed after the test.
 *
 * <pre>{@code
 * @Test
 * void ordersAreBilled(Cluster cluster, TestedApplication application) {
 *     application.start(servers -> new Billing(servers));
 * }
 * }</pre>
 */
public final class ApplicationParameters implements ParameterProvider {
    @Override
    public boolean supports(InjectionPoint point) {
        return point.rawType() == TestedApplication.class;
    }

    @Override
    public Object provide(InjectionPoint point, InjectionScope scope) {
        Cluster cluster = scope.cluster();
        TestedApplication application = TestedApplication.on(cluster);
        scope.closeLater(application);
        return application;
    }
}
