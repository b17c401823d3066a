package io.tidemark.chaos.model;

import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.assertions.TopicAssert;
import io.tidemark.chaos.model.Claims.Claim;
import io.tidemark.chaos.model.Tally.Result;
import io.tidemark.internal.observe.quiet.Obstacle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Tries an assertion after {@code whenProcessed}. It must never pass while an application has work left. And whenever it is refused,
 * each reason must be true.
 */
final class ProcessingChecks {
    private final Trial trial;
    private final Question question;

    private ProcessingChecks(Trial trial, Question question) {
        this.trial = trial;
        this.question = question;
    }

    static void check(Trial trial) {
        Question question = Question.draw(trial);
        List<Claim<TopicAssert>> claims = new ArrayList<>();
        RecordChecks.ofJson(
                new Claims.Statements<>(trial) {
                    @Override
                    void passesIf(boolean holds, String java, Consumer<TopicAssert> assertion) {
                        claims.add(new Claim<>(holds, java, assertion));
                    }
                },
                question.selection().records(trial.applications, question.output()));
        ProcessingChecks checks = new ProcessingChecks(trial, question);
        checks.check(trial.pick(claims.stream().filter(Claim::holds).toList()));
        if (question.isProcessed() && trial.below(3) == 0) {
            checks.check(
                    trial.pick(claims.stream().filter(claim -> !claim.holds()).toList()));
        }
        new ShortcutChecks(trial, question).checkProof();
    }

    private void check(Claim<TopicAssert> claim) {
        String java = question.java() + "." + claim.java();
        Throwable thrown = answer(claim, java);
        if (question.isOutOfSight()) {
            return;
        }
        boolean isTrue = claim.holds() && question.isProcessed();
        if (thrown == null && !isTrue) {
            throw failure(
                    "assertThrows(AssertionError.class, () -> " + java + ")",
                    "The assertion must fail, but passes",
                    null);
        } else if (thrown == null) {
            question.between().forEach(Application::ruleOutTheRest);
            new ShortcutChecks(trial, question).checkKey();
        } else if (!(thrown instanceof AssertionError)
                || (isTrue && Reasons.of(thrown).isEmpty())) {
            throw failure(java, "The assertion fails without a reason", thrown);
        }
        if (!question.isProcessed()) {
            Reasons.of(thrown)
                    .flatMap(obstacles -> Trap.behind(obstacles, trial.applications))
                    .ifPresent(trial.traps::add);
        }
        Result ofTrue = thrown == null ? Result.TRUE_AND_PASSED : Result.TRUE_AND_REFUSED;
        trial.tally.add(TopicAssert.class, java, isTrue ? ofTrue : Result.FALSE_AND_REJECTED);
    }

    /** Returns what the assertion throws once the work that is under way in the cluster, such as a marker, has ended. */
    private @Nullable Throwable answer(Claim<TopicAssert> claim, String java) {
        AtomicReference<Throwable> thrown = new AtomicReference<>();
        Reasons reasons = new Reasons(question);
        try {
            Wire.until("an answer without an untrue reason", () -> {
                thrown.set(catchThrowable(() -> claim.assertion().accept(question.start())));
                return Optional.ofNullable(thrown.get())
                        .flatMap(Reasons::of)
                        .map(reasons::areTrue)
                        .orElse(true);
            });
        } catch (ConditionTimeoutException e) {
            List<Obstacle> untrue = Reasons.of(thrown.get()).orElseThrow().stream()
                    .filter(obstacle -> !reasons.isTrue(obstacle))
                    .toList();
            throw failure(java, "The assertion is refused for untrue reasons: " + untrue, thrown.get());
        }
        return thrown.get();
    }

    private AssertionError failure(String java, String message, @Nullable Throwable cause) {
        trial.transcript.add(java);
        return new AssertionError(message, cause);
    }
}
