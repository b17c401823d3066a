package io.tidemark.chaos.internal.engine.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UncommittedTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            silent,                       false, -1, false, false, true
            seeks back to a later record, false, 11, false, false, true
            seeks back to the first one,  false, 10, false, false, false
            gone,                         true,  -1, false, false, false
            retries in memory,            false, -1, true,  false, false
            commits in a retry topic,     false, -1, false, true,  false
            """)
    void onlyEvidenceRulesOutADroppedRecord(
            String consumer, boolean isGone, long retried, boolean retries, boolean circulates, boolean mayBeDropped) {
        assertThat(new Uncommitted(10, isGone, retried, retries, circulates).mayBeDropped())
                .as(consumer)
                .isEqualTo(mayBeDropped);
    }
}
