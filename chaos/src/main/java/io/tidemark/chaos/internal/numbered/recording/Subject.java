package io.tidemark.chaos.internal.numbered.recording;

import io.tidemark.chaos.internal.numbered.described.Observation.Input;
import io.tidemark.chaos.internal.numbered.twins.Model;
import io.tidemark.chaos.internal.numbered.twins.Snapshot;
import io.tidemark.chaos.internal.numbered.twins.Write;
import java.util.List;
import java.util.Optional;

/** An application whose effects are compared with those of its undisturbed input. */
public interface Subject {
    ApplicationUnderTest application();

    /** Sends a single input, or else whole rounds, in one transaction. A round that has begun counts as one of them. */
    void send(int inputs);

    /** Reads the effects. Returns true if they have changed. */
    boolean read();

    /** Sets the input of the next snapshots. */
    void onInput(List<Input> inputs);

    /** Returns what was read last. */
    Snapshot last();

    /** Returns all input and all effects. It may lag a moment behind the application. */
    Snapshot look();

    /** Returns all input, and the effects of all writes that were answered so far. */
    Snapshot lookClosely();

    /** Returns each kind of write that the proxy has seen. */
    List<Write> writes();

    /** Returns true if the run has to end, because a finding might only come from bytes that it cannot decode. */
    boolean isUndecodable();

    /** Lets undisturbed work show its steps again, because some of them came late. */
    void learnAgain(Runnable work);

    void onLearned(Model model);

    /**
     * Sends a single input, and holds the request that would commit it. Returns nothing if the application sends no such request.
     */
    Optional<HeldCommit> sendAndHoldCommit();

    /** Says what the run is doing, for the lines of progress. */
    void doing(String text);

    /** The request that would commit the last input. */
    interface HeldCommit {
        /** Lets it through. */
        void release();

        /** Kills the instance and starts it again, so that Kafka delivers the input again. */
        void lose();
    }
}
