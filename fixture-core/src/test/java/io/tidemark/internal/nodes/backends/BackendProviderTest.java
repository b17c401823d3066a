package io.tidemark.internal.nodes.backends;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.api.Test;

class BackendProviderTest {
    @Test
    void namesTheDependencyOfAMissingBackend() {
        assertThatIllegalStateException()
                .isThrownBy(() -> BackendProvider.create("clouds", "io.tidemark:tidemark-clouds"))
                .withMessage("The backend [clouds] is not on the class path: add the dependency"
                        + " io.tidemark:tidemark-clouds to the tests");
    }
}
