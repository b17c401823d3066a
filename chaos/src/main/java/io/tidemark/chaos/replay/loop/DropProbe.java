package io.tidemark.chaos.replay.loop;

import io.tidemark.chaos.replay.loop.ApplicationView.Copy;
import io.tidemark.chaos.replay.loop.ApplicationView.Sign;
import io.tidemark.chaos.time.Time;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Finds out what a further record does to an application that polls on without committing its input. A restart would deliver that input
 * again. In production the next record comes first, and its commit passes the earlier ones.
 *
 * <p>The further records are copies, since only these are known to be valid. They write what is missing, so the run has no outcome afterwards.
 *
 * <p>An application that keeps failed records in a map replaces a record by its copy, which looks like a drop. So a drop gets a second probe, whose
 * copies have another key or other content. If it then shows the record to be kept, nobody knows which later record may replace it.
 */
final class DropProbe {
    /** The first copy may fail too, on another broken connection of a pool. */
    private static final int ATTEMPTS = 2;

    private static final long REACTION_MS = 1_500;

    /** Generated values do not make a request larger by this factor. */
    private static final double LARGER = 1.1;

    private final ReplayDriver driver;
    private final ApplicationView view;
    private final Time time;
    private final LearnedWaits learned;
    private final ProgressTimer progress;

    /** The silence at the first fetch after the last progress; negative until then. That poll may only have handed the copy over. */
    private long takenMs;

    /** What has become of the uncommitted input. */
    enum Result {
        /** The application has committed past it, without working on it again. */
        DROPPED,
        /** It holds its commit, or has worked on the input again. */
        KEPT,
        UNDECIDED
    }

    /** What one copy has caused, by the kind of request. */
    record Requests(Map<String, Long> counts, Map<String, Long> volumes) {}

    DropProbe(ReplayDriver driver, Time time, LearnedWaits learned) {
        this.driver = driver;
        this.view = driver.view();
        this.time = time;
        this.learned = learned;
        this.progress = new ProgressTimer(time, learned.lastingBacklog);
    }

    /** @param polls the requests that the application also sends without input */
    Result run(Copy copy, Set<String> polls) {
        Set<String> uncommitted = driver.look().backlog();
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Requests first = requestsFor(copy, polls);
            if (progress.isCaughtUp()) {
                if (copy == Copy.EQUAL) {
                    learned.requestsForCopy = first.counts();
                }
                if (first.counts().isEmpty()) {
                    return Result.DROPPED;
                }
                Requests second = requestsFor(copy, polls);
                Result result = compare(first, second);
                boolean isInMap = copy != Copy.EQUAL && (result == Result.KEPT || hasSkippedEqualCopy(first, second));
                return isInMap ? Result.UNDECIDED : result;
            }
            if (takenMs < 0 && copy == Copy.EQUAL && mayBeAsleep()) {
                // It would take a further copy together with this one.
                return Result.UNDECIDED;
            }
        }
        if (copy != Copy.EQUAL) {
            // It cannot process these copies. If it keeps what has failed, they now block a valid one too.
            boolean hasTried = !requestsFor(Copy.EQUAL, polls).counts().isEmpty();
            return hasTried && !progress.isCaughtUp() ? Result.UNDECIDED : Result.DROPPED;
        }
        return progress.status().backlog().containsAll(uncommitted) ? Result.KEPT : Result.UNDECIDED;
    }

    private boolean mayBeAsleep() {
        return view.isConsumerPausing() || (learned.sleepsBetweenPolls && view.hasConsumer());
    }

    /** The second copy shows the requests of a copy alone. If the first has caused more of them, the earlier input had its turn too. */
    static Result compare(Requests first, Requests second) {
        // What only the second copy seems to have caused comes from a timer.
        Map<String, Long> alone = new HashMap<>(second.counts());
        alone.entrySet().removeIf(kind -> first.counts().getOrDefault(kind.getKey(), 0L) < kind.getValue());
        long more = kindsWithMore(first.counts(), alone, 1);
        if (more > 0) {
            return more == alone.size() ? Result.KEPT : Result.UNDECIDED;
        }
        // One bulk request may have carried both.
        return alone.isEmpty() || kindsWithMore(first.volumes(), second.volumes(), LARGER) > 0
                ? Result.UNDECIDED
                : Result.DROPPED;
    }

    /** Returns true if a request that the application never repeats has come more often for a varied copy than for an equal one. */
    private boolean hasSkippedEqualCopy(Requests first, Requests second) {
        Map<String, Long> unrepeated = new HashMap<>(learned.requestsForCopy);
        unrepeated.keySet().removeAll(second.counts().keySet());
        // Of several records, it rightly skips those that it had finished.
        return view.inputRecords() == 1 && kindsWithMore(first.counts(), unrepeated, 1) > 0;
    }

    private static long kindsWithMore(Map<String, Long> first, Map<String, Long> second, double factor) {
        return second.entrySet().stream()
                .filter(kind -> first.getOrDefault(kind.getKey(), 0L) > factor * kind.getValue())
                .count();
    }

    private Requests requestsFor(Copy copy, Set<String> polls) {
        Map<String, Long> volumesBefore = view.requestVolumes();
        Map<String, Long> before = view.requestCounts();
        long longestSilenceMs =
                (view.shows(Sign.COMMITS_BY_TIMER) ? LearnedWaits.COMMIT_MS : REACTION_MS) + 2 * learned.durationMs;
        view.sendUncommittedAgain(copy);
        progress.reset();
        takenMs = -1;
        long limitMs = learned.sleepsBetweenPolls ? learned.patienceMs : learned.idleMs();
        time.until(Duration.ofMillis(limitMs + longestSilenceMs), () -> {
            if (progress.onStatus(driver.look())) {
                takenMs = -1;
            } else if (takenMs < 0 && view.hasFetchedWithin(progress.silenceMs())) {
                takenMs = progress.silenceMs();
            }
            return progress.isCaughtUp() ? progress.silenceMs() >= learned.quietMs() : hasPassedOver(longestSilenceMs);
        });
        return new Requests(
                increase(before, view.requestCounts(), polls), increase(volumesBefore, view.requestVolumes(), polls));
    }

    /** Returns true if a later poll has followed the one that took the copy. One poll may fetch from several brokers at once. */
    private boolean hasPassedOver(long longestSilenceMs) {
        long sinceTakenMs = progress.silenceMs() - takenMs;
        return takenMs >= 0
                && sinceTakenMs >= longestSilenceMs
                && view.hasFetchedWithin(sinceTakenMs - REACTION_MS / 2);
    }

    private static Map<String, Long> increase(Map<String, Long> before, Map<String, Long> after, Set<String> polls) {
        Map<String, Long> counts = new HashMap<>(after);
        counts.replaceAll((kind, count) -> count - before.getOrDefault(kind, 0L));
        counts.entrySet().removeIf(kind -> kind.getValue() == 0 || polls.contains(kind.getKey()));
        return counts;
    }
}
