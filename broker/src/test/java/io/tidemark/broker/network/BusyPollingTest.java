package io.tidemark.broker.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.SelectStrategy;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.journal.NodeJournal;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.time.SystemClock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class BusyPollingTest {
    private SpareCores cores = new SpareCores(2, 0);
    private long nowMicros;
    private long yieldMicros = 10;
    private BusyPolling polling = withPollMicros(500);

    private BusyPolling withPollMicros(int pollMicros) {
        return new BusyPolling(pollMicros, cores, () -> nowMicros * 1_000, () -> nowMicros += yieldMicros);
    }

    @Test
    void aLoopPollsOnlyAfterManyQuickEvents() throws Exception {
        assertThat(sleepsBetween(10, 200)).isEqualTo(10);
        assertThat(sleepsBetween(1_000, 200)).isLessThan(10);
    }

    @Test
    void aLoopNeverPollsForAnEventEachMillisecond() throws Exception {
        assertThat(microsPolledInASecond(1_000)).isZero();
    }

    @Test
    void aLoopSleepsWhenItsEventsHaveEnded() throws Exception {
        sleepsBetween(100, 200);

        assertThat(microsPolledUntil(Long.MAX_VALUE)).isEqualTo(500);
        assertThat(microsPolledUntil(Long.MAX_VALUE)).isZero();
    }

    @Test
    void pollingThatMissesEachEventCostsLittle() throws Exception {
        assertThat(microsPolledInASecond(700)).isBetween(1L, 50_000L);
    }

    @Test
    void threadsThatKeepTheCoreCostLittleAndPollingResumesAfterThem() throws Exception {
        yieldMicros = 3_000;
        sleepsBetween(5_000, 200);
        assertThat(nowMicros).as("the time for a second of events").isBetween(1_000_000L, 1_060_000L);

        yieldMicros = 10;
        assertThat(sleepsBetween(5_000, 200)).isLessThan(500);
    }

    @Test
    void aLoopDoesNotPollWithoutAFreeCore() throws Exception {
        assertThat(List.of(cores.tryAcquire(0), cores.tryAcquire(0))).containsOnly(true);

        assertThat(sleepsBetween(100, 200)).isEqualTo(100);
    }

    @Test
    void aLoopDoesNotPollOnASingleCore() throws Exception {
        cores = new SpareCores(1, 0);
        polling = withPollMicros(500);

        assertThat(sleepsBetween(100, 200)).isEqualTo(100);
    }

    @Test
    void pollingResumesSoonAfterAPauseOfTheJvm() throws Exception {
        nowMicros = 60_000_000;
        cores.onBusy(0, nowMicros * 1_000);

        assertThat(sleepsBetween(5_000, 200)).isBetween(1, 3_000);
    }

    @Test
    void zeroTurnsPollingOff() throws Exception {
        SelectStrategy off = BusyPolling.of(0);

        for (int turn = 0; turn < 100; turn++) {
            assertThat(off.calculateStrategy(() -> 0, false)).isEqualTo(SelectStrategy.SELECT);
        }
    }

    @Test
    void theSettingMakesTheLoopOfANodePoll() {
        assumeTrue(Runtime.getRuntime().availableProcessors() > 1, "A JVM with a single core does not poll");
        SocketSettings sockets =
                SocketSettings.of(BrokerConfigs.DEFINITION.parse(Map.of(BrokerConfigs.SOCKET_BUSY_POLL_US, "1000")));
        NettyHost host = new NettyHost("tidemark-polling", new SystemClock(), sockets, fault -> {}, NodeJournal.NONE);
        try {
            await("a thread dump that shows the loop polling")
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> isPollingAfterQuickTasks(host.loop()));
        } finally {
            host.halt();
        }
    }

    private static boolean isPollingAfterQuickTasks(Loop loop) {
        Thread thread = Thread.currentThread();
        for (int task = 0; task < 100; task++) {
            thread = CompletableFuture.supplyAsync(Thread::currentThread, loop::execute)
                    .join();
        }
        return Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("yield"));
    }

    @Test
    void tasksNeverWait() throws Exception {
        assertThat(polling.calculateStrategy(() -> 0, true)).isZero();
        assertThat(nowMicros).isZero();
    }

    /** Lets events arrive, each a time after the previous one was handled. Returns how many woke the loop up. */
    private int sleepsBetween(int events, long gapMicros) throws Exception {
        int sleeps = 0;
        for (int event = 0; event < events; event++) {
            long next = nowMicros + gapMicros;
            microsPolledUntil(next);
            sleeps += nowMicros < next ? 1 : 0;
            nowMicros = Math.max(nowMicros, next);
        }
        return sleeps;
    }

    private long microsPolledInASecond(long gapMicros) throws Exception {
        long polled = 0;
        while (nowMicros < 1_000_000) {
            long next = nowMicros + gapMicros;
            polled += microsPolledUntil(next);
            nowMicros = next;
        }
        return polled;
    }

    /** Asks like Netty, until the loop sleeps or finds the next event. */
    private long microsPolledUntil(long eventMicros) throws Exception {
        long start = nowMicros;
        boolean sleeps = false;
        while (!sleeps && nowMicros < eventMicros) {
            sleeps = polling.calculateStrategy(() -> nowMicros < eventMicros ? 0 : 1, false) == SelectStrategy.SELECT;
        }
        return nowMicros - start;
    }
}
