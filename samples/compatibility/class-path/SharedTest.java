import static org.awaitility.Awaitility.await;

import io.netty.buffer.Unpooled;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;

class SharedTest {
    /** Soft assertions need Byte Buddy. */
    @Test
    void usesLibrariesThatComeWithTidemark() {
        int read = await().forever().until(() -> Unpooled.copyInt(7).readInt(), any -> true);

        SoftAssertions.assertSoftly(softly -> softly.assertThat(read).isEqualTo(7));
    }
}
