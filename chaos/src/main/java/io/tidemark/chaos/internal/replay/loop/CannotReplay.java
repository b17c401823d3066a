package io.tidemark.chaos.internal.replay.loop;

/** Says why a test cannot be replayed, or no further. This is never blamed on the application. */
public final class CannotReplay extends RuntimeException {
    private static final long serialVersionUID = 1;

    public CannotReplay(String reason) {
        super(reason);
    }
}
