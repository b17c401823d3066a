package io.tidemark.internal.content.logged;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.internal.support.failures.CauseChain;
import org.junit.jupiter.api.Test;

class RootCauseTest {
    @Test
    void theRootOfALongChainIsQuoted() {
        Throwable error = new IllegalStateException("the root");
        for (int i = 0; i < 50; i++) {
            error = new RuntimeException("wrapper", error);
        }

        assertThat(LoggedError.quote(error)).contains("the root");
    }

    @Test
    void aChainThatIsACircleEnds() {
        Throwable first = new IllegalStateException("first");
        Throwable second = new IllegalStateException("second", first);
        first.initCause(second);

        assertThat(CauseChain.of(first)).containsExactly(first, second);
    }

    @Test
    void aShortenedMessageKeepsItsEndButNotThatOfASecret() {
        String message =
                "Listener " + "of orders ".repeat(20) + "has password=" + "canary".repeat(20) + " failed; no customer";

        assertThat(RootCause.shortened(message, 60))
                .hasSize(60)
                .startsWith("Listener of")
                .endsWith("failed; no customer")
                .doesNotContain("canary");
    }
}
