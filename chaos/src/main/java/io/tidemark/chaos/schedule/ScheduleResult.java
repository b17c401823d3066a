package io.tidemark.chaos.schedule;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.DeclaredFault;
import io.tidemark.chaos.schedule.Schedule.Step;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The result of playing a schedule: the entries that were played, and how often each fault was triggered.
 *
 * <pre>{@code
 * ScheduleResult played = schedule.play(cluster, chaos, Duration.ofSeconds(30));
 * assertThat(played.triggerCounts()).containsKey(FaultType.LOSE_ANSWER);
 * }</pre>
 *
 * @param done the entries in the order in which they were played
 */
@ApiStatus.Stable
public record ScheduleResult(List<PlayedStep> done) {
    public ScheduleResult {
        done = List.copyOf(done);
    }

    /**
     * An entry that was played.
     *
     * @param sinceStartMs the time in milliseconds from the start of the schedule
     * @param step the entry
     * @param impossible the reason why a {@code maybe} entry was skipped; empty if it was played
     * @param faults the faults that the entry declared; empty if the entry had its effect at once
     */
    public record PlayedStep(long sinceStartMs, Step step, String impossible, List<DeclaredFault> faults) {
        public PlayedStep {
            faults = List.copyOf(faults);
        }

        /**
         * Returns how often the entry's faults were triggered; 1 for an entry that had its effect at once, 0 if
         * skipped.
         */
        public long triggerCount() {
            if (!impossible.isEmpty()) {
                return 0;
            }
            return faults.isEmpty()
                    ? 1
                    : faults.stream().mapToLong(DeclaredFault::triggerCount).sum();
        }

        /** For example {@code +203 ms at 200 ms loseAnswer PRODUCE 2, triggered 2 times}. */
        @Override
        public String toString() {
            long times = triggerCount();
            return "+" + sinceStartMs + " ms " + step
                    + (impossible.isEmpty()
                            ? ", triggered " + times + (times == 1 ? " time" : " times")
                            : ", impossible: " + impossible);
        }
    }

    /** Returns how often each kind of action was triggered. Actions that never were are not in the map. */
    public Map<FaultType, Long> triggerCounts() {
        Map<FaultType, Long> counts = new EnumMap<>(FaultType.class);
        done.stream()
                .filter(one -> one.triggerCount() > 0)
                .forEach(one -> counts.merge(one.step().faultType(), one.triggerCount(), Long::sum));
        return counts;
    }

    /** Returns one line per entry. */
    @Override
    public String toString() {
        return done.stream().map(one -> one + "\n").collect(Collectors.joining());
    }
}
