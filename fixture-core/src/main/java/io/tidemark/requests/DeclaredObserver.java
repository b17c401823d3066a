package io.tidemark.requests;

import io.tidemark.broker.types.ApiStatus;
import java.util.function.Consumer;

/**
 * Gives other packages what they need to check an observer at the end of its test. Thread-safe.
 *
 * <pre>{@code
 * RequestRule watched = DeclaredObserver.passEach(rule, observers::add, onEnd);
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class DeclaredObserver {
    private final RequestObserver observer;

    private DeclaredObserver(RequestObserver observer) {
        this.observer = observer;
    }

    /**
     * Returns a rule that passes each observer to a listener, also those of rules derived from it.
     *
     * @param onEnd runs when one of these rules gets a fault or an observer, or refuses a call
     */
    public static RequestRule passEach(RequestRule rule, Consumer<DeclaredObserver> listener, Runnable onEnd) {
        return rule.whenObserved(observer -> listener.accept(new DeclaredObserver(observer)), onEnd);
    }

    /** Returns the topic that it selects; empty for all. */
    public String topic() {
        return observer.spec().scope().topic();
    }

    /** Returns the partition that it selects; negative for all. */
    public int partition() {
        return observer.spec().scope().partition();
    }

    public boolean hasSeenAMessage() {
        return observer.hasSeenAMessage();
    }

    public boolean isClosed() {
        return observer.isClosed();
    }

    /** Waits until its listener has seen the messages so far. */
    public void drain() {
        observer.drain();
    }
}
