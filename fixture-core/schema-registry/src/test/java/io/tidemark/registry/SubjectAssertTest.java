package io.tidemark.registry;

import static io.tidemark.registry.Schemas.EMPTY;
import static io.tidemark.registry.Schemas.WITHOUT_DEFAULT;
import static io.tidemark.registry.Schemas.WITH_DEFAULT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.registry.schema.Compatibility;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class SubjectAssertTest {
    private final SubjectHandle subject = new SubjectHandle(MemoryLog.newStore(), "s");

    @Test
    void passesAndRegistersNothing() {
        assertThat(subject).doesNotExist();
        subject.register(EMPTY);

        assertThat(subject)
                .accepts(WITH_DEFAULT)
                .refuses(WITHOUT_DEFAULT, "MISSING_DEFAULT")
                .keepsConsumersWorkingWith(WITHOUT_DEFAULT)
                .hasCompatibility(Compatibility.BACKWARD)
                .hasLatestSchema(EMPTY)
                .hasVersions(1);
    }

    @Test
    void failsWithWhatItFound() {
        fails(it -> it.accepts(EMPTY), "to exist");
        subject.register(WITHOUT_DEFAULT);

        fails(SubjectAssert::doesNotExist, "it has [1]");
        fails(it -> it.accepts(EMPTY, Compatibility.NONE), "checks nothing");
        fails(it -> it.keepsConsumersWorkingWith(EMPTY), "version 1 cannot read");
        fails(it -> it.refuses(EMPTY, "TYPE"), "BACKWARD accepts it");
        fails(it -> it.hasLatestSchema(EMPTY), WITHOUT_DEFAULT.text());
        fails(it -> it.hasCompatibility(Compatibility.FULL), "it has BACKWARD");
    }

    private void fails(Consumer<SubjectAssert> assertion, String message) {
        assertThatThrownBy(() -> assertion.accept(assertThat(subject)))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(message);
    }
}
