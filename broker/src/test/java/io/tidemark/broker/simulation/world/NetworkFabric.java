package io.tidemark.broker.simulation.world;

import io.tidemark.broker.protocol.ApiKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The simulated network: which machine can reach which in each direction, the latencies, and how often links break. As
 * with TCP, the frames of one direction arrive in order or not at all. Blocked frames arrive when the block has ended,
 * unless the link is closed by then.
 */
public final class NetworkFabric {
    private final World world;
    private final NetworkMonitor monitor = new NetworkMonitor();
    private final Map<Integer, SimulatedMachine> machines = new HashMap<>();
    private final Map<String, SimulatedNetwork.Binding> bindings = new HashMap<>();
    private final Set<Long> blocked = new HashSet<>();
    private final Map<Long, Long> baseLatencyUs = new HashMap<>();
    private final Map<Long, Long> slowUs = new HashMap<>();
    private final Map<Long, ApiKey> withheld = new HashMap<>();
    private List<Pipe> stuck = new ArrayList<>();
    private double breakRate;
    private double delayRate;
    private long delayUs;

    public NetworkFabric(World world) {
        this.world = world;
    }

    public static String hostOf(int machine) {
        return "n" + machine;
    }

    public NetworkMonitor monitor() {
        return monitor;
    }

    void add(SimulatedMachine machine) {
        machines.put(machine.id(), machine);
    }

    /** Returns the machine with a host name that {@link #hostOf} has returned. */
    SimulatedMachine machine(String host) {
        SimulatedMachine machine = machines.get(Integer.parseInt(host.substring(1)));
        if (machine == null) {
            throw new IllegalArgumentException("There is no machine [" + host + "]");
        }
        return machine;
    }

    void bind(String address, SimulatedNetwork.Binding binding) {
        bindings.put(address, binding);
    }

    void unbind(String address, SimulatedNetwork.Binding binding) {
        bindings.remove(address, binding);
    }

    SimulatedNetwork.@Nullable Binding binding(String address) {
        return bindings.get(address);
    }

    // --- faults

    /** Sets the probability that a link breaks when a frame is sent. The frame itself may still arrive. */
    public void breaking(double rate) {
        breakRate = rate;
    }

    /** Sets the probability that a frame is delayed, with all frames behind it, and the longest delay. */
    public void delaying(double rate, long mostUs) {
        delayRate = rate;
        delayUs = mostUs;
    }

    boolean breaksNow() {
        return world.chance(breakRate);
    }

    /** Blocks everything that one machine sends to another, or ends the block. */
    public void block(int from, int to, boolean isBlocked) {
        if (isBlocked) {
            blocked.add(pair(from, to));
        } else if (blocked.remove(pair(from, to))) {
            release();
        }
    }

    /** Delays everything that one machine sends to another by about this time; 0 ends the delay. */
    public void slow(int from, int to, long us) {
        if (us == 0) {
            slowUs.remove(pair(from, to));
        } else {
            slowUs.put(pair(from, to), us);
        }
    }

    /** Loses the responses of one API that one machine sends to another, so that their requests time out. */
    public void withhold(int from, int to, ApiKey api) {
        withheld.put(pair(from, to), api);
    }

    boolean isWithheld(int from, int to, ApiKey api) {
        return withheld.get(pair(from, to)) == api;
    }

    public void heal() {
        withheld.clear();
        blocked.clear();
        slowUs.clear();
        breakRate = 0;
        delayRate = 0;
        release();
    }

    /** Sends the blocked frames again. Those that still cannot pass stay blocked. */
    void release() {
        List<Pipe> waiting = stuck;
        stuck = new ArrayList<>();
        waiting.forEach(Pipe::release);
    }

    private boolean isPassable(int from, int to) {
        SimulatedMachine target = machines.get(to);
        return target != null && target.isPowered() && !blocked.contains(pair(from, to));
    }

    private static long pair(int from, int to) {
        return from * 100_000L + to;
    }

    private long latencyUs(int from, int to) {
        long base = baseLatencyUs.computeIfAbsent(pair(from, to), key -> world.between(40, 400));
        Long slow = slowUs.isEmpty() ? null : slowUs.get(pair(from, to));
        long us = base + world.between(0, base / 2) + (slow == null ? 0 : world.between(slow / 2, slow));
        return world.chance(delayRate) ? us + world.between(0, delayUs) : us;
    }

    /** One direction of a link. */
    final class Pipe {
        private final int from;
        private final int to;
        private final List<Runnable> parcels = new ArrayList<>();
        private int next;
        private int heldUp;
        private boolean isStuck;
        private long lastArrivalUs;

        Pipe(int from, int to) {
            this.from = from;
            this.to = to;
        }

        void send(String what, Runnable arrival) {
            parcels.add(arrival);
            schedule(what);
        }

        private void schedule(String what) {
            lastArrivalUs = Math.max(lastArrivalUs, world.nowUs() + latencyUs(from, to));
            world.after(lastArrivalUs - world.nowUs(), to, what, this::arrive);
        }

        private void arrive() {
            if (isStuck || !isPassable(from, to)) {
                heldUp++;
                if (!isStuck) {
                    isStuck = true;
                    stuck.add(this);
                }
                return;
            }
            Runnable parcel = parcels.get(next);
            next++;
            if (next == parcels.size()) {
                parcels.clear();
                next = 0;
            }
            parcel.run();
        }

        private void release() {
            int held = heldUp;
            heldUp = 0;
            isStuck = false;
            for (int i = 0; i < held; i++) {
                schedule("late");
            }
        }
    }
}
