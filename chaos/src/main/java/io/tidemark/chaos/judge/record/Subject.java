package io.tidemark.chaos.judge.record;

import io.tidemark.chaos.judge.effects.Snapshot;
import io.tidemark.chaos.judge.effects.Write;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The application under test, with its input and the clock. */
public interface Subject {
    /** Returns the time of a monotonic clock. */
    long nowMs();

    /** Lets the application work until a condition holds. Returns false if it does not within this time. */
    boolean await(Duration most, BooleanSupplier condition);

    /** Sends a single input, or else whole rounds, in one transaction. A round that has begun counts as one of them. */
    void send(int inputs);

    /** Returns all input and all effects. It may lag a moment behind the application. */
    Snapshot look();

    /** Returns all input, and the effects of all writes that were answered so far. */
    Snapshot lookClosely();

    /** Returns each kind of write that the proxy has seen. */
    List<Write> writes();

    /** Returns true if the application has got all input, and has sent no request for a moment. */
    boolean isConsumed();

    /** Returns how far its groups have committed. */
    Commits commits();

    /** Returns true if an instance has records in hand and has stopped polling, as a slow listener does. */
    boolean isBusy();

    /** Returns true if no rebalance is under way. */
    boolean areGroupsStable();

    /** Returns how often an instance was started so far. */
    int starts();

    /** Returns how often an instance has got records so far. */
    int deliveries();

    /** Stops an instance cleanly, and starts it again. */
    void restart();

    /**
     * Sends a single input, and holds the request that would commit it. Returns nothing if the application sends no such request.
     */
    Optional<HeldCommit> sendAndHoldCommit();

    /** Says what the run is doing, for the lines of progress. */
    void doing(String text);

    /** How far the groups of the application have committed. */
    enum Commits {
        /** It has committed no offset, because it keeps them elsewhere or has not come to it yet. */
        NONE,
        SOME,

        /** It has committed all input, or reads no topic. */
        ALL
    }

    /** The request that would commit the last input. */
    interface HeldCommit {
        /** Lets it through. */
        void release();

        /** Kills the instance and starts it again, so that Kafka delivers the input again. */
        void lose();
    }
}
