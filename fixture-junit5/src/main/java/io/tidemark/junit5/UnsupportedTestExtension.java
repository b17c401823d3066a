package io.tidemark.junit5;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.junit5.internal.extension.KafkaClusterExtension;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/**
 * Reports a test as aborted if the backend of the whole run cannot do what the test needs. {@link KafkaCluster} and
 * {@link ClusterExtension} include this. Tests that only start clusters in code need it with {@link ExtendWith}, or the
 * configuration parameter {@code junit.jupiter.extensions.autodetection.enabled=true} for all tests.
 *
 * <pre>{@code
 * @ExtendWith(UnsupportedTestExtension.class)
 * class ClockTest {
 *     @Test
 *     void passes() {
 *         try (Cluster cluster = Cluster.builder().start()) {
 *             cluster.clock().advance(Duration.ofDays(1)); // aborted with -Dtidemark.backend=apache-kafka
 *         }
 *     }
 * }
 * }</pre>
 *
 * @see UnsupportedByBackendException
 */
@ApiStatus.Stable
public sealed class UnsupportedTestExtension
        implements TestExecutionExceptionHandler, LifecycleMethodExecutionExceptionHandler permits ClusterExtension {

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw KafkaClusterExtension.abortedIfUnsupported(context, failure);
    }

    @Override
    public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw KafkaClusterExtension.abortedIfUnsupported(context, failure);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw KafkaClusterExtension.reported(context, failure);
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw KafkaClusterExtension.reported(context, failure);
    }

    @Override
    public void handleAfterAllMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw KafkaClusterExtension.reported(context, failure);
    }
}
