package io.tidemark.broker.simulation.world;

import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * The event queue of a run, with its virtual time in microseconds and the random numbers of everything except the
 * nodes. Events that are due at the same time run in the order in which they were added.
 */
public final class World {
    public static final long MS = 1_000;
    public static final long SECOND = 1_000_000;

    private final EventTrace trace = new EventTrace();
    private final SplittableRandom random;
    private final Set<Feature> features;
    private PriorityQueue<Event> queue = new PriorityQueue<>();
    private long nowUs = SECOND;
    private long nextSequence;
    private long eventCount;
    private int cancelled;
    private Consumer<Event> observer = event -> {};

    private IntConsumer haltObserver = place -> {};
    private final SimulatedRemoteStore remoteStore = new SimulatedRemoteStore(this);

    public World(long seed, Set<Feature> features) {
        this.random = new SplittableRandom(seed);
        this.features = features;
    }

    public boolean has(Feature feature) {
        return features.contains(feature);
    }

    public SplittableRandom random() {
        return random;
    }

    public SimulatedRemoteStore remoteStore() {
        return remoteStore;
    }

    public EventTrace trace() {
        return trace;
    }

    public long nowUs() {
        return nowUs;
    }

    public long eventCount() {
        return eventCount;
    }

    public boolean chance(double probability) {
        return probability > 0 && random.nextDouble() < probability;
    }

    /** Returns a random number between the two bounds, both inclusive. */
    public long between(long least, long most) {
        return least >= most ? least : random.nextLong(least, most + 1);
    }

    /** Sets the observer that is called after each event. */
    public void observe(Consumer<Event> newObserver) {
        observer = newObserver;
    }

    /** Sets the observer that gets the id of a machine whose task has failed, while its files are still open. */
    public void observeHalts(IntConsumer newObserver) {
        haltObserver = newObserver;
    }

    void beforeHalt(int place) {
        haltObserver.accept(place);
    }

    /**
     * Adds an event to the queue.
     *
     * @param place the id of the machine that the event belongs to, or 0 for none
     * @param what the name of the event in the trace
     */
    public Event after(long delayUs, int place, String what, Runnable work) {
        Event event = new Event(this, nowUs + Math.max(0, delayUs), nextSequence++, place, what, work);
        queue.add(event);
        return event;
    }

    /** Runs all events that are due up to the given virtual time, inclusive. */
    void runUntil(long endUs) {
        while (!queue.isEmpty() && queue.peek().dueUs <= endUs) {
            Event event = queue.remove();
            if (event.isCancelled) {
                cancelled--;
                continue;
            }
            event.isDone = true;
            nowUs = event.dueUs;
            eventCount++;
            trace.add(nowUs, event.place, event.what);
            event.work.run();
            observer.accept(event);
        }
        nowUs = Math.max(nowUs, endUs);
    }

    public void runFor(long durationUs) {
        runUntil(nowUs + durationUs);
    }

    /** Removes the cancelled events when they fill half of the queue. Most timers are cancelled before they are due. */
    private void onCancel() {
        if (++cancelled > 256 && cancelled > queue.size() / 2) {
            List<Event> kept = new ArrayList<>();
            for (Event event : queue) {
                if (!event.isCancelled) {
                    kept.add(event);
                }
            }
            queue = new PriorityQueue<>(kept);
            cancelled = 0;
        }
    }

    /** An action that runs at one point of the virtual time. */
    public static final class Event implements Comparable<Event> {
        private final World world;
        private final long dueUs;
        private final long sequence;
        private final int place;
        private final String what;
        private final Runnable work;
        private boolean isCancelled;
        private boolean isDone;

        private Event(World world, long dueUs, long sequence, int place, String what, Runnable work) {
            this.world = world;
            this.dueUs = dueUs;
            this.sequence = sequence;
            this.place = place;
            this.what = what;
            this.work = work;
        }

        public String what() {
            return what;
        }

        public int place() {
            return place;
        }

        void cancel() {
            if (!isCancelled && !isDone) {
                isCancelled = true;
                world.onCancel();
            }
        }

        @Override
        public int compareTo(Event other) {
            int byTime = Long.compare(dueUs, other.dueUs);
            return byTime != 0 ? byTime : Long.compare(sequence, other.sequence);
        }
    }
}
