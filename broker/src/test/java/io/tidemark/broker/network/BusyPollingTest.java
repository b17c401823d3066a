package io.tidemark.broker.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.SelectStrategy;
import java.util.List;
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
        polling = withPollMicros(0);

        assertThat(sleepsBetween(100, 1)).isEqualTo(100);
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
