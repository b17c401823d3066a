package io.tidemark.broker.simulation.world;

import io.tidemark.broker.faults.disk.DiskFault;
import io.tidemark.broker.faults.disk.DiskFaults;
import io.tidemark.broker.faults.disk.DiskOperation;
import io.tidemark.broker.faults.disk.DiskOperation.Kind;
import io.tidemark.broker.log.SegmentPages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The faults of one machine's disk: forces, appends or cold reads are slow, or some or all operations fail. */
public final class MachineDiskFaults {
    private final World world;
    private final SimulatedMachine machine;
    private final DiskFaults injected;
    private @Nullable SlowAppends slowAppends;
    private double failureRate;
    private @Nullable Path failingFolder;
    private Consumer<DiskOperation> observer = operation -> {};
    private long slowUs;
    private boolean isLookedAt;
    private boolean hasFailed;
    private boolean hasEverFailed;

    MachineDiskFaults(World world, SimulatedMachine machine, DiskFaults injected) {
        this.world = world;
        this.machine = machine;
        this.injected = injected;
        injected.failWhere(this::fails);
        injected.neverBlock(() -> true);
        injected.onTriggered((how, what) -> {
            if (how.startsWith(DiskFaults.DELAY) && what.startsWith("READ")) {
                world.trace().cover(Coverage.COLD_READ_DELAYED);
            }
        });
    }

    /** A time in which the appends below a folder are slow. */
    public record SlowAppends(Path folder, long delayMs, long sinceUs) {}

    public void delayAppends(Path folder, long delayMs) {
        slowAppends = new SlowAppends(folder, delayMs, world.nowUs());
        injected.slowWhere(
                operation -> operation.kind() == Kind.WRITE && operation.path().startsWith(folder), delayMs);
    }

    public @Nullable SlowAppends slowAppends() {
        return slowAppends;
    }

    /** Drops the logs in some folders from the page cache, and delays the reads that miss it. */
    public void delayColdReads(List<Path> logs, long delayMs) {
        suspendFaults(true);
        try {
            for (Path log : logs) {
                new SegmentPages(machine.disk(machine.id()), log).drop();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            suspendFaults(false);
        }
        injected.inject(1, new DiskFault.SlowColdReads(delayMs));
    }

    /** Ends the delays of appends and reads, also for those that wait already. */
    public void endDelays() {
        slowAppends = null;
        injected.heal();
        injected.failWhere(this::fails);
    }

    /** Returns whether an operation fails. The disk calls this before each operation. */
    boolean fails(DiskOperation operation) {
        if (isLookedAt) {
            return false;
        }
        observer.accept(operation);
        boolean isForce = operation.kind() == Kind.FORCE || operation.kind() == Kind.FORCE_FOLDER;
        if (slowUs > 0 && isForce) {
            machine.stall(world.between(0, slowUs));
        }
        boolean isAffected = failingFolder == null || operation.path().startsWith(failingFolder);
        if (failureRate > 0 && isAffected && operation.kind() != Kind.LOOK_UP && world.chance(failureRate)) {
            hasFailed = true;
            hasEverFailed = true;
            world.trace().note(world.nowUs(), machine.id(), "disk fails: " + operation, 0, 0);
            return true;
        }
        return false;
    }

    public void failing(double rate) {
        failing(rate, null);
    }

    /** @param folder the only folder that fails; null for all */
    public void failing(double rate, @Nullable Path folder) {
        failureRate = rate;
        failingFolder = folder;
    }

    /** Sets the observer that is called before each operation. */
    public void observe(Consumer<DiskOperation> newObserver) {
        observer = newObserver;
    }

    public void slow(long us) {
        slowUs = us;
    }

    /** Returns the additional duration of work that runs beside the loop, in microseconds. */
    long forceUs() {
        return slowUs == 0 ? 0 : world.between(0, slowUs);
    }

    /** Returns whether an operation has failed in this incarnation, which may have stopped it or taken logs offline. */
    public boolean hasFailed() {
        return hasFailed;
    }

    /** Returns whether an operation has failed in any incarnation. */
    public boolean hasEverFailed() {
        return hasEverFailed;
    }

    public void heal() {
        failureRate = 0;
        slowUs = 0;
        endDelays();
    }

    void forget() {
        hasFailed = false;
    }

    /** Turns the faults off while the oracle reads the disk, because its reads are not part of the run. */
    public void suspendFaults(boolean isLooking) {
        isLookedAt = isLooking;
    }
}
