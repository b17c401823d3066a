package io.tidemark.broker.pattern;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BoundedPatternTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "pay-[0-9]+ pay-17",
                "(?i)PAY.* pay-17",
                "(?P<kind>pay|tip)-\\d{2,}? tip-17",
                "\\Qa*+(?=\\E\\++ a*+(?=++",
                "[(?=*+]+ +*(",
                "[]a]+ ]a",
                "[[:alpha:]._-]{1,249} orders",
                "\\x{1000}{2} \u1000\u1000"
            })
    void readsTheSyntaxOfRe2(String pattern, String text) {
        assertThat(BoundedPattern.ofRe2(pattern).matches(text)).isTrue();
        assertThat(BoundedPattern.ofRe2(pattern).matches("~" + text)).isFalse();
        assertThat(BoundedPattern.ofRe2(pattern).isFoundIn("~" + text)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"(a)\\1", "(?=a)a", "(?<!a)b", "(?>a)", "a*+", "a{2}+", "\\G", "(", ")", "[", "\\", "a{1001}"})
    void refusesWhatRe2Lacks(String pattern) {
        assertThatExceptionOfType(PatternSyntaxException.class).isThrownBy(() -> BoundedPattern.ofRe2(pattern));
    }

    @Test
    void refusesWhatWouldExhaustTheHeapOrTheStack() {
        Map.of(
                        "((a{1000}){1000}){1000}",
                        "50000 operations",
                        "a{1000}(?i){1000}(?i){1000}",
                        "50000 operations",
                        "a{1000}\\Q\\E{1000}\\Q\\E{1000}",
                        "50000 operations",
                        "(a{1000}[[:alpha:])]){1000}",
                        "50000 operations",
                        "(".repeat(10_000) + "a" + ")".repeat(10_000),
                        "100 groups inside each other",
                        "a?".repeat(10_000),
                        "2000 choices",
                        "((a?){100}){100}",
                        "2000 choices",
                        "\\pL".repeat(10_000),
                        "500 Unicode classes",
                        "a".repeat(40_000),
                        "32767 characters")
                .forEach((pattern, limit) -> {
                    assertThatExceptionOfType(PatternSyntaxException.class)
                            .isThrownBy(() -> BoundedPattern.ofRe2(pattern))
                            .withMessageContaining("more than " + limit)
                            .satisfies(e -> assertThat(e.getMessage()).hasSizeLessThan(400));
                    assertThatExceptionOfType(PatternSyntaxException.class)
                            .isThrownBy(() -> BoundedPattern.ofJava(pattern));
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"(?i)\u1C80", "(?si:[a-\\x{2000}])"})
    void refusesLettersWhoseOtherCaseRe2NeverFinds(String pattern) {
        assertThatExceptionOfType(PatternSyntaxException.class)
                .isThrownBy(() -> BoundedPattern.ofRe2(pattern))
                .withMessageContaining("U+1C80");
    }

    @Test
    void largestPatternsFitIntoThreeQuartersOfAUsualStack() throws Exception {
        List<String> largest = List.of(
                "a?".repeat(PatternSize.MAX_CHOICES),
                "(a?){666}",
                "a{0,500}".repeat(4),
                "(".repeat(PatternSize.MAX_DEPTH) + "a" + ")*".repeat(PatternSize.MAX_DEPTH),
                IntStream.range(1, 240).mapToObj("a"::repeat).collect(Collectors.joining("|")),
                IntStream.range(0, 1000).mapToObj(i -> i + "-orders-of-a-shop|").collect(Collectors.joining()) + "aaa");
        FutureTask<Boolean> matching = new FutureTask<>(() -> largest.stream()
                .allMatch(pattern -> BoundedPattern.ofRe2(pattern).matches("aaa")));

        new Thread(null, matching, "small-stack", 768 * 1024).start();

        assertThat(matching.get()).isTrue();
    }

    @Test
    void refusesWhatTheCompilerHasNoStackFor() {
        FutureTask<BoundedPattern> compiling = new FutureTask<>(() -> BoundedPattern.ofRe2("(a{0,999}b){0,1}a{0,990}"));
        BoundedPattern.ofRe2("(a{0,9}b){0,1}");

        new Thread(null, compiling, "least-stack", 1).start();

        // The least size of a stack depends on the system.
        assertThat(catchThrowable(compiling::get))
                .satisfiesAnyOf(
                        failure -> assertThat(failure).isNull(),
                        failure -> assertThat(failure).hasCauseInstanceOf(PatternSyntaxException.class));
    }

    @Test
    void matchesInLinearTimeWhereTheJdkWouldNotEnd() {
        BoundedPattern pattern = BoundedPattern.ofJava("(.*a){25}");

        assertThat(pattern.matches("a".repeat(60) + "b")).isFalse();
        assertThat(pattern.matches("a".repeat(60))).isTrue();
    }

    @Test
    void keepsTheMeaningOfWhatOnlyJavaHas() {
        assertThat(BoundedPattern.ofJava("(?!admin).*").matches("billing")).isTrue();
        assertThat(BoundedPattern.ofJava("(?!admin).*").matches("admin-1")).isFalse();
        assertThat(BoundedPattern.ofJava("[a-z&&[^b]]").matches("a")).isTrue();
        assertThat(BoundedPattern.ofJava("[a-z&&[^b]]").matches("b")).isFalse();
        assertThat(BoundedPattern.ofJava("(.)\\1").replaceFirst("abbc", "<$1>")).isEqualTo("a<b>c");
    }

    @Test
    void stopsTheJdkWhereOnlyItCanMatch() {
        assertThatExceptionOfType(PatternSyntaxException.class)
                .isThrownBy(() -> BoundedPattern.ofJava("(?!b)(.*a){25}c").isFoundInOrFail("a".repeat(60)))
                .withMessageContaining("more than 1000000 reads");
        assertThat(BoundedPattern.ofJava("(?!b)(.*a){25}").matches("a".repeat(60) + "b"))
                .isFalse();
        assertThat(BoundedPattern.ofJava("(?!b)(a|bc)*x").matches("a".repeat(100_000)))
                .isFalse();
    }
}
