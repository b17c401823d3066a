package io.tidemark.chaos.internal.engine.instances;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.sockets.SocketWrites.Start;
import io.tidemark.chaos.internal.engine.sockets.SocketWrites.Writer;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class WatchedInstanceTest {
    @Test
    void httpClientOfTheTestIsNotTheInstancesAlthoughItsThreadFirstRunsLater() {
        Semaphore end = new Semaphore(0);
        Thread selector = new Thread(end::acquireUninterruptibly, "HttpClient-0-SelectorManager");
        selector.start();
        try {
            WatchedInstance instance = WatchedInstance.direct(Map.of());
            instance.start(() -> {});

            instance.onThread(new Start(
                    writerOf(selector), writerOf(Thread.currentThread()), instance.created.plusMillis(1), true));

            assertThat(instance.owns(new Writer(-2, "HttpClient-0-Worker-0"))).isFalse();
        } finally {
            end.release();
        }
    }

    private static Writer writerOf(Thread thread) {
        return new Writer(thread.threadId(), thread.getName());
    }
}
