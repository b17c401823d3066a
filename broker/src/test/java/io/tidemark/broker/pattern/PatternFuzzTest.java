package io.tidemark.broker.pattern;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.rules.FuzzInputs;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A pattern is refused, or it is compiled and matched within the heap, the stack and the time. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
public class PatternFuzzTest {
    public static void fuzzerTestOneInput(byte[] input) {
        String text = new String(input, StandardCharsets.UTF_8);
        try {
            BoundedPattern.ofRe2(text).matches("orders-of-2024.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa");
        } catch (PatternSyntaxException e) {
            assertThat(e.getDescription()).isNotBlank();
        }
        try {
            BoundedPattern.ofJava(text).matches("CN=aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa,O=shop");
        } catch (PatternSyntaxException e) {
            assertThat(e.getDescription()).isNotBlank();
        }
    }

    private static List<byte[]> examples() {
        return Stream.of(
                        "((a{100}){10,20}|\\pL+?){2,}",
                        "(?i)(?P<n>[[:alpha:]\\x{100}-\\x{200}]*)\\Q(\\E$",
                        "^CN=(?!b)(.*?),[a-z&&[^b]]\\1")
                .map(text -> text.getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    @Test
    void passesItsExamplesAndFindings() throws Exception {
        FuzzInputs.replay(PatternFuzzTest.class, PatternFuzzTest::fuzzerTestOneInput, examples());
    }
}
