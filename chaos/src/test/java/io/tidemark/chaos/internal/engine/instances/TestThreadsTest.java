package io.tidemark.chaos.internal.engine.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.tidemark.chaos.internal.engine.sockets.SocketWrites.Writer;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class TestThreadsTest {
    @Test
    void threadInWhichJUnitEnforcesATimeoutRunsATest() {
        Thread timed = assertTimeoutPreemptively(Duration.ofMinutes(1), Thread::currentThread);
        TestThreads tests = new TestThreads();

        assertThat(tests.include(new Writer(timed.getId(), timed.getName()))).isTrue();
        assertThat(tests.include(new Writer(-1, "pool-1-thread-1"))).isFalse();
    }
}
