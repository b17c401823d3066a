package io.tidemark.broker.faults.time;

import io.tidemark.broker.faults.network.ForwardingHost;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.time.Stalls;
import io.tidemark.broker.transport.NodeHost;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Measures how long the event loops of a cluster's nodes were stalled, for example because the machine was busy. Each
 * loop runs a periodic task, called its pulse; the time by which a pulse is late counts as a stall. Nodes that are down
 * or that a test has paused have no pulse. Time in which the cluster sleeps counts as a stall too.
 */
public final class NodeStalls implements Stalls {
    /** Short enough for several pulses in the shortest session timeout that tests use. */
    private static final long PULSE_MS = 50;

    /** A smaller delay of a pulse is normal scheduling, not a stall. */
    private static final long TOLERATED_LATENESS_MS = 10;

    private final Map<Integer, Pulse> pulses = new ConcurrentHashMap<>();
    private final ClusterSleep sleep;

    public NodeStalls(ClusterSleep sleep) {
        this.sleep = sleep;
    }

    /** Includes the time in which the cluster slept, because a client could have woken it up at any moment. */
    @Override
    public long runningTimeMs(Clock clock, int nodeId) {
        Pulse pulse = pulses.get(nodeId);
        if (pulse == null) {
            return clock.elapsedMs();
        }
        Beat last = pulse.last();
        long nowMs = clock.elapsedMs();
        return nowMs - last.stalledMs(nowMs) + last.sleptMs(nowMs);
    }

    @Override
    public long stalledMs(int nodeId) {
        Pulse pulse = pulses.get(nodeId);
        return pulse == null ? 0 : pulse.stalledMs();
    }

    /**
     * Returns a host that has a pulse as long as it runs.
     *
     * @param onFault receives the error that ended the host
     * @param hosts creates the host, given the consumer of that error
     */
    public NodeHost pulsed(
            int nodeId, Clock clock, Consumer<Throwable> onFault, Function<Consumer<Throwable>, NodeHost> hosts) {
        Pulse pulse = new Pulse(clock);
        NodeHost host = hosts.apply(fault -> {
            pulses.remove(nodeId, pulse);
            onFault.accept(fault);
        });
        pulses.put(nodeId, pulse);
        SleepingLoop loop = new SleepingLoop(host.loop(), sleep);
        loop.execute(() -> pulse.beatOn(loop));
        return new PulsedHost(nodeId, host, loop, pulse);
    }

    /** Forwards all calls, and stops the pulse while the loop is paused on purpose or after it has ended. */
    private final class PulsedHost extends ForwardingHost {
        private final int nodeId;
        private final Loop loop;
        private final Pulse pulse;

        PulsedHost(int nodeId, NodeHost real, Loop loop, Pulse pulse) {
            super(real);
            this.nodeId = nodeId;
            this.loop = loop;
            this.pulse = pulse;
        }

        @Override
        public Loop loop() {
            return loop;
        }

        @Override
        public void pause() {
            pulse.hold();
            super.pause();
        }

        @Override
        public void resume() {
            pulse.goOn();
            super.resume();
        }

        @Override
        public void halt() {
            pulses.remove(nodeId, pulse);
            super.halt();
        }

        @Override
        public void close(Runnable whenEnded) {
            pulses.remove(nodeId, pulse);
            super.close(whenEnded);
        }
    }

    /** The pulse of one loop. It runs on the loop and is read from any thread. */
    private static final class Pulse {
        private final Clock clock;
        private final AtomicReference<Beat> last;

        Pulse(Clock clock) {
            this.clock = clock;
            this.last = new AtomicReference<>(new Beat(0, 0, machineMs(), Mode.RUNNING));
        }

        /** Returns a time that does not jump when a test advances the clock, which is not a stall. */
        private long machineMs() {
            return clock.elapsedMs();
        }

        void beatOn(SleepingLoop loop) {
            Mode mode = loop.fallsAsleep() ? Mode.ASLEEP : Mode.RUNNING;
            last.updateAndGet(beat -> beat.next(machineMs(), beat.mode() == Mode.HELD ? Mode.HELD : mode));
            if (mode == Mode.ASLEEP) {
                loop.hold(() -> beatOn(loop));
            } else {
                loop.schedule(PULSE_MS, () -> beatOn(loop));
            }
        }

        void hold() {
            last.updateAndGet(beat -> beat.next(machineMs(), Mode.HELD));
        }

        void goOn() {
            last.updateAndGet(beat -> beat.next(machineMs(), Mode.RUNNING));
        }

        long stalledMs() {
            return last().stalledMs(machineMs());
        }

        Beat last() {
            return Objects.requireNonNull(last.get());
        }
    }

    private enum Mode {
        RUNNING,
        /** Paused on purpose. */
        HELD,
        ASLEEP
    }

    /**
     * One pulse. The sums and the time are replaced together, so that no stall is counted twice.
     *
     * @param sumMs how long the loop was stalled in total until then
     * @param asleepMs the part of that sum in which the cluster slept
     * @param atMs the time of the pulse
     * @param mode what the loop has been doing since then
     */
    private record Beat(long sumMs, long asleepMs, long atMs, Mode mode) {
        Beat next(long nowMs, Mode nextMode) {
            return new Beat(stalledMs(nowMs), sleptMs(nowMs), nowMs, nextMode);
        }

        long sleptMs(long nowMs) {
            return mode == Mode.ASLEEP ? asleepMs + stalledMs(nowMs) - sumMs : asleepMs;
        }

        long stalledMs(long nowMs) {
            long lateMs = nowMs - atMs - PULSE_MS;
            return mode == Mode.HELD || lateMs <= TOLERATED_LATENESS_MS ? sumMs : sumMs + lateMs;
        }
    }
}
