package io.tidemark.chaos.internal.engine.run;

/** Interrupts the thread that has created it, but not after that thread has closed it. Thread-safe. */
public final class Interruption implements Runnable, AutoCloseable {
    private final Thread thread = Thread.currentThread();
    private volatile boolean isClosed;
    private volatile boolean hasInterrupted;

    @Override
    public synchronized void run() {
        if (!isClosed) {
            hasInterrupted = true;
            thread.interrupt();
        }
    }

    public boolean isClosed() {
        return isClosed;
    }

    public boolean hasInterrupted() {
        return hasInterrupted;
    }

    /** Also clears its own interrupt. */
    @Override
    public synchronized void close() {
        isClosed = true;
        if (hasInterrupted) {
            Thread.interrupted();
        }
    }
}
