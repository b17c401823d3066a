package io.tidemark.chaos.internal.replay;

import static io.tidemark.requests.FaultKind.CRASH;
import static io.tidemark.requests.FaultKind.ERROR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.requests.FaultKind;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuiteLimitsTest {
    private static SuiteLimits with(String name, String value) {
        Properties settings = new Properties();
        settings.setProperty("tidemark.replay." + name, value);
        return new SuiteLimits(settings);
    }

    @ParameterizedTest
    @CsvSource({
        "limit.seconds, 0",
        "limit.seconds, 5m",
        "limit.seconds, 99999999999999999999",
        "prune, no",
        "faults, kill",
        "faults, 'crash,'"
    })
    void wrongValueIsNamed(String name, String value) {
        assertThatThrownBy(() -> with(name, value))
                .hasMessageStartingWith("tidemark.replay." + name + " is [" + value + "]. Set it to");
    }

    @Test
    void theKindsOfTheRunNeverTakeThePlaceOfAGuardedOne() {
        assertThat(with("faults", "").kindsFor(Set.of(CRASH))).containsOnly(CRASH);
        assertThat(with("faults", "").kindsFor(Set.of())).containsOnly(FaultKind.values());
        assertThat(with("faults", "all").kindsFor(Set.of(CRASH))).containsOnly(FaultKind.values());
        assertThat(with("faults", " Crash ,error").kindsFor(Set.of())).containsOnly(CRASH, ERROR);
        assertThat(with("faults", "crash").kindsFor(Set.of(CRASH, ERROR))).containsOnly(CRASH, ERROR);
        assertThat(with("faults", "error").kindsFor(Set.of(CRASH))).containsOnly(CRASH, ERROR);
    }

    @Test
    void namedFaultIsNeverPruned() {
        SuiteLimits limits = with("fault", " a kill after request to db (insert into...");

        assertThat(limits.fault).isEqualTo("a kill after request to db (insert into");
        assertThat(limits.prunes).isFalse();
    }

    @Test
    void placesToIgnoreAreSeparatedByCommas() {
        assertThat(with("ignoring", "audit, POST /mails.body.id,").ignored)
                .containsOnly("audit", "POST /mails.body.id");
    }
}
