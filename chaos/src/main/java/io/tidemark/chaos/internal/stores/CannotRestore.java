package io.tidemark.chaos.internal.stores;

/** A store cannot be saved or restored. The message is for the user. It has no cause, because a driver may quote a password. */
public final class CannotRestore extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public CannotRestore(String reason) {
        super(reason);
    }
}
