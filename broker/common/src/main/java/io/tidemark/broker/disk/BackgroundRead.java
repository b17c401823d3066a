package io.tidemark.broker.disk;

import java.io.IOException;

/** @deprecated No disk reads in the background, so there is no instance. Read on the calling thread. */
@Deprecated
public final class BackgroundRead {
    private BackgroundRead() {}

    @FunctionalInterface
    public interface Reads {
        void run() throws IOException;
    }

    public void await() throws IOException {}

    public void discard() {}
}
