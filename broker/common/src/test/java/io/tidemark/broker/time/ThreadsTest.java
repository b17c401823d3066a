package io.tidemark.broker.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ThreadsTest {
    @Test
    @Timeout(30)
    void anInterruptedCallerWaitsForTheThreadAndKeepsItsInterrupt() {
        Thread caller = Thread.currentThread();
        AtomicBoolean hasSeenCallerWait = new AtomicBoolean();
        Thread other = new Thread(() -> {
            while (caller.isInterrupted() || caller.getState() != Thread.State.WAITING) {
                Thread.onSpinWait();
            }
            hasSeenCallerWait.set(true);
        });
        other.setDaemon(true);
        caller.interrupt();
        other.start();

        Threads.joinUninterruptibly(other);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(hasSeenCallerWait).isTrue();
    }
}
