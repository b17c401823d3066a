package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.judge.observe.Activity;
import io.tidemark.chaos.judge.observe.Cycle;
import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.util.Locale;

/** Requests to a service fail for longer than a bounded retry lasts. */
abstract class Outage extends ServiceFault {
    static final Duration LONGEST = Duration.ofSeconds(10);

    Outage(String words, boolean answersWithError) {
        super(ClientFault.SERVICE_OUTAGE, words, answersWithError);
    }

    /**
     * Waits for the end of the outage, and returns words for its length. It ends early if the instance has crashed, since
     * it would only begin again.
     */
    static String last(Hit hit, Nemesis nemesis, int mostRequests) {
        long startNanos = System.nanoTime();
        Activity victim = hit.activity();
        int leaves = victim.group().leaves();
        // A slow application gets the time for its attempts. An outage that counts none lasts equally long for all.
        nemesis.waits.until(
                mostRequests == Integer.MAX_VALUE ? LONGEST : nemesis.stretched(LONGEST),
                () -> victim.disturbedRequests() + 1 >= mostRequests
                        || victim.group().leaves() > leaves
                        || nemesis.traffic.of(hit.instance()) != victim
                        || nemesis.workload.isAllOut()
                        || nemesis.workload.hasEnded());
        String length = String.format(
                Locale.ROOT,
                " for %.1f s, in %d attempts",
                (System.nanoTime() - startNanos) / 1e9,
                victim.disturbedRequests() + 1);
        // The records that wait for their next attempt may be only in its memory.
        return length + (nemesis.workload.isAllOut() ? "" : nemesis.crashIfOvertaken(hit));
    }

    @Override
    public boolean rebalances() {
        return true;
    }

    @Override
    String cureOfLoss(Symptoms seen) {
        return "retry without a limit and commit afterwards, or send the record to a dead letter topic"
                + seen.ifIt(Cycle.Trait.SPRING, IN_SPRING);
    }
}
