package io.tidemark.chaos.internal.replay.loop;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests in virtual time how long a replay waits in each state that a fault can leave, and what it then reports. */
class EndAfterFaultTest {
    private static final long PATIENCE_MS = 60_000;
    private static final long BRIEF_MS = 3_000;
    private static final Target ORDERS = new Target(Target.Kind.TABLE, "orders");
    private static final Target BILLS = new Target(Target.Kind.TOPIC, "bills");
    private static final Place BILL = place(BILLS, "order-1");
    private static final Outcome FINISHED = outcome(place(ORDERS, "DONE"), BILL);
    private static final Outcome UNFINISHED = outcome(place(ORDERS, "OPEN"));

    private final Time time = new VirtualTime();
    private final Shop shop = new Shop();

    private static Place place(Target target, String... values) {
        Place.Kind kind = target.kind() == Target.Kind.TABLE ? Place.Kind.TABLE : Place.Kind.TOPIC;
        List<Effect> effects = Stream.of(values)
                .map(value -> new Effect("", Map.of("status", List.of(value)), ""))
                .toList();
        return new Place(target.name(), "", kind, effects, Set.of());
    }

    private static Outcome outcome(Place... places) {
        return Outcome.of(List.of(places), List.of());
    }

    @Test
    void untouchedStoresGetOnlyTheBriefWait() {
        shop.isQuerying = true;
        Guarantees report = replayLeaving(outcome());

        assertThat(shop.restartsAfterMs).hasSize(3).allMatch(ms -> ms < BRIEF_MS);
        assertThat(report.of(BILLS)).isEqualTo(Guarantee.LOST);
        assertThat(firstTextOf(report, BILLS)).endsWith("is missing. Tidemark has waited 2 s");
    }

    @Test
    void pollerThatIsNotRunEarlyMayFindItsWorkInUntouchedStores() {
        shop.hasOwnPoller = true;
        shop.healsAfterMs = 30_000;

        assertThat(replayLeaving(outcome()).of(BILLS)).isEqualTo(Guarantee.EXACTLY_ONCE);
    }

    @Test
    void storesAsExpectedGetOnlyTheBriefWait() {
        assertThat(replayLeaving(outcome(place(ORDERS, "DONE"))).of(BILLS)).isEqualTo(Guarantee.LOST);
        assertThat(shop.restartsAfterMs).hasSize(3).allMatch(ms -> ms < BRIEF_MS);
    }

    /** JPA adds in Java and sets the sum. It may insert the row for the first delivery, and update it for the second. */
    @ParameterizedTest
    @CsvSource({"update, update", "insert, update"})
    void doubledSumGetsOnlyTheBriefWaitAndNoRestart(String first, String second) {
        shop.isQuerying = true;
        shop.pollsOrders = true;
        shop.getsInputTwice = true;
        shop.usualWrites = List.of(first);
        shop.writesInTrial = List.of(first, second);
        shop.finished = outcome(place(ORDERS, "30"), BILL);

        assertThat(replayLeaving(outcome(place(ORDERS, "60"), BILL)).of(ORDERS)).isEqualTo(Guarantee.CHANGED);
        assertThat(shop.restartsAfterMs).isEmpty();
        assertThat(shop.endsAfterMs).isNotEmpty().allMatch(ms -> ms > 1_000 && ms < BRIEF_MS);
    }

    @Test
    void sumThatARetryInMemoryHasDoubledGetsOnlyTheBriefWait() {
        shop.isQuerying = true;
        shop.writesInTrial = List.of("update", "update");
        shop.finished = outcome(place(ORDERS, "30"), BILL);

        assertThat(replayLeaving(outcome(place(ORDERS, "60"), BILL)).of(ORDERS)).isEqualTo(Guarantee.CHANGED);
        assertThat(shop.restartsAfterMs).isNotEmpty().allMatch(ms -> ms < BRIEF_MS);
    }

    @Test
    void furtherRowOfARepeatedInputGetsOnlyTheBriefWait() {
        shop.getsInputTwice = true;
        shop.writesInTrial = List.of("update", "update");
        shop.finished = outcome(place(ORDERS, "30"), BILL);

        assertThat(replayLeaving(outcome(place(ORDERS, "30", "60"), BILL)).of(ORDERS))
                .isEqualTo(Guarantee.CHANGED);
        assertThat(shop.restartsAfterMs).isEmpty();
        assertThat(shop.endsAfterMs).isNotEmpty().allMatch(ms -> ms < BRIEF_MS);
    }

    @Test
    void jobThatCorrectsADoubledSumDoesNotHideIt() {
        shop.getsInputTwice = true;
        shop.writesInTrial = List.of("update", "update");
        shop.finished = outcome(place(ORDERS, "30"), BILL);
        shop.healsAfterMs = 600;

        assertThat(replayLeaving(outcome(place(ORDERS, "60"), BILL)).of(ORDERS)).isEqualTo(Guarantee.CHANGED);
    }

    @Test
    void scheduledTaskThatRemovesARepeatedRowDoesNotHideIt() {
        shop.getsInputTwice = true;
        shop.writesInTrial = List.of("update", "update");
        shop.healsByTimer = true;

        assertThat(replayLeaving(outcome(place(ORDERS, "DONE", "DONE"), BILL)).of(ORDERS))
                .isEqualTo(Guarantee.AT_LEAST_ONCE);
    }

    @Test
    void rowThatTheUndisturbedRunCompletesIsWaitedFor() {
        shop.getsInputTwice = true;
        shop.usualWrites = List.of("insert", "update");
        shop.writesInTrial = List.of("insert", "update", "insert");
        shop.healsAfterMs = 30_000;

        assertThat(replayLeaving(outcome(place(ORDERS, "DONE", "OPEN"), BILL)).of(ORDERS))
                .isEqualTo(Guarantee.EXACTLY_ONCE);
    }

    /** JPA stores an enum as a number. The listener sets it to 1, and a job with the same statement to 2. */
    @Test
    void numericStatusThatTheUndisturbedRunCompletesIsWaitedFor() {
        shop.getsInputTwice = true;
        shop.pollsOrders = true;
        shop.usualWrites = List.of("update", "update");
        shop.writesInTrial = List.of("update", "update", "update");
        shop.finished = outcome(place(ORDERS, "2"), BILL);
        shop.healsAfterMs = 30_000;

        assertThat(replayLeaving(outcome(place(ORDERS, "1"), BILL)).of(ORDERS)).isEqualTo(Guarantee.EXACTLY_ONCE);
    }

    @Test
    void sumThatLacksAWriteIsWaitedFor() {
        shop.getsInputTwice = true;
        shop.writesInTrial = List.of("insert", "insert");
        shop.finished = outcome(place(ORDERS, "30"), BILL);
        shop.healsAfterMs = 30_000;

        assertThat(replayLeaving(outcome(place(ORDERS, "0"), BILL)).of(ORDERS)).isEqualTo(Guarantee.EXACTLY_ONCE);
    }

    /** JPA sends one statement for every change of a row, so a row that is marked as failed may have had all the usual writes. */
    @ParameterizedTest
    @CsvSource({"DONE, FAILED, 1, false", "DONE, FAILED, 2, false", "1, 2, 1, false", "1, 2, 2, true"})
    void usualWritesDoNotFinishARow(String finished, String failed, int updates, boolean pollsOrders) {
        shop.pollsOrders = pollsOrders;
        shop.finished = outcome(place(ORDERS, finished), BILL);
        shop.writesInTrial = Collections.nCopies(updates, "update");
        shop.healsAfterMs = 30_000;

        assertThat(replayLeaving(outcome(place(ORDERS, failed), BILL)).of(ORDERS))
                .isEqualTo(Guarantee.EXACTLY_ONCE);
        assertThat(shop.restartsAfterMs).isEmpty();
    }

    @Test
    void trialsWithAnEqualStateShareOnePatience() {
        Guarantees report = replayLeaving(UNFINISHED);

        assertThat(shop.restartsAfterMs.get(0)).isGreaterThan(PATIENCE_MS);
        assertThat(shop.restartsAfterMs.get(1)).isLessThan(BRIEF_MS);
        assertThat(report.of(BILLS)).isEqualTo(Guarantee.LOST);
        assertThat(report.findings().get(BILLS))
                .filteredOn(one -> !one.trial().isEmpty())
                .hasSize(2)
                .allMatch(one -> one.difference().text().endsWith("Tidemark has waited 61 s"));
    }

    @Test
    void slowReadingsCountTowardsThePatience() {
        shop.readingMs = 6_000;
        replayLeaving(UNFINISHED);

        assertThat(shop.restartsAfterMs.get(0)).isBetween(PATIENCE_MS, 2 * PATIENCE_MS);
    }

    @Test
    void unfinishedRowIsNamedAndNotSeenWhileTheApplicationKeepsQuerying() {
        shop.isQuerying = true;
        Guarantees report = replayLeaving(UNFINISHED);

        assertThat(report.of(ORDERS)).isEqualTo(Guarantee.NOT_SEEN);
        assertThat(report.of(BILLS)).isEqualTo(Guarantee.NOT_SEEN);
        assertThat(firstTextOf(report, BILLS)).contains("In table orders, status is OPEN instead of DONE");
    }

    @Test
    void rowThatIsMissingBesideACompleteTableIsNotSeenWhileTheApplicationKeepsQuerying() {
        Target invoices = new Target(Target.Kind.TABLE, "invoices");
        shop.finished = outcome(place(ORDERS, "DONE"), place(invoices, "SENT"));
        shop.isQuerying = true;

        assertThat(replayLeaving(outcome(place(ORDERS, "DONE"))).of(invoices)).isEqualTo(Guarantee.NOT_SEEN);
    }

    @Test
    void relayThatOnlyTheRestartRevivesGetsItsOwnPatience() {
        shop.queriesAfterRestart = true;

        assertThat(replayLeaving(UNFINISHED).of(BILLS)).isEqualTo(Guarantee.NOT_SEEN);
    }

    @Test
    void applicationWithoutAConsumerIsRestartedAtOnce() {
        shop.lags = true;
        shop.leavesItsGroup = true;

        assertThat(replayLeaving(outcome()).findings().get(BILLS)).isEmpty();
        assertThat(shop.restartsAfterMs).hasSize(2).allMatch(ms -> ms < BRIEF_MS);
    }

    @Test
    void inputThatOnlyTheRestartBringsBackLeavesADoubt() {
        shop.lags = true;

        assertThat(replayLeaving(outcome()).findings().get(BILLS))
                .hasSize(2)
                .allMatch(one -> one.onlyReports() && one.guarantee() == Guarantee.NOT_SEEN);
        assertThat(shop.restartsAfterMs.get(0)).isGreaterThan(PATIENCE_MS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void outputOfCommittedInputThatOnlyTheRestartBringsLeavesADoubt(boolean hasUnfinishedRow) {
        shop.healsAtRestart = true;

        assertThat(replayLeaving(hasUnfinishedRow ? UNFINISHED : outcome())
                        .findings()
                        .get(BILLS))
                .hasSize(2)
                .allMatch(one -> one.onlyReports() && one.guarantee() == Guarantee.NOT_SEEN)
                .allMatch(one -> one.difference().text().contains("has restarted the running application"));
        assertThat(shop.restartsAfterMs).anyMatch(ms -> ms > PATIENCE_MS);
    }

    @Test
    void longPauseIsNoDoubtAlthoughARestartWouldEndIt() {
        shop.healsAtRestart = true;
        shop.healsAfterMs = 30_000;

        assertThat(replayLeaving(outcome()).findings().get(BILLS)).isEmpty();
        assertThat(shop.restartsAfterMs).hasSize(1);
    }

    private static String firstTextOf(Guarantees report, Target place) {
        return report.findings().get(place).get(0).difference().text();
    }

    private Guarantees replayLeaving(Outcome left) {
        shop.left = left;
        ReplaySequence loop = new ReplaySequence(shop, time, PATIENCE_MS, Set.of());
        TrialLoop.run(loop);
        return loop.complete(Guarantees.of(loop.history().orElseThrow(), Set.of()));
    }

    /** Finishes its one record at once, unless one of two faults leaves another state. A restart finishes uncommitted input. */
    private final class Shop extends PlainDriver {
        final List<Long> restartsAfterMs = new ArrayList<>();
        final List<Long> endsAfterMs = new ArrayList<>();
        Outcome finished = FINISHED;
        Outcome left;
        long healsAfterMs = Long.MAX_VALUE;
        List<String> usualWrites = List.of("update");
        List<String> writesInTrial = usualWrites;
        boolean getsInputTwice;
        boolean healsByTimer;
        boolean healsAtRestart;
        long readingMs;
        boolean lags;
        boolean leavesItsGroup;
        boolean isQuerying;
        boolean pollsOrders;
        boolean hasOwnPoller;
        boolean queriesAfterRestart;

        private int faults;
        private boolean hasFault;
        private boolean hasInput;
        private boolean hasRestarted;
        private boolean hasRunTimer;
        private long inputMs;

        private boolean isLagging() {
            return hasInput && hasFault && lags && !hasRestarted;
        }

        @Override
        public Outcome original() {
            return finished;
        }

        @Override
        public Optional<Fault> nextFault() {
            return faults < 2
                    ? Optional.of(new Fault("fault " + faults++, "KILL", "bills", false, false, false))
                    : Optional.empty();
        }

        @Override
        public void open(Pace pace, Optional<Fault> fault) {
            hasFault = fault.isPresent();
            hasInput = false;
            hasRestarted = false;
            hasRunTimer = false;
        }

        @Override
        public void openFor(Set<Integer> input) {
            throw new AssertionError("It has no dead letter");
        }

        @Override
        public void begin() {}

        @Override
        public boolean sendAndHasMore() {
            hasInput = true;
            inputMs = time.nowMs();
            return false;
        }

        @Override
        public void endFault(BooleanSupplier isAllOut) {}

        @Override
        public void restart() {
            hasRestarted = true;
            if (hasFault) {
                restartsAfterMs.add(time.nowMs() - inputMs);
            }
        }

        @Override
        public Status look() {
            long requests = isQuerying || (queriesAfterRestart && hasRestarted) ? time.nowMs() / 300 : 0;
            return new Status(true, hasInput && hasFault, isLagging() ? Set.of("orders-0") : Set.of(), 0, requests);
        }

        @Override
        public Outcome read() {
            time.pause(Duration.ofMillis(hasFault ? readingMs : 0));
            boolean isHealed = time.nowMs() - inputMs >= healsAfterMs
                    || ((lags || healsAtRestart) && hasRestarted)
                    || (healsByTimer && hasRunTimer);
            return !hasInput ? outcome() : hasFault && !isHealed ? left : finished;
        }

        @Override
        public End close() {
            if (hasFault) {
                endsAfterMs.add(time.nowMs() - inputMs);
            }
            return new End(read(), hasFault);
        }

        @Override
        public boolean hasQueriedBesideTimersWithin(long timeMs) {
            return hasOwnPoller;
        }

        @Override
        public boolean polls(String table, long withinMs) {
            return pollsOrders;
        }

        @Override
        public boolean hasConsumer() {
            return !(isLagging() && leavesItsGroup);
        }

        @Override
        public Map<String, Long> writesTo(String table) {
            return (hasFault ? writesInTrial : usualWrites)
                    .stream().collect(Collectors.groupingBy(statement -> statement, Collectors.counting()));
        }

        @Override
        public boolean hasGotInputTwice() {
            return hasFault && getsInputTwice;
        }

        @Override
        public TimerState runTimer(int runs, long pauseMs) {
            hasRunTimer = true;
            return TimerState.ALL_HAVE_RUN;
        }
    }
}
