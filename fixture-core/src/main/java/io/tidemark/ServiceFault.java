package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * A fault of a service beside a cluster, which lasts until it is healed. Thread-safe.
 *
 * <pre>{@code
 * listener.accept(ServiceFault.declared("answers 500", refused::get, () -> isRefusing = false));
 * }</pre>
 */
@ApiStatus.Stable
public final class ServiceFault {
    private final String text;
    private final LongSupplier triggerCount;
    private final Runnable heal;
    private final AtomicBoolean isHealed = new AtomicBoolean();
    private volatile boolean isMaybe;
    private volatile Runnable afterHeal = () -> {};

    private ServiceFault(String text, LongSupplier triggerCount, Runnable heal) {
        this.text = text;
        this.triggerCount = triggerCount;
        this.heal = heal;
    }

    /**
     * Returns a fault that has had its effect at once, and so counts as triggered.
     *
     * @param text follows the name of the service in messages, for example {@code is killed}
     */
    public static ServiceFault immediate(String text, Runnable heal) {
        return new ServiceFault(text, () -> 1, heal);
    }

    /**
     * Returns a fault that has an effect only when something triggers it, for example a request.
     *
     * @param text follows the name of the service in messages, for example {@code answers 500}
     */
    public static ServiceFault declared(String text, LongSupplier triggerCount, Runnable heal) {
        return new ServiceFault(text, triggerCount, heal);
    }

    /** Returns how often the fault has had an effect. */
    public long triggerCount() {
        return triggerCount.getAsLong();
    }

    /** Allows the fault to remain untriggered. Otherwise a test that uses {@code Chaos} fails then. */
    public ServiceFault maybe() {
        isMaybe = true;
        return this;
    }

    /** Returns true if the fault may remain untriggered, see {@link #maybe()}. */
    public boolean isMaybe() {
        return isMaybe;
    }

    /** Ends the fault. Calling it again has no effect. */
    public void heal() {
        if (isHealed.compareAndSet(false, true)) {
            heal.run();
            afterHeal.run();
        }
    }

    public boolean isHealed() {
        return isHealed.get();
    }

    @Override
    public String toString() {
        return text;
    }

    /** Sets what runs after the fault was healed. */
    void afterHeal(Runnable listener) {
        afterHeal = listener;
    }
}
