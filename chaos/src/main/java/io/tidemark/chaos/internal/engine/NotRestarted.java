package io.tidemark.chaos.internal.engine;

/** Says that an instance has failed to start after a fault. That ends one run; the next one begins with a restored state. */
public final class NotRestarted extends RuntimeException {
    private static final long serialVersionUID = 1;

    public NotRestarted(String reason, Throwable cause) {
        super(reason, cause);
    }
}
