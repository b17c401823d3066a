package io.tidemark.junit5.internal.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class FailureCopyTest {
    @Test
    void onlyAnExceptionWithoutFieldsOfItsOwnIsCopied() {
        SQLException withState = new SQLException("no row", "02000");

        assertThat(FailureCopy.withMessage(withState, "A cause")).isSameAs(withState);
        assertThat(FailureCopy.withMessage(new IllegalStateException("no row"), "A cause"))
                .isExactlyInstanceOf(IllegalStateException.class)
                .hasMessage("A cause.\nno row");
    }
}
