package io.tidemark.broker.faults.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.time.Loop;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterSleepTest {
    private final VirtualTime time = new VirtualTime();
    private final ClusterSleep sleep = new ClusterSleep(time, () -> this.isBusy);
    private final Loop one = new SleepingLoop(time.newLoop(), sleep);
    private final Loop other = new SleepingLoop(time.newLoop(), sleep);
    private final List<String> ran = new ArrayList<>();
    private boolean isBusy;

    @Test
    void tasksRunUntilNothingHasHappenedForTwoSeconds() {
        one.scheduleWhenAwake(1_999, () -> ran.add("early"));
        one.scheduleWhenAwake(2_000, () -> ran.add("late"));

        time.runFor(60_000);

        assertThat(ran).containsExactly("early");
    }

    @Test
    void oneNodeWakesAllUpAndListenersComeFirst() {
        time.runFor(2_000);
        one.whenAwake(() -> ran.add("one"));
        other.whenAwake(() -> ran.add("other"));
        other.onWakeUp(() -> ran.add("listener"));

        one.keepAwake();
        time.runDue();

        assertThat(ran).containsExactlyInAnyOrder("one", "other", "listener").containsSubsequence("listener", "other");
    }

    @Test
    void otherTimersRunDuringTheSleep() {
        one.scheduleWhenAwake(3_000, () -> ran.add("heartbeat"));
        one.schedule(4_000, () -> ran.add("retention"));

        time.runFor(5_000);

        assertThat(ran).containsExactly("retention");
    }

    @Test
    void aTimerCanBeCancelledWhileItsTaskIsHeldBack() {
        Loop.Timer timer = one.scheduleWhenAwake(3_000, () -> ran.add("heartbeat"));
        time.runFor(5_000);

        timer.cancel();
        sleep.keepAwake();
        time.runDue();

        assertThat(ran).isEmpty();
    }

    @Test
    void aBusyNodeKeepsTheClusterAwake() {
        isBusy = true;
        one.scheduleWhenAwake(60_000, () -> ran.add("while busy"));
        time.runFor(60_000);

        isBusy = false;
        one.scheduleWhenAwake(60_000, () -> ran.add("afterwards"));
        time.runFor(60_000);

        assertThat(ran).containsExactly("while busy");
    }
}
