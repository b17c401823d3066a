package io.tidemark.chaos.internal.replay.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.chaos.internal.engine.NotRestarted;
import io.tidemark.chaos.internal.engine.TrialLoop;
import io.tidemark.chaos.internal.engine.VirtualTime;
import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.replay.comparison.Guarantees;
import io.tidemark.chaos.internal.replay.comparison.Outcome;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory.Fault;
import io.tidemark.chaos.internal.time.Time;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** Tests in virtual time how the loop ends for applications that the generated shops do not have. */
class TrialLoopTest {
    private static final long PATIENCE_MS = 60_000;
    private static final Target BILLS = new Target(Target.Kind.TOPIC, "bills");
    private static final Outcome NOTHING = Outcome.of(List.of(), List.of());
    private static final Effect BILL = new Effect("", Map.of("value", List.of("order-0")), "");
    private static final Outcome BILLED =
            Outcome.of(List.of(new Place("bills", "", Place.Kind.TOPIC, List.of(BILL), Set.of())), List.of());

    private final Time time = new VirtualTime();

    private enum Application {
        CORRECT,
        NEVER_STARTS,
        WRITES_NOTHING,
        NEVER_COMMITS,
        STUCK_AFTER_THE_FAULT,
        NEVER_MEETS_THE_FAULT,
        FAILS_TO_RESTART
    }

    @Test
    void correctApplicationGetsNoLongWait() {
        assertThat(replay(Application.CORRECT).findings())
                .containsOnlyKeys(BILLS)
                .containsEntry(BILLS, List.of());
        assertThat(time.nowMs())
                .as("only the first run watches for late writes")
                .isLessThan(PATIENCE_MS / 6 + 1_000);
    }

    @Test
    void applicationThatDoesNotStartIsNotReplayed() {
        assertThatThrownBy(() -> replay(Application.NEVER_STARTS))
                .isInstanceOf(CannotReplay.class)
                .hasMessageContaining("has not asked for records within 60 s");
    }

    @Test
    void applicationThatWritesNothingIsNotSeen() {
        assertThat(replay(Application.WRITES_NOTHING).of(Guarantees.APPLICATION))
                .isEqualTo(Guarantee.NOT_SEEN);
    }

    @Test
    void offsetsThatAreNeverCommittedAreAwaitedOnlyOnce() {
        assertThat(replay(Application.NEVER_COMMITS).findings())
                .containsOnlyKeys(BILLS)
                .containsEntry(BILLS, List.of());
        assertThat(time.nowMs()).isLessThan(PATIENCE_MS / 6 + 1_000);
    }

    @Test
    void outputOfUnfinishedInputIsNotLost() {
        Guarantees report = replay(Application.STUCK_AFTER_THE_FAULT);
        assertThat(report.of(BILLS)).isEqualTo(Guarantee.NOT_SEEN);
        assertThat(report.of(Guarantees.APPLICATION)).isEqualTo(Guarantee.NOT_SEEN);
    }

    @Test
    void faultThatWasNotInjectedProvesNothing() {
        assertThat(replay(Application.NEVER_MEETS_THE_FAULT).of(BILLS)).isEqualTo(Guarantee.NOT_SEEN);
    }

    @Test
    void failedRestartIsOneFindingOfItsFault() {
        Guarantees report = replay(Application.FAILS_TO_RESTART);

        assertThat(report.findings().get(BILLS))
                .singleElement()
                .satisfies(lack -> assertThat(lack.difference().text())
                        .startsWith("the application is down")
                        .doesNotContain("patience"));
        assertThat(report.findings().get(Guarantees.APPLICATION))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.trial()).isEqualTo("a kill");
                    assertThat(finding.difference().text()).isEqualTo("it does not start again: duplicate key");
                });
    }

    private Guarantees replay(Application application) {
        ReplaySequence loop = new ReplaySequence(new OneFault(application), time, PATIENCE_MS, Set.of());
        TrialLoop.run(loop);
        return Guarantees.of(loop.history().orElseThrow(), Set.of());
    }

    /** Bills its one record at once. */
    private static final class OneFault extends PlainDriver {
        private final Application application;
        private int runs;
        private boolean hasFault;
        private boolean hasInput;

        OneFault(Application application) {
            this.application = application;
        }

        @Override
        public Outcome original() {
            return application == Application.WRITES_NOTHING ? NOTHING : BILLED;
        }

        @Override
        public Optional<Fault> nextFault() {
            return runs == 2
                    ? Optional.of(new Fault("a kill", "KILL", "bills", false, false, false))
                    : Optional.empty();
        }

        @Override
        public void open(Pace pace, Optional<Fault> fault) {
            runs++;
            hasInput = false;
            hasFault = fault.isPresent() && application != Application.NEVER_MEETS_THE_FAULT;
        }

        @Override
        public void openFor(Set<Integer> input) {
            throw new AssertionError("It has no dead letter");
        }

        @Override
        public void begin() {}

        @Override
        public void restart() {}

        @Override
        public boolean sendAndHasMore() {
            hasInput = true;
            return false;
        }

        @Override
        public void endFault(BooleanSupplier isAllOut) {
            if (application == Application.FAILS_TO_RESTART) {
                throw new NotRestarted("duplicate key", new IllegalStateException());
            }
        }

        private boolean isStuck() {
            return hasFault
                    && (application == Application.STUCK_AFTER_THE_FAULT
                            || application == Application.FAILS_TO_RESTART);
        }

        @Override
        public Status look() {
            boolean lags = hasInput && (isStuck() || application == Application.NEVER_COMMITS);
            return new Status(
                    application != Application.NEVER_STARTS,
                    hasInput && hasFault,
                    lags ? Set.of("orders-0") : Set.of(),
                    0,
                    0);
        }

        @Override
        public Outcome read() {
            return hasInput && !isStuck() ? original() : NOTHING;
        }

        @Override
        public End close() {
            return new End(read(), hasFault);
        }
    }
}
