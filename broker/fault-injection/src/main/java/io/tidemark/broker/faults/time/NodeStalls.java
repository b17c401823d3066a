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
 * or that a test has paused have no pulse.
 */
public final class NodeStalls implements Stalls {
    /** Short enough for several pulses in the shortest session timeout that tests use. */
    private static final long PULSE_MS = 50;

    /** A smaller delay of a pulse is normal scheduling, not a stall. */
    private static final long TOLERATED_LATENESS_MS = 10;

    private final Map<Integer, Pulse> pulses = new ConcurrentHashMap<>();

    @Override
    public long stalledMs(int nodeId) {
        Pulse pulse = pulses.get(nodeId);
        return pulse == null ? 0 : pulse.stalledMs();
    }

    /** Returns true if a node runs and is not paused, so that its pulse reads the clock. */
    public boolean hasPulse() {
        return pulses.values().stream()
                .anyMatch(pulse -> !Objects.requireNonNull(pulse.last.get()).isHeld());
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
        host.loop().execute(() -> pulse.beatOn(host.loop()));
        return new PulsedHost(nodeId, host, pulse);
    }

    /** Forwards all calls, and stops the pulse while the loop is paused on purpose or after it has ended. */
    private final class PulsedHost extends ForwardingHost {
        private final int nodeId;
        private final Pulse pulse;

        PulsedHost(int nodeId, NodeHost real, Pulse pulse) {
            super(real);
            this.nodeId = nodeId;
            this.pulse = pulse;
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
            this.last = new AtomicReference<>(new Beat(0, machineMs(), false));
        }

        /** Returns a time that does not jump when a test advances the clock, which is not a stall. */
        private long machineMs() {
            return clock.elapsedMs();
        }

        void beatOn(Loop loop) {
            last.updateAndGet(beat -> beat.next(machineMs(), beat.isHeld()));
            loop.schedule(PULSE_MS, () -> beatOn(loop));
        }

        void hold() {
            last.updateAndGet(beat -> beat.next(machineMs(), true));
        }

        void goOn() {
            last.updateAndGet(beat -> beat.next(machineMs(), false));
        }

        long stalledMs() {
            return Objects.requireNonNull(last.get()).stalledMs(machineMs());
        }
    }

    /**
     * One pulse. The sum and the time are replaced together, so that no stall is counted twice.
     *
     * @param sumMs how long the loop was stalled in total until then
     * @param atMs the time of the pulse
     * @param isHeld true if the loop has been paused on purpose since then
     */
    private record Beat(long sumMs, long atMs, boolean isHeld) {
        Beat next(long nowMs, boolean held) {
            return new Beat(stalledMs(nowMs), nowMs, held);
        }

        long stalledMs(long nowMs) {
            long lateMs = nowMs - atMs - PULSE_MS;
            return isHeld || lateMs <= TOLERATED_LATENESS_MS ? sumMs : sumMs + lateMs;
        }
    }
}
