package io.tidemark.spring;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.internal.frameworks.TestApplication;
import io.tidemark.chaos.internal.frameworks.TestReplays;
import io.tidemark.junit5.internal.frameworks.SpringContexts;
import java.util.Optional;

/**
 * Gives a replay the application of a Spring test. {@code tidemark-chaos} finds this class by {@link java.util.ServiceLoader}.
 *
 * <pre>{@code
 * @Test
 * @Replay
 * void paysAnOrder() {} // replayed with instances from the configuration of this test
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class SpringReplays implements TestReplays.Framework {
    @Override
    public Optional<TestApplication> applicationOf(Object test) {
        return SpringContexts.isSpringTest(test.getClass())
                ? Optional.of(ReplayedContext.of(test.getClass()))
                : Optional.empty();
    }
}
