package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import java.util.Optional;

/**
 * Gives the threads of a replayed application the address of their proxy when they ask the test's cluster for its address. Thread-safe.
 *
 * <pre>{@code
 * try (DivertedAddress diverted = new DivertedAddress(cluster)) {
 *     diverted.run(instance.bootstrapServers(), application::start);
 * }
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class DivertedAddress implements AutoCloseable {
    private final Cluster cluster;

    @SuppressWarnings("ThreadLocalUsage") // a thread that outlives one replay has no address in the next
    private final ThreadLocal<String> address = new InheritableThreadLocal<>();

    public DivertedAddress(Cluster cluster) {
        this.cluster = cluster;
        cluster.attachments.put(DivertedAddress.class, this);
    }

    /** Returns the address for the current thread; empty if it uses the cluster itself. */
    public static Optional<String> of(Cluster cluster) {
        return cluster.attachments.get(DivertedAddress.class) instanceof DivertedAddress diverted
                ? Optional.ofNullable(diverted.address.get())
                : Optional.empty();
    }

    /** Runs code. The threads that it creates keep the address until this is closed. */
    public void run(String bootstrapServers, Runnable code) {
        address.set(bootstrapServers);
        try {
            code.run();
        } finally {
            address.remove();
        }
    }

    @Override
    public void close() {
        cluster.attachments.remove(DivertedAddress.class, this);
    }
}
