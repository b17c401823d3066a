package io.tidemark.chaos.internal.engine.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs the machine in virtual time, against consumers with random speeds and pauses whose truth is known. {@code
 * -Dio.tidemark.recovery.seed} sets the first seed.
 */
class RecoverySimulationTest {
    private static final long FIRST_SEED = Long.getLong("io.tidemark.recovery.seed", 1);
    private static final int SEEDS = 200;
    private static final long PATIENCE_MS = 60_000;
    private static final int BATCH = 14;

    /** What a consumer does when its first record fails. */
    enum Reaction {
        /** Tries it again after a pause. */
        RETRIES,
        /** Goes on with the next record after a pause, and commits after each batch. */
        DROPS,
        /** Goes on after a pause, and commits only when further input comes. */
        DROPS_AND_COMMITS_LATE,
        /** Seeks back again and again, but cannot succeed before a restart. */
        KEEPS_FAILING,
        /** Gets no CPU time for a while, also after a restart. */
        STARVES
    }

    private enum Result {
        SURVIVED,
        OPEN,
        BROKEN,
        NOT_SHOWN
    }

    @ParameterizedTest
    @EnumSource
    void timeDecidesNothingWithinThePatience(Reaction reaction) {
        Result expected =
                drops(reaction) ? Result.BROKEN : reaction == Reaction.KEEPS_FAILING ? Result.OPEN : Result.SURVIVED;
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            assertThat(new Trial(reaction, seed, 0, PATIENCE_MS - 10_000).run())
                    .as("seed %d", seed)
                    .isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @EnumSource
    void longerSilenceNeitherAcquitsNorConvictsWrongly(Reaction reaction) {
        Result wrong = drops(reaction) ? Result.SURVIVED : Result.BROKEN;
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            assertThat(new Trial(reaction, seed, PATIENCE_MS - 10_000, 5 * PATIENCE_MS).run())
                    .as("seed %d", seed)
                    .isNotEqualTo(wrong);
        }
    }

    private static boolean drops(Reaction reaction) {
        return reaction == Reaction.DROPS || reaction == Reaction.DROPS_AND_COMMITS_LATE;
    }

    /** One consumer of one partition, from the failure of its first record on. */
    private static final class Trial {
        private final Reaction reaction;
        private final SplittableRandom random;
        private final long recordMs;
        private final Set<Integer> missing = new HashSet<>();
        private long nowMs;
        private long busyUntilMs;
        private int sent;
        private int position;
        private int committed;
        private boolean isRestarted;
        private boolean isInDoubt;

        Trial(Reaction reaction, long seed, long leastPauseMs, long mostPauseMs) {
            this.reaction = reaction;
            this.random = new SplittableRandom(seed);
            this.recordMs = random.nextBoolean() ? random.nextLong(1, 50) : random.nextLong(50, 3_000);
            boolean isStuck = reaction == Reaction.KEEPS_FAILING;
            this.busyUntilMs = isStuck ? Long.MAX_VALUE : random.nextLong(leastPauseMs, mostPauseMs);
            this.position = drops(reaction) ? 1 : 0;
            send();
        }

        private void send() {
            for (int i = 0; i < BATCH; i++) {
                missing.add(sent++);
            }
        }

        Result run() {
            // The machine may have been idle while the latency was measured.
            Duration latency = Duration.ofMillis(random.nextBoolean() ? Math.min(recordMs, 800) * BATCH : 0);
            Recovery recovery = new Recovery(
                    new Timeouts(Duration.ofMillis(PATIENCE_MS), latency, false), "an error", new EarlierStalls(), 0);
            while (!missing.isEmpty()) {
                assertThat(nowMs).as("the time of the wait").isLessThan(20 * PATIENCE_MS);
                nowMs += random.nextLong(5, 900);
                int before = missing.size();
                work();
                OutputStatus look = new OutputStatus(missing.size(), committed, missing.size() != before);
                if (recovery.onLook(look, Duration.ofMillis(nowMs).toNanos()) != RecoveryDecision.DIAGNOSE) {
                    continue;
                }
                switch (recovery.onDiagnosis(diagnosis())) {
                    case SEND_MORE -> send();
                    case RESTART_FINISHED -> restart(false);
                    case RESTART_IN_DOUBT -> restart(true);
                    case GIVE_UP -> {
                        return Result.BROKEN;
                    }
                    case GIVE_UP_UNPROVEN -> {
                        return Result.NOT_SHOWN;
                    }
                    case WAIT, EXAMINE, DIAGNOSE -> {}
                }
            }
            return isInDoubt ? Result.OPEN : Result.SURVIVED;
        }

        private void work() {
            if (nowMs < busyUntilMs || position == sent) {
                return;
            }
            missing.remove(position++);
            busyUntilMs = nowMs + recordMs;
            if (position % BATCH == 0 && (reaction != Reaction.DROPS_AND_COMMITS_LATE || position > BATCH)) {
                committed = position;
            }
        }

        private Set<Fact> diagnosis() {
            Set<Fact> facts = isRestarted ? EnumSet.noneOf(Fact.class) : EnumSet.of(Fact.DISTURBED);
            if (reaction == Reaction.STARVES && position == 0) {
                facts.add(Fact.UNRESPONSIVE);
            }
            return facts;
        }

        private void restart(boolean isDoubtful) {
            isRestarted = true;
            isInDoubt |= isDoubtful;
            position = committed;
            busyUntilMs = reaction == Reaction.STARVES ? busyUntilMs : nowMs + random.nextLong(20_000);
        }
    }
}
