package io.tidemark.chaos.internal.numbered.trials;

import io.tidemark.chaos.internal.engine.result.Exhibit;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.numbered.described.Observation;
import io.tidemark.chaos.internal.numbered.described.Observation.Input;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Reads one output of the application, and compares it with the input. */
public interface OutputCheck extends AutoCloseable {
    /** Begins to read. Called when the application has started, which may have created its topics or tables. */
    default void open() {}

    /** Returns a number that is greater than all that the output has from before the run. */
    default long firstFreeNumber() {
        return 0;
    }

    /** Returns the numbers that this output would find in a record. */
    Stream<Long> numbersIn(ConsumerRecord<byte[], byte[]> record);

    /** Reads the output. Returns true if it has changed. */
    boolean read();

    /** Returns the numbers that have come out. */
    Set<Long> numbers();

    /** Returns the numbers whose output has come too often, where the test allows that. */
    default Set<Long> allowedRepeats() {
        return Set.of();
    }

    default boolean hasOutput() {
        return count(false) > 0;
    }

    /** Returns for how many inputs it has found that the application has set them aside. */
    default int setAside() {
        return 0;
    }

    /** Returns true if the next record of a key would cover a loss in some places, and reveal one in others. */
    default boolean laterRecordsCoverAPart() {
        return false;
    }

    /** Returns true while it cannot tell which output is missing. */
    default boolean isLearning() {
        return false;
    }

    /** Runs trials of its own, after those of the plan. Returns false if output stays missing. */
    default boolean runOwnTrials() {
        return true;
    }

    /** Compares what was read last with the input. Returns how many outputs are missing or not right yet. */
    int compare(List<Input> inputs);

    /** Called when a wait has ended, before its violations are given a cause. May send undisturbed input. */
    default void confirm() {}

    /** Returns what is wrong with the output that was compared last, without evidence. */
    List<Violation> violations();

    /** Returns false if the output of later input would stay wrong because of the damage so far. */
    boolean canWriteOff();

    /** Leaves the input so far out of {@link #compare} and {@link #violations}, but not out of {@link #finish}. */
    void writeOff();

    /** Returns the numbers of the inputs that are written off, and lacked output when it was last compared. */
    Set<Long> stillLacking();

    /** Returns the expected and the actual output of a violation that {@link #finish} has returned. */
    Exhibit exhibit(Violation violation);

    /** Returns the records of an input as the page shows them. */
    default List<ProducerRecord<byte[], byte[]>> decoded(List<ProducerRecord<byte[], byte[]>> input) {
        return input;
    }

    /**
     * Returns true if waiting cannot mend the output. Called from time to time while it is incomplete and does not change.
     *
     * @param probe sends further records with the keys of these
     */
    boolean isWrongForGood(Consumer<List<Input>> probe);

    /** Returns true if this step writes the output. */
    boolean writesOutput(Step step);

    /** Returns true if this input has to change the output. */
    default boolean expectsOutput(long number) {
        return true;
    }

    /** Returns true if no table and no topic can hold a missing input for a later attempt. */
    boolean leavesNoTrace();

    /** Returns true if its values come from several input records. */
    boolean isAggregation();

    /** Returns true if the next record of a key would cover the loss of the one before. */
    boolean laterRecordsCover();

    /** Reads the output to its end, reports what could not be checked, and returns the violations with their evidence. */
    List<Violation> finish(List<Input> inputs, Observation.Background background);

    /** Returns how many records or rows have come out, and how many more were aborted. */
    int count(boolean ofAborted);

    @Override
    default void close() {}
}
