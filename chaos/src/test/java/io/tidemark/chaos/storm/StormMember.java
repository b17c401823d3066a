package io.tidemark.chaos.storm;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;

/** A member that joins its group again and again, in a thread of its own. At the end of the storm, it stays. */
abstract class StormMember implements Runnable {
    final String name;
    final SplittableRandom random;
    private volatile boolean isCalm;
    private volatile boolean isOver;
    private volatile String failure = "";
    private final AtomicInteger departures = new AtomicInteger();

    StormMember(int number, long seed) {
        this.name = "member-" + number;
        this.random = new SplittableRandom(seed * 1_000 + number);
    }

    /** Joins the group, stays until {@link #stays} returns false, and leaves or crashes. */
    abstract void live();

    /** Returns a random time at which the member leaves, in nanoseconds of {@link System#nanoTime()}. */
    final long drawEndNs() {
        return System.nanoTime()
                + Duration.ofMillis(random.nextLong(200, 4_000)).toNanos();
    }

    final boolean stays(long endNs) {
        return !isOver && (isCalm || System.nanoTime() < endNs);
    }

    /** Lets the member stay in the group from now on. */
    final void calm() {
        isCalm = true;
    }

    final void end() {
        isOver = true;
    }

    /** Returns how often the member has left or crashed. */
    final int departures() {
        return departures.get();
    }

    /** Returns why the member has stopped; empty if it has not failed. */
    final String failure() {
        return failure;
    }

    @Override
    public final void run() {
        try {
            while (!isOver) {
                live();
                departures.incrementAndGet();
            }
        } catch (RuntimeException e) {
            StringWriter trace = new StringWriter();
            e.printStackTrace(new PrintWriter(trace, true));
            failure = name + " has failed: " + trace;
        }
    }
}
