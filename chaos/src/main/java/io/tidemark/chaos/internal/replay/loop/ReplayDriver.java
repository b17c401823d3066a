package io.tidemark.chaos.internal.replay.loop;

import io.tidemark.chaos.internal.replay.comparison.Difference;
import io.tidemark.chaos.internal.replay.comparison.Outcome;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory.Fault;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** An application with its input, its stores and its faults, as the loop reaches it. One run is open at a time. */
public interface ReplayDriver {
    /** How the input of a run is sent. The undisturbed runs differ in it, to show what depends on batches and on partitions. */
    enum Pace {
        /** In a few portions, each when the application has finished the one before. */
        IN_PORTIONS,
        /** One partition after the other, the last one first. */
        BY_PARTITION,
        /** At once, as in each run with a fault. A driver may keep a last portion back, which follows the fault. */
        AT_ONCE
    }

    /** When a run gets the further record, which shows whether the application commits past a record that it has given up. */
    enum Further {
        /** When the application has finished the input. */
        AFTER_INPUT,
        WITH_INPUT,
        WITHOUT_INPUT,
        /** At {@link #sendFurtherRecord}. */
        ON_REQUEST
    }

    /**
     * What the loop sees many times a second.
     *
     * @param isReady true if all instances run and ask for records, and no rebalance is under way
     * @param hasFaultBegun true from the request at which the fault of this run has begun
     * @param backlog a name for each partition that a consumer has not fetched or a group has not committed up to its end, and for
     *     each that has an open transaction. The names are the same in each run
     * @param work rises with each delivery of records, and with each write and each commit of progress to Kafka
     * @param requests rises with each request to another service, also with those of an idle poller
     */
    record Status(boolean isReady, boolean hasFaultBegun, Set<String> backlog, long work, long requests) {}

    /** @param wasInjected false if the run has had no fault, for example because the application did not come to its step */
    record End(Outcome outcome, boolean wasInjected) {}

    /** Returns what the application wrote in the test itself. It is final once the first run has ended. */
    Outcome original();

    /** Returns the next fault at a step that the runs so far have shown; nothing at the end. */
    Optional<Fault> nextFault();

    /** Restores the state before the input, and starts the application. The fault is any that {@link #nextFault} has returned. */
    void open(Pace pace, Optional<Fault> fault);

    /** Opens a run without a fault that gets only the input records at these positions. */
    void openFor(Set<Integer> input);

    /** Returns true if there is a record that may follow the input. */
    boolean hasFurtherRecord();

    /** Opens a run whose input and further record share one partition. If that record is a part of the input, it is sent only once. */
    void openWith(Further further, Optional<Fault> fault);

    void sendFurtherRecord();

    /** Returns true if an earlier test has had the same steps as this run so far, so that this one would get no faults. */
    boolean hasKnownSteps();

    /** Also restarts an instance that has ended by itself. */
    Status look();

    ApplicationView view();

    /** Notes that the further runs of a fault only confirm its harm. The report keeps the evidence of its first try. */
    default void confirm(Fault fault) {}

    /** Returns a lower number for a fault that explains this harm better, for example because a cure is known for it. */
    default int rankOf(Fault fault, Difference harm) {
        return 0;
    }

    /** Returns true if a store keeps what the last run has written, because nothing can write the rows of the test back. */
    default boolean keepsLastRun() {
        return false;
    }

    default boolean hasTimeLimit() {
        return false;
    }

    /** Returns false if the test has sent other input, so that its own run may differ. */
    default boolean hasInputOfTest() {
        return true;
    }

    /** Lets the outcome begin here, and arms the fault. */
    void begin();

    /** Sends the next portion of the input. Returns false if it was the last. */
    boolean sendAndHasMore();

    /**
     * Returns when the fault that has begun is over, and all instances have started again.
     *
     * @param isAllOut tells whether the application has finished, so that the fault need not last longer
     */
    void endFault(BooleanSupplier isAllOut);

    /** Kills the application, and starts it again. */
    void restart();

    /** Returns the outcome so far. */
    Outcome read();

    /** Stops the application cleanly. */
    End close();
}
