package io.tidemark.chaos.judge.drive;

import io.tidemark.chaos.judge.effects.Allowances;
import io.tidemark.chaos.judge.effects.Normal;
import io.tidemark.chaos.judge.effects.Place;
import io.tidemark.chaos.judge.effects.Rounds;
import io.tidemark.chaos.judge.effects.Stock;
import io.tidemark.chaos.judge.observe.Timing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Sends undisturbed rounds of input, and learns from them what the application leaves. */
final class EffectsLearning {
    /** The times of quiet for further attempts, if the work may have been unfinished. Pollers have such intervals. */
    private static final Duration PATIENT = Duration.ofSeconds(3);

    static final Duration MOST_PATIENT = Duration.ofSeconds(12);

    final Rest rest;
    private final Harness harness;
    private final Backlog backlog;
    private final Allowances allowances;
    private final Supplier<Stock> stock;
    private int attempts;

    EffectsLearning(Harness harness, Backlog backlog, Allowances allowances, Supplier<Stock> stock) {
        this.harness = harness;
        this.backlog = backlog;
        this.allowances = allowances;
        this.stock = stock;
        this.rest = new Rest(harness, backlog, () -> stock.get().places());
    }

    /** Sends the first round, which may have effects that come only once. Returns false if it has none. */
    boolean warmUp() {
        harness.progress().doing("waiting for the first effects");
        try (Rejection rejection = new Rejection(harness, backlog)) {
            boolean hasEffects = rest.await(() -> sendRounds(1), true, () -> {
                rejection.checkDeadLetters();
                rejection.check(false);
            });
            rejection.check(!hasEffects);
            return hasEffects;
        }
    }

    Normal learn() {
        harness.progress().doing("learning which effects the input has without a fault");
        Normal normal = attempt();
        if (normal.isUnsure() && attempts == 1) {
            normal = attempt();
        }
        return !normal.disagreements().isEmpty() && attempts == 2 && !rest.staysFor(MOST_PATIENT) ? attempt() : normal;
    }

    boolean mayLearnAgain() {
        return attempts < 3;
    }

    /** The batches differ in their size and their transactions, which shows what depends on polls and offsets. */
    private Normal attempt() {
        if (attempts++ > 0) {
            rest.bePatientFor(attempts == 2 ? PATIENT : MOST_PATIENT);
            rest.await(() -> sendRounds(1), false, () -> {});
        }
        List<Stock> stocks = new ArrayList<>(List.of(stock.get()));
        for (Runnable batch : List.<Runnable>of(() -> sendRounds(1), this::sendInPieces, () -> sendRounds(2))) {
            rest.await(batch, false, () -> {});
            stocks.add(stock.get());
        }
        Normal normal = new Normal(
                without(stocks, place -> rest.restless.contains(place.name()) || isReadBack(place)), allowances);
        return normal.isEmpty()
                ? new Normal(without(stocks, place -> rest.restless.contains(place.name())), allowances)
                : normal;
    }

    boolean mayHaveEffects(Place place) {
        return !isReadBack(place) && !rest.restless.contains(place.name()) && !backlog.isForDeadLetters(place.topic());
    }

    String whyLeftOut(Place place) {
        if (rest.restless.contains(place.name())) {
            return "it keeps changing even when the application gets no input";
        }
        return isReadBack(place)
                ? "the application also reads this topic, so it counts as an intermediate topic and not as a result"
                : "it is written only after a fault, so there is nothing to compare it with";
    }

    /** A topic that the application reads again is a step on the way to its effects, if it has others. */
    private boolean isReadBack(Place place) {
        return harness.traffic().topics().isRead(place.topic());
    }

    private static List<Stock> without(List<Stock> stocks, Predicate<Place> isLeftOut) {
        return stocks.stream()
                .map(one -> new Stock(
                        one.samples(),
                        one.places().values().stream()
                                .filter(isLeftOut.negate())
                                .collect(Collectors.toMap(Place::name, place -> place))))
                .toList();
    }

    void sendRounds(int count) {
        harness.input().sendTogether(Collections.nCopies(count * Rounds.SIZE, ""));
    }

    private void sendInPieces() {
        for (int piece = 0; piece < 2; piece++) {
            harness.input().sendTogether(List.of(""));
            harness.waits().until(Timing.MOMENT, backlog::isConsumed);
        }
        harness.input().completeRound();
    }
}
