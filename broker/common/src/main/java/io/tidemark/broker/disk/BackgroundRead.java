package io.tidemark.broker.disk;

import io.tidemark.broker.time.Threads;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Reads that a {@link Disk} has started on a thread of their own. Only the thread that started them may call it. */
public final class BackgroundRead {
    private final Thread thread;

    /** Written by the thread, and read after it has ended. */
    private @Nullable Throwable failure;

    /** Reads open files and changes none. What it stores is visible when {@link BackgroundRead#await} has returned. */
    @FunctionalInterface
    public interface Reads {
        void run() throws IOException;
    }

    private BackgroundRead(Reads reads) {
        thread = new Thread(() -> run(reads), Thread.currentThread().getName() + "-read");
        thread.setDaemon(true);
    }

    static BackgroundRead start(Reads reads) {
        BackgroundRead read = new BackgroundRead(reads);
        read.thread.start();
        return read;
    }

    private void run(Reads reads) {
        try {
            reads.run();
        } catch (IOException | RuntimeException | Error e) {
            failure = e;
        }
    }

    /** Waits until the reads have ended, and throws what they have thrown. */
    public void await() throws IOException {
        discard();
        if (failure instanceof IOException e) {
            throw e;
        } else if (failure instanceof RuntimeException e) {
            throw e;
        } else if (failure instanceof Error e) {
            throw e;
        }
    }

    /** Waits until the reads have ended, and ignores their failure. An interrupt is kept for the caller. */
    public void discard() {
        Threads.joinUninterruptibly(thread);
    }
}
