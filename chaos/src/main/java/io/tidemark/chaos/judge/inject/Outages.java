package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.gateway.BackOffClock;
import io.tidemark.chaos.gateway.Exchange;
import io.tidemark.chaos.judge.inject.StepFault.Trait;
import io.tidemark.chaos.judge.observe.Activity;
import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.observe.Toxic;
import io.tidemark.chaos.time.SystemTime;
import io.tidemark.logged.CodeLine;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiConsumer;

/** Requests to a service fail for longer than a bounded retry lasts. */
final class Outages {
    static final Duration LONGEST = Duration.ofSeconds(10);

    /** More than the 10 attempts of Spring's default error handler. */
    private static final int ERRORS = 12;

    private Outages() {}

    /** @param fail fails a request and the later ones */
    private static StepFault of(String words, Trait trait, BiConsumer<Hit, Nemesis> fail) {
        return ServiceFaults.of(
                        ClientFault.SERVICE_OUTAGE, words, Step::isToService, Trait.REFUSES, Trait.REBALANCES, trait)
                .beginning((hit, nemesis) -> {
                    nemesis.traffic.gateways().backOffs().ifPresent(clock -> clock.beginOutage(LONGEST));
                    fail.accept(hit, nemesis);
                })
                .curingLoss(seen -> Cure.UNLIMITED_RETRIES);
    }

    /** A service responds to every request of one step with an error, while the other steps work. */
    static StepFault repeatedErrors() {
        return of("repeated errors of", Trait.RESPONDS_WITH_ERROR, Outages::failStep)
                .ending((hit, nemesis) -> "got errors for " + hit.request() + last(hit, nemesis, ERRORS));
    }

    private static void failStep(Hit hit, Nemesis nemesis) {
        hit.exchange().fail();
        nemesis.traffic.disturbAll(Toxic.at(hit.step(), Exchange::fail));
    }

    /** A service breaks the connection of every request. Logins succeed, or a pool would hide the outage by waiting. */
    static StepFault serviceAway() {
        return of("an outage at", Trait.BREAKS_CONNECTIONS, Outages::breakConnections)
                .at((profile, possible) -> {
                    Set<String> services = new HashSet<>();
                    return possible.sorted(Comparator.comparing(Step::role))
                            .filter(step -> services.add(step.target()));
                })
                .ending((hit, nemesis) -> "lost its connection at every attempt of " + hit.request()
                        + last(hit, nemesis, Integer.MAX_VALUE));
    }

    private static void breakConnections(Hit hit, Nemesis nemesis) {
        hit.exchange().disconnect();
        nemesis.traffic.disturbAll(
                Toxic.before(exchange -> exchange.service().equals(hit.step().target()), Exchange::disconnect));
    }

    /**
     * Waits for the end of the outage, and returns words for its length. It ends early if the instance has crashed, since
     * it would only begin again.
     */
    private static String last(Hit hit, Nemesis nemesis, int mostRequests) {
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
                                    .noneMatch(Outages::mayRetry);
                });
    }

    private static boolean mayRetry(Thread thread) {
        return CodeLine.ofApplication(List.of(thread.getStackTrace()), thread.getContextClassLoader())
                .findAny()
                .isPresent();
    }
}
