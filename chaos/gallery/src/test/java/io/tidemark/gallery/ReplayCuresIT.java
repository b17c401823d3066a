package io.tidemark.gallery;

import static io.tidemark.gallery.Application.plain;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.injection.Cure;
import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.gallery.plain.Remedies;
import io.tidemark.requests.FaultKind;
import java.util.Collections;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a replay prints each cure for a wrong application, and that the application gets a better guarantee with that cure. */
@Tag("long")
@Isolated
@Execution(ExecutionMode.SAME_THREAD)
class ReplayCuresIT {
    private static final String KINDS = "tidemark.replay.faults";

    /** The correct form of the application differs from the wrong one by the cure. */
    private record Patient(Cure cure, Pair pair, Application application, FaultKind kind) {
        Patient(Cure cure, Pair pair, FaultKind kind) {
            this(cure, pair, pair.application, kind);
        }

        @Override
        public String toString() {
            return cure + " for " + pair + " under " + kind.text();
        }
    }

    /** Returns an application for each condition in {@code ReplayCure}. A later stage that reads uncommitted is in {@code PromisesIT}. */
    static Stream<Patient> patients() {
        return Stream.of(
                        new Patient(Cure.COMMIT_LAST, Pair.LAST_VALUE, FaultKind.CRASH),
                        new Patient(Cure.COMMIT_LAST, Pair.IDEMPOTENT_CONSUMER, FaultKind.CRASH),
                        new Patient(
                                Cure.CHECK_SENDS,
                                Pair.UNCHECKED_FLUSH,
                                plain(Remedies::unawaitedSend),
                                FaultKind.CRASH),
                        new Patient(Cure.RETRY_AFTER_ERROR, Pair.SWALLOWED_ERROR, FaultKind.ERROR),
                        new Patient(
                                Cure.UNLIMITED_RETRIES,
                                Pair.SWALLOWED_ERROR,
                                plain(Remedies::threeAttempts),
                                FaultKind.OUTAGE),
                        new Patient(Cure.UNLIMITED_RETRIES, Pair.SPRING_ERROR_HANDLER, FaultKind.OUTAGE),
                        new Patient(Cure.UNIQUE_KEY, Pair.LOCAL_MEMORY, FaultKind.CRASH),
                        new Patient(Cure.UNIQUE_KEY, Pair.UPSERT, plain(Remedies::readThenWrite), FaultKind.CRASH),
                        new Patient(Cure.IDEMPOTENCY_HEADER, Pair.FRESH_IDEMPOTENCY_KEY, FaultKind.CRASH),
                        new Patient(
                                Cure.ONE_TRANSACTION,
                                Pair.TRANSACTIONS,
                                plain(Remedies::noTransaction),
                                FaultKind.CRASH),
                        new Patient(Cure.ONE_TRANSACTION, Pair.STREAMS_REPARTITION, FaultKind.CRASH),
                        new Patient(Cure.OFFSETS_IN_TRANSACTION, Pair.OFFSETS_OUTSIDE_TRANSACTION, FaultKind.CRASH))
                .filter(patient -> Pair.chosen().anyMatch(patient.pair()::equals))
                .filter(patient ->
                        patient.cure().name().matches(System.getProperty("io.tidemark.gallery.cures", ".*")));
    }

    @AfterEach
    void tryAllKinds() {
        System.clearProperty(KINDS);
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("patients")
    void aCureGivesABetterGuarantee(Patient patient) throws Exception {
        System.setProperty(KINDS, patient.kind().text());

        Replayed wrong = ReplaysIT.replay(patient.pair(), patient.application(), "wrong");
        assertThat(wrong.result().runs().stream()
                        .flatMap(run -> run.violations().stream())
                        .map(violation -> violation.cause().cure())
                        .filter(text -> !text.isEmpty()))
                .as("%s", wrong)
                .isNotEmpty()
                .allSatisfy(text -> assertThat(text)
                        .containsIgnoringCase(patient.cure()
                                .text("", Cure.Framework.NONE, false)
                                .split("\\. ", -1)[0]));

        Replayed cured = ReplaysIT.replay(patient.pair(), patient.application(), "correct");
        assertThat(cured.result().obstacle()).isEmpty();
        assertThat(worstOf(cured)).as("%s", cured).isLessThan(worstOf(wrong));
    }

    private static Guarantee worstOf(Replayed replayed) {
        return Collections.max(replayed.guarantees().values());
    }
}
