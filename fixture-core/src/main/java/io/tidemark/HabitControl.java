package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import java.util.function.Supplier;

/**
 * The same as {@link ClusterInternals#attached}.
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class HabitControl {
    private HabitControl() {}

    public static <T> T attached(Cluster cluster, Class<T> type, Supplier<T> first) {
        return ClusterInternals.attached(cluster, type, first);
    }
}
