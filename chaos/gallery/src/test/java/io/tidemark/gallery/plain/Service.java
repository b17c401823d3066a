package io.tidemark.gallery.plain;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The threads of an application. A loop that fails begins again with new connections, as under a supervisor. */
public abstract class Service implements AutoCloseable {
    static final Duration POLL = Duration.ofMillis(100);
    private static final Logger LOG = LoggerFactory.getLogger(Service.class);

    final Environment environment;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final List<Thread> threads = new ArrayList<>();

    interface Loop {
        void run() throws Exception;
    }

    Service(Environment environment) {
        this.environment = environment;
    }

    final void start(Loop loop) {
        Thread thread = new Thread(() -> supervise(loop), "billing-" + environment.instance());
        threads.add(thread);
        thread.start();
    }

    private void supervise(Loop loop) {
        do {
            try {
                loop.run();
            } catch (Exception e) {
                LOG.info("A loop of {} has failed", getClass().getSimpleName(), e);
            }
        } while (isRunningAfter(POLL));
    }

    final boolean isRunning() {
        return closed.getCount() > 0;
    }

    final boolean isRunningAfter(Duration pause) {
        try {
            return !closed.await(pause.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public final void close() throws InterruptedException {
        closed.countDown();
        for (Thread thread : threads) {
            thread.join();
        }
    }
}
