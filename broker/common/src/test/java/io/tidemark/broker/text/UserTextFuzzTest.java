package io.tidemark.broker.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.rules.FuzzInputs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Bytes are refused with a line, or become a text without CR; properties are refused with a line too. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
public class UserTextFuzzTest {
    public static void fuzzerTestOneInput(byte[] input) {
        try {
            String text = UserText.decode(input);
            assertThat(text).doesNotContain("\r", "\0").isEqualTo(UserText.decodeAscii(input));
        } catch (IOException e) {
            assertThat(e.getMessage()).startsWith("line ");
        }
        try {
            UserText.properties(input);
        } catch (IOException e) {
            assertThat(e.getMessage()).startsWith("line ");
        }
    }

    private static List<byte[]> examples() {
        return Stream.of(
                        StandardCharsets.UTF_8,
                        StandardCharsets.UTF_16,
                        StandardCharsets.UTF_16LE,
                        StandardCharsets.ISO_8859_1)
                .map("a=Zürich\\\r\n  \\u00e9\r# €\nb: 1"::getBytes)
                .toList();
    }

    @Test
    void passesItsExamplesAndFindings() throws Exception {
        FuzzInputs.replay(UserTextFuzzTest.class, UserTextFuzzTest::fuzzerTestOneInput, examples());
    }
}
