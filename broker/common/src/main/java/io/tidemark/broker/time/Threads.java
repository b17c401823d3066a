package io.tidemark.broker.time;

/** Waits for threads that must not outlive their owner. For the doors and the fixture; safe from any thread. */
public final class Threads {
    private Threads() {}

    /** Waits until a thread has ended. If the caller is interrupted, it continues to wait and keeps the interrupt. */
    public static void joinUninterruptibly(Thread thread) {
        boolean wasInterrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                wasInterrupted = true;
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
