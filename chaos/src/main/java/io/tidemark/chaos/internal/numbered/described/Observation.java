package io.tidemark.chaos.internal.numbered.described;

import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.state.OffsetCommit;
import io.tidemark.state.TransactionOutcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * All data from which the violations of one output are computed.
 *
 * @param name the name of the output; empty if the test has only one
 * @param inputs all input records of the run, in the order in which they were sent
 * @param visible the output records that a {@code read_committed} consumer sees, in order for each partition
 * @param replayed the numbers that a later record may overtake, if it is repeated after them
 * @param hasSeveralWriters true if several groups process the input, each at its own pace
 */
public record Observation(
        String name,
        List<Input> inputs,
        List<Output> visible,
        Set<Long> replayed,
        boolean hasSeveralWriters,
        Background background) {
    /**
     * What explains a violation. It is read only at the end of a run.
     *
     * @param inLogs the output records in the logs of all brokers
     * @param commits the offset commits of the group, in the order of the log
     * @param committed the group's committed offset in each partition of the input
     * @param events faults, starts and ends of instances and other events, in order
     */
    public record Background(
            List<Output> inLogs, List<OffsetCommit> commits, Map<String, Long> committed, List<Event> events) {
        public static final Background NONE = new Background(List.of(), List.of(), Map.of(), List.of());
        private static final long AROUND_MS = 3_000;
        private static final int MOST_LINES = 6;

        /** Returns where an input record is, the commits that have passed it or gone back to it, and the events around its outputs. */
        public List<String> detailsOf(Input input, Damage damage, List<Output> outputs) {
            List<OffsetCommit> own = commits.stream()
                    .filter(commit -> commit.isEffective() && commit.partition().equals(input.partition()))
                    .toList();
            Optional<OffsetCommit> passing = own.stream()
                    .filter(commit -> commit.offset() > input.offset())
                    .findFirst();
            List<String> lines = new ArrayList<>(List.of("input: " + input));
            passing.ifPresent(commit -> lines.add("the group's first commit past it: " + commit));
            if (damage == Damage.DUPLICATED) {
                IntStream.range(1, own.size())
                        .filter(i -> own.get(i - 1).offset() > input.offset()
                                && own.get(i).offset() <= input.offset())
                        .limit(MOST_LINES)
                        .forEach(i -> lines.add("the group went back to before it, from "
                                + own.get(i - 1).offset() + ": " + own.get(i)));
            }
            long aroundMs = outputs.isEmpty()
                    ? passing.map(OffsetCommit::timestampMs).orElse(-1L)
                    : outputs.getLast().timestampMs();
            events.stream()
                    .filter(event -> aroundMs >= 0 && Math.abs(event.timestampMs() - aroundMs) <= AROUND_MS)
                    .sorted(Comparator.comparingLong(event -> Math.abs(event.timestampMs() - aroundMs)))
                    .limit(MOST_LINES)
                    .sorted(Comparator.comparingLong(Event::timestampMs))
                    .forEach(event -> lines.add("%+d ms: %s".formatted(event.timestampMs() - aroundMs, event.text())));
            return lines;
        }
    }

    /** The state of an input record at the end of the run. */
    public enum InputFate {
        /** It is in the log and committed. */
        THERE,
        /** It needs no output: the application has set it aside, or has not acknowledged it to its source. */
        EXCUSED,
        /** Its transaction was aborted. */
        ABORTED,
        /** Its transaction was committed, but it is not in the log. */
        GONE,
        /** The outcome of its transaction is unknown, and it is not in the log. */
        UNKNOWN
    }

    /**
     * An input record.
     *
     * @param partition its partition, for example {@code orders-0}; null if it is not visible
     * @param offset its offset; -1 if it is not visible
     * @param isTombstone true if it has no value
     */
    public record Input(
            long number,
            String key,
            InputFate fate,
            @Nullable String partition,
            long offset,
            boolean isTombstone) {
        /** The partition of records that do not come from a topic. */
        public static final String SOURCE = "the source";

        public Input excused() {
            return fate == InputFate.THERE ? with(InputFate.EXCUSED) : this;
        }

        public Input with(InputFate other) {
            return new Input(number, key, other, partition, offset, isTombstone);
        }

        public String topic() {
            return partition == null ? "" : partition.substring(0, Math.max(0, partition.lastIndexOf('-')));
        }

        @Override
        public String toString() {
            if (partition == null) {
                return fate == InputFate.ABORTED ? "in an aborted transaction" : "not in the input topic";
            }
            return partition + " offset " + offset;
        }
    }

    /**
     * What an output record or a row of the sink says, as text.
     *
     * @param number the number of its input record; negative if it has none
     * @param topic empty for a row
     */
    public record Content(long number, String topic, String key, String value) {}

    /**
     * An output record.
     *
     * @param broker the broker whose log contains it; 0 if it is visible to consumers, or is from the test's sink
     */
    public record Output(
            Content content,
            String partition,
            long offset,
            int broker,
            long timestampMs,
            long producerId,
            short producerEpoch,
            TransactionOutcome fate) {
        /** The partition of the rows of a sink that has no name. */
        public static final String SINK = "the sink";

        /** Creates an output whose producer is unknown. */
        public Output(Content content, String partition, long offset, long timestampMs) {
            this(content, partition, offset, 0, timestampMs, -1, (short) -1, TransactionOutcome.PLAIN);
        }

        public long number() {
            return content.number();
        }

        public String place() {
            return partition + "@" + offset;
        }

        @Override
        public String toString() {
            if (content.topic().isEmpty()) {
                return "row " + (offset + 1) + " of " + partition;
            }
            return partition + " offset " + offset + (broker == 0 ? "" : " in the log of broker " + broker)
                    + (producerId < 0 ? "" : ", producer " + producerId + " epoch " + producerEpoch)
                    + (fate == TransactionOutcome.PLAIN ? ", outside of any transaction" : ", transaction " + fate);
        }
    }

    /** An entry in the timeline of the run. */
    public record Event(long timestampMs, String text) {}
}
