package io.tidemark.spi;

import io.tidemark.broker.types.ApiStatus;

/**
 * Provides values for parameters and fields of tests. Implementations are registered in
 * {@code META-INF/services/io.tidemark.spi.ParameterProvider} and need a public constructor without arguments.
 *
 * <pre>{@code
 * public final class SchemaParameters implements ParameterProvider {
 *     public boolean supports(InjectionPoint point) {
 *         return point.rawType() == SchemaClient.class;
 *     }
 *
 *     public Object provide(InjectionPoint point, InjectionScope scope) {
 *         SchemaClient client = new SchemaClient(scope.cluster().bootstrapServers());
 *         scope.closeLater(client);
 *         return client;
 *     }
 * }
 * }</pre>
 */
@ApiStatus.Experimental
public interface ParameterProvider {
    /**
     * Returns true if this provider is responsible for the parameter or field. {@link #provide} then returns a value,
     * or throws an exception that says what is wrong.
     */
    boolean supports(InjectionPoint point);

    /**
     * Returns the value. Resources that must be closed are registered with the scope.
     *
     * @throws IllegalArgumentException if the parameter or field cannot be supported; the message says what is possible
     */
    Object provide(InjectionPoint point, InjectionScope scope);
}
