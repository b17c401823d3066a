package io.tidemark.beside;

import io.tidemark.broker.time.Loop;
import java.util.concurrent.Callable;

/** An event loop for a log without a broker: it runs tasks immediately and never runs scheduled ones. */
public final class IdleLoop implements Loop {
    @Override
    public void execute(Runnable task) {
        task.run();
    }

    @Override
    public boolean inLoop() {
        return true;
    }

    @Override
    public Timer schedule(long delayMs, Runnable task) {
        return () -> {};
    }

    @Override
    public <T> void runOffLoop(String lane, Callable<T> work, Completion<T> done) {}
}
