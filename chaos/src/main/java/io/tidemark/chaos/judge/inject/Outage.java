package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.gateway.BackOffClock;
import io.tidemark.chaos.judge.observe.Activity;
import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.time.SystemTime;
import io.tidemark.logged.CodeLine;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Requests to a service fail for longer than a bounded retry lasts. */
abstract class Outage extends ServiceFault {
    static final Duration LONGEST = Duration.ofSeconds(10);

    Outage(String words, boolean answersWithError, Trait... traits) {
        super(ClientFault.SERVICE_OUTAGE, words, answersWithError, Step::isToService, traits);
    }

    /** Fails this request and the later ones. */
    abstract void fail(Hit hit, Nemesis nemesis);

    @Override
    public final void begin(Hit hit, Nemesis nemesis) {
        nemesis.traffic.gateways().backOffs().ifPresent(clock -> clock.beginOutage(LONGEST));
        fail(hit, nemesis);
    }

    /**
     * Waits for the end of the outage, and returns words for its length. It ends early if the instance has crashed, since
     * it would only begin again.
     */
    static String last(Hit hit, Nemesis nemesis, int mostRequests) {
        long startNanos = SystemTime.nanos();
        Activity victim = hit.activity();
        int leaves = victim.group().leaves();
        // A slow application gets the time for its attempts. An outage that counts none lasts equally long for all.
        nemesis.waits.until(
                mostRequests == Integer.MAX_VALUE ? LONGEST : nemesis.stretched(LONGEST),
                () -> victim.disturbedRequests() + 1 >= mostRequests
                        || victim.group().leaves() > leaves
                        || nemesis.traffic.of(hit.instance()) != victim
                        || nemesis.workload.isAllOut()
                        || nemesis.workload.hasEnded()
                        || isOutlasted(hit, nemesis));
        String length = isOutlasted(hit, nemesis)
                ? " for " + LONGEST.toSeconds() + " s, counted in the pauses of its back-off"
                : String.format(
                        Locale.ROOT,
                        " for %.1f s, in %d attempts",
                        (SystemTime.nanos() - startNanos) / 1e9,
                        victim.disturbedRequests() + 1);
        // The records that wait for their next attempt may be only in its memory.
        return length + (nemesis.workload.isAllOut() ? "" : nemesis.crashIfOvertaken(hit));
    }

    /** Returns true if the back-offs have covered the outage, and no other code of the application may be retrying in real time. */
    private static boolean isOutlasted(Hit hit, Nemesis nemesis) {
        Set<Thread> held =
                nemesis.traffic.gateways().backOffs().map(BackOffClock::held).orElse(Set.of());
        return !held.isEmpty()
                && nemesis.instances.running().stream().allMatch(life -> {
                    List<Thread> threads = life.gateway().threads().members();
                    boolean isAffected = life.instance() == hit.instance()
                            || nemesis.traffic.of(life.instance()).disturbedRequests() > 0;
                    return (!isAffected || threads.stream().anyMatch(held::contains))
                            && threads.stream()
                                    .filter(thread -> !held.contains(thread))
                                    .noneMatch(Outage::mayRetry);
                });
    }

    private static boolean mayRetry(Thread thread) {
        return CodeLine.ofApplication(List.of(thread.getStackTrace()), thread.getContextClassLoader())
                .findAny()
                .isPresent();
    }

    @Override
    Cure cureOfLoss(Symptoms seen) {
        return Cure.UNLIMITED_RETRIES;
    }
}
