package io.tidemark.chaos.internal.replay.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeDistancesTest {
    private static final Instant TRIAL = Runs.FIRST.plusSeconds(600);

    @ParameterizedTest
    @CsvSource({
        "P30D, P60D, CHANGED",
        "P60D, P90D, CHANGED",
        "P60D, P30D, CHANGED",
        "PT1H, PT2H, CHANGED",
        "PT3M, PT6M, reports NOT_SEEN",
        "P1D, PT5M, reports NOT_SEEN",
        "PT9H, PT10H, reports NOT_SEEN"
    })
    void onlyAnotherLongPeriodIsHarm(Duration usual, Duration actual, String result) {
        assertThat(findings(usual, actual, Instant::toString))
                .singleElement()
                .asString()
                .startsWith(result);
    }

    @ParameterizedTest
    @CsvSource({"PT0S, PT0S", "PT0S, PT120S", "P30D, P30DT119S", "PT9H, PT9H1M", "PT0S, PT1H", "PT0S, P1D"})
    void clockMayBeReadAtAnyMomentAndThePresentMayBePostponed(Duration usual, Duration actual) {
        assertThat(findings(usual, actual, Instant::toString)).isEmpty();
        assertThat(findings(usual, actual, time -> time.truncatedTo(ChronoUnit.MINUTES)))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "KILL, PT1H, 1, CHANGED",
        "KILL, PT1H, 2, reports NOT_SEEN",
        "SERVICE_ERROR, PT1H, 1, reports NOT_SEEN",
        "KILL, PT1H, 7200, reports NOT_SEEN",
        "KILL, P1D, 2, reports NOT_SEEN",
        "SERVICE_ERROR, P30D, 1, CHANGED"
    })
    void doubledPeriodMayBeABackOffAfterAnErrorOrAFurtherAttempt(
            ClientFault fault, Duration usual, int attempts, String result) {
        assertThat(Runs.findings(
                        fault,
                        run -> {
                            Instant start = Runs.FIRST.plusSeconds(55L * run);
                            return run(start, 3, start.plus(usual) + ";attempts=1");
                        },
                        run(TRIAL, 3, TRIAL.plus(usual.multipliedBy(2)) + ";attempts=" + attempts),
                        "shop.attempts"))
                .singleElement()
                .asString()
                .startsWith(result);
    }

    @Test
    void readsEachFormOfATime() {
        List<Function<Instant, Object>> forms = List.of(
                Instant::toEpochMilli,
                Instant::getEpochSecond,
                time -> time.toEpochMilli() * 1_000,
                time -> time.getEpochSecond() + ".25",
                time -> time.atOffset(ZoneOffset.ofHours(9)),
                time -> LocalDateTime.ofInstant(time, ZoneId.systemDefault()),
                DateTimeFormatter.ofPattern("yyyyMMddHHmmss").withZone(ZoneId.systemDefault())::format);

        assertThat(forms)
                .allSatisfy(form -> assertThat(findings(Duration.ofDays(30), Duration.ofDays(60), form))
                        .singleElement()
                        .asString()
                        .matches("CHANGED: until is (59|60) days after the run instead of (29|30) days after it"));
    }

    @Test
    void distanceThatVariesWithoutAFaultIsNotCompared() {
        assertThat(Runs.findings(
                        run -> run(Runs.FIRST, 3, Runs.FIRST.plus(Duration.ofDays(30 + run))),
                        run(TRIAL, 3, TRIAL.plus(Duration.ofDays(62)))))
                .isEmpty();
    }

    @Test
    void laterLookAtTheSameContentIsEqual() {
        assertThat(run(TRIAL, 1, "a")).isEqualTo(run(TRIAL, 2, "a")).isNotEqualTo(run(TRIAL, 1, "b"));
    }

    private static List<String> findings(Duration usual, Duration actual, Function<Instant, Object> form) {
        return Runs.findings(
                run -> {
                    Instant start = Runs.FIRST.plusSeconds(55L * run);
                    return run(start, 3, form.apply(start.plus(usual)));
                },
                run(TRIAL, 120, form.apply(TRIAL.plus(actual))));
    }

    private static Outcome run(Instant start, int seconds, Object time) {
        return new Outcome(
                Runs.records("until=" + time).places(),
                List.of(),
                Outcome.DeadLetters.NONE,
                Map.of(),
                Map.of(),
                start,
                start.plusSeconds(seconds),
                List.of(),
                false);
    }
}
