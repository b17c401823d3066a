package io.tidemark.chaos.internal.proxy.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyPatternTest {
    @ParameterizedTest
    @CsvSource({
        "order:17, order:#, false",
        "balance:c1260000, balance:c#, false",
        "feed:decade, feed:decade, false",
        "bill:123e4567-e89b-12d3-a456-426614174000, bill:#, false",
        "bill:123e4567e89b12d3a456426614174000, bill:#, true",
        "bill_9f3a7c01:state, bill_#:state, true",
        "bill:01ARZ3NDEKTSV4RRFFQ69G5FAV, bill:#, true"
    })
    void replacesTheIdsOfAKey(String key, String pattern, boolean hasNewId) {
        assertThat(KeyPattern.of(key)).returns(pattern, KeyPattern::name).returns(hasNewId, KeyPattern::hasNewId);
    }

    @Test
    void otherKeysShowThatAWordIsAHexadecimalId() {
        KeyPattern key = KeyPattern.of("bill:a1234567");

        assertThat(key.nameAmong(Set.of())).isEqualTo("bill:a#");
        assertThat(key.nameAmong(Set.of("bill:#"))).isEqualTo("bill:#");
    }

    @Test
    void prefixHasNoWildcard() {
        assertThat(KeyPattern.of("a[b]:1").prefix()).isEqualTo("a");
    }
}
