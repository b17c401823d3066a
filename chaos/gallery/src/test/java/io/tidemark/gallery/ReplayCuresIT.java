package io.tidemark.gallery;

import static io.tidemark.gallery.Application.plain;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.replay.ReplayCure;
import io.tidemark.chaos.internal.replay.comparison.Guarantee;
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
    private record Patient(Pair pair, Application application, FaultKind kind) {
        Patient(Pair pair, FaultKind kind) {
            this(pair, pair.application, kind);
        }
    }

    /** A new cure does not compile without a case. */
    private static Patient patientOf(ReplayCure cure) {
        return switch (cure) {
            case FINISH_FIRST -> new Patient(Pair.LAST_VALUE, FaultKind.CRASH);
            case AWAIT_SEND -> new Patient(Pair.UNCHECKED_FLUSH, plain(Remedies::unawaitedSend), FaultKind.CRASH);
            case FINISH_ON_REDELIVERY -> new Patient(Pair.IDEMPOTENT_CONSUMER, FaultKind.CRASH);
            case RETRY -> new Patient(Pair.SWALLOWED_ERROR, FaultKind.ERROR);
            case UNLIMITED_RETRIES ->
                new Patient(Pair.SWALLOWED_ERROR, plain(Remedies::threeAttempts), FaultKind.OUTAGE);
            case UNLIMITED_RETRIES_IN_SPRING -> new Patient(Pair.SPRING_ERROR_HANDLER, FaultKind.OUTAGE);
            case UNIQUE_KEY -> new Patient(Pair.LOCAL_MEMORY, FaultKind.CRASH);
            case IDEMPOTENCY_KEY -> new Patient(Pair.FRESH_IDEMPOTENCY_KEY, FaultKind.CRASH);
            case KAFKA_TRANSACTION -> new Patient(Pair.TRANSACTIONS, plain(Remedies::noTransaction), FaultKind.CRASH);
            case STREAMS_GUARANTEE -> new Patient(Pair.STREAMS_REPARTITION, FaultKind.CRASH);
        };
    }

    static Stream<ReplayCure> cures() {
        return Stream.of(ReplayCure.values())
                .filter(cure -> Pair.chosen().anyMatch(patientOf(cure).pair()::equals))
                .filter(cure -> cure.name().matches(System.getProperty("tidemark.gallery.cures", ".*")));
    }

    @AfterEach
    void tryAllKinds() {
        System.clearProperty(KINDS);
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("cures")
    void aCureGivesABetterGuarantee(ReplayCure cure) throws Exception {
        Patient patient = patientOf(cure);
        System.setProperty(KINDS, patient.kind().text());

        Replayed wrong = ReplaysIT.replay(patient.pair(), patient.application(), "wrong");
        assertThat(wrong.result().bursts().stream()
                        .flatMap(burst -> burst.explained().values().stream())
                        .map(violation -> violation.cause().cure())
                        .filter(text -> !text.isEmpty()))
                .as("%s", wrong)
                .containsOnly(cure.text());

        Replayed cured = ReplaysIT.replay(patient.pair(), patient.application(), "correct");
        assertThat(cured.result().obstacle()).isEmpty();
        assertThat(worstOf(cured)).as("%s", cured).isLessThan(worstOf(wrong));
    }

    private static Guarantee worstOf(Replayed replayed) {
        return Collections.max(replayed.guarantees().values());
    }
}
