package io.tidemark.chaos.internal.engine.instances;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConsumerThreadsTest {
    private static final String POLL = "org.apache.kafka.clients.consumer.KafkaConsumer#poll";
    private static final String IDLE = "java.util.concurrent.ThreadPoolExecutor#getTask";

    private final CountDownLatch ended = new CountDownLatch(1);
    private final ConsumerThreads consumers = new ConsumerThreads();
    private List<String> frames = List.of(POLL);

    private final Thread thread = new Thread("listener") {
        @Override
        public void run() {
            try {
                ended.await();
            } catch (InterruptedException e) {
                interrupt();
            }
        }

        @Override
        public StackTraceElement[] getStackTrace() {
            return frames.stream()
                    .map(frame -> frame.split("#", -1))
                    .map(parts -> new StackTraceElement(parts[0], parts[1], null, 0))
                    .toArray(StackTraceElement[]::new);
        }
    };

    @BeforeEach
    void notePollingThread() {
        thread.start();
        consumers.note(List.of(thread));
    }

    @AfterEach
    void endThread() throws InterruptedException {
        ended.countDown();
        thread.join();
    }

    @Test
    void threadThatHasEndedIsGone() throws InterruptedException {
        endThread();

        assertThat(consumers.areGone()).isTrue();
    }

    @Test
    void threadThatSleepsIsNotGone() {
        frames = List.of("java.lang.Thread#sleep");

        assertThat(consumers.areGone()).isFalse();
    }

    @Test
    void taskThatHasEndedIsGoneUnlessItMayBeScheduledAgain() {
        frames = List.of(IDLE);
        assertThat(consumers.areGone()).isTrue();

        frames = List.of("java.util.concurrent.ScheduledThreadPoolExecutor$DelayedWorkQueue#take", IDLE);
        assertThat(consumers.areGone()).isFalse();
    }

    @Test
    void nothingIsKnownOfThreadsThatWereNeverSeen() {
        assertThat(new ConsumerThreads().areGone()).isFalse();
    }
}
