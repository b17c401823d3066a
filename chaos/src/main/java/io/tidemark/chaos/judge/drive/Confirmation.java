package io.tidemark.chaos.judge.drive;

import io.tidemark.chaos.judge.check.Observation.InputFate;
import io.tidemark.chaos.judge.effects.Deviation;
import io.tidemark.chaos.judge.effects.Normal;
import io.tidemark.chaos.judge.effects.Stock;
import io.tidemark.chaos.judge.observe.Timing;
import io.tidemark.waiting.Deadline;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Makes sure that a fault has caused the deviations of the effects, before they become findings. The application may also have
 * been slower than the learning, have a race, add data at each start, or have run out of stock.
 */
final class Confirmation {
    /** Deviations that were confirmed, and that later input has overwritten. */
    final List<Deviation> overwritten = new ArrayList<>();

    private final Harness harness;
    private final Backlog backlog;
    private final EffectsCheck check;
    private final EffectsLearning learning;
    private int startsWhenRight;
    private boolean wasCutShort;
    private boolean isConfirmed;

    Confirmation(Harness harness, Backlog backlog, EffectsCheck check, EffectsLearning learning) {
        this.harness = harness;
        this.backlog = backlog;
        this.check = check;
        this.learning = learning;
    }

    void onRight() {
        startsWhenRight = harness.instances().starts();
    }

    /** Returns true if a wait for the usual effects can end before the patience of the test does. */
    boolean isDue() {
        List<Deviation> deviations = check.deviations();
        if (deviations.stream().anyMatch(Deviation::isFinal)) {
            return backlog.isConsumed();
        }
        if (!isDisturbed()) {
            // The cache of Kafka Streams holds output back until the next commit, which takes 30 s by default.
            return backlog.isConsumed()
                    && learning.rest.staysFor(
                            Collections.max(List.of(EffectsLearning.MOST_PATIENT, learning.rest.ample())));
        }
        // Whether a field differs without a fault too is quicker to try than to wait for.
        wasCutShort = !isConfirmed
                && !deviations.isEmpty()
                && deviations.stream().allMatch(Deviation::isOfContent)
                && backlog.isAllCommitted();
        return wasCutShort;
    }

    private boolean isDisturbed() {
        return harness.phase().hasFaults()
                || (harness.readsUncommitted()
                        && harness.input().acknowledged().stream()
                                .anyMatch(input -> input.fate() == InputFate.ABORTED));
    }

    void run() {
        if (isConfirmed || check.normal().isEmpty()) {
            return;
        }
        harness.input().completeRound();
        while (learning.mayLearnAgain()
                && check.normal().filter(this::isOutdated).isPresent()) {
            harness.learnAgain(check::learn);
        }
        check.normal().ifPresent(this::leaveOutWhatNeedsNoFault);
        check.normal().filter(known -> !check.deviations().isEmpty()).ifPresent(this::control);
        check.normal()
                .filter(known -> check.deviations().isEmpty() && overwritten.isEmpty())
                .ifPresent(this::goOn);
    }

    private boolean isOutdated(Normal known) {
        Stock now = check.takeStock();
        return !known.ofUndisturbed(check.deviations()).isEmpty()
                || now.places().values().stream()
                        .anyMatch(place -> learning.mayHaveEffects(place) && known.hasComeLate(place, now));
    }

    /** The trials go on afterwards, since they may find something in the other places. */
    private void leaveOutWhatNeedsNoFault(Normal known) {
        check.takeStock();
        known.ofUndisturbed(check.deviations())
                .forEach(one -> leaveOut(
                        known,
                        one,
                        "the effects of input that was processed without a fault have changed afterwards: "
                                + one.sentence() + ". If each start empties the database, as with"
                                + " ddl-auto=create, keep its data. If the data expires,"));
        while (!check.deviations().isEmpty() && !isDisturbed()) {
            leaveOut(
                    known,
                    check.deviations().get(0),
                    disagreement(check.deviations().get(0).sentence()));
        }
        if (harness.instances().starts() > startsWhenRight
                && !check.deviations().isEmpty()
                && check.deviations().stream().allMatch(one -> one.input() == null)) {
            effectsOfAStart(known)
                    .forEach(one -> leaveOut(
                            known,
                            one,
                            "the application writes data when it starts, even without input: " + one.sentence()
                                    + ". Create that data once, before the verdict, or"));
        }
    }

    private List<Deviation> effectsOfAStart(Normal known) {
        Stock before = check.takeStock();
        int fetches = harness.traffic().fetches();
        harness.instances().leave(0);
        harness.instances().start(0);
        awaitRest();
        // If it has read records again, their effects are what the finding is about.
        return harness.traffic().fetches() > fetches
                ? List.of()
                : known.compare(before, check.takeStock(), before.samples().size());
    }

    private void awaitRest() {
        harness.waits().until(harness.test().patience(), () -> learning.rest.staysFor(learning.rest.ample()));
    }

    /** Compares something no longer. Unless that is only a field, the verdict cannot hold. */
    private void leaveOut(Normal known, Deviation one, String why) {
        if (!one.isOfContent()) {
            notShown(why, one.name());
        }
        if (!known.leaveOut(one, "it cannot be compared, because it does not depend on the input alone")
                || known.isEmpty()) {
            check.giveUp("every effect of the application had to be left out, so nothing can be compared."
                    + " Describe the output with to(...), toSink(...) or expect(...)");
        }
        backlog.compare();
    }

    static String disagreement(String how) {
        return "the effects vary even without a fault: " + how
                + ". The application may have a race, or depend on chance or on earlier input. Compute"
                + " each input only from its number, describe the output with expect(...), or";
    }

    /** A finding in another place would hide the gap, so it is a suspicion too. */
    void notShown(String why, String name) {
        String text = why + " leave it out with ignoring(\"" + name + "\")";
        harness.coverage().notShown(text);
        harness.coverage().suspect(text);
    }

    /** What is unusual about undisturbed input too is no effect of a fault. */
    private void control(Normal known) {
        harness.progress().doing("confirming a finding with more input and no fault");
        List<Deviation> before = check.deviations();
        int inputs = harness.input().sent();
        // The first round after a restart may still show what the application has forgotten.
        List<Deviation> ofControl = sendControl(known).isEmpty() || isStuck() ? List.of() : sendControl(known);
        ofControl.stream().filter(Deviation::isOfContent).forEach(one -> known.leaveOut(one, ""));
        backlog.compare();
        Optional<Deviation> usual = ofControl.stream()
                .filter(one -> !one.isOfContent()
                        && before.stream().anyMatch(first -> first.name().equals(one.name())))
                .findFirst();
        if (usual.isPresent() && !isStuck()) {
            check.giveUp(
                    "after " + inputs + " inputs, the effects differ from those at the start even without a fault: "
                            + usual.get().sentence()
                            + ". If the application has run out of stock or credit, give it more. Otherwise it has not recovered from a fault");
            return;
        }
        before.stream()
                .filter(one -> known.isOverwritten(one.place()) && !known.leavesOut(one))
                .forEach(overwritten::add);
        isConfirmed = true;
        if (wasCutShort) {
            wasCutShort = false;
            backlog.awaitEmpty();
        }
        isConfirmed = !check.deviations().isEmpty() || !overwritten.isEmpty();
    }

    /** Sends a round, and returns how its own effects deviate. */
    private List<Deviation> sendControl(Normal known) {
        Stock start = check.takeStock();
        long startNanos = System.nanoTime();
        learning.sendRounds(1);
        Supplier<List<Deviation>> ofRound =
                () -> known.compare(start, check.takeStock(), start.samples().size());
        Deadline quiet = Deadline.after(learning.rest.ample());
        harness.waits().until(harness.test().patience(), () -> {
            if (!backlog.isConsumed() || !harness.areGroupsStable(true)) {
                quiet.restart();
            }
            return ofRound.get().isEmpty()
                    || quiet.hasPassed()
                    || (isStuck() && Timing.hasPassed(Timing.REBALANCE.plus(learning.rest.ample()), startNanos));
        });
        return ofRound.get();
    }

    /** Returns true if the application does not get past the input, as it would if it turned that down. */
    private boolean isStuck() {
        return harness.test().source() == null && !harness.commits().committed().isEmpty() && !backlog.isAllCommitted();
    }

    /** Lets the totals of the next trial count from here. */
    private void goOn(Normal known) {
        if (known.hasTotals() && known.hasDoubts(check.right(), check.takeStock())) {
            awaitRest();
            harness.coverage()
                    .notChecked(
                            "the sums in some trials",
                            "the application rejected some inputs of these trials, or sent them to a"
                                    + " place for dead letters, so the right sum is unknown");
        }
        Stock now = check.takeStock();
        if (check.deviations().isEmpty()) {
            check.markRight(now);
        }
    }
}
