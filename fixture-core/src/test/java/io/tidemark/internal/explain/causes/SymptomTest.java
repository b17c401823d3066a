package io.tidemark.internal.explain.causes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.internal.explain.causes.Symptom.Kind;
import io.tidemark.internal.nodes.account.Mismatch;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;
import org.hamcrest.MatcherAssert;
import org.hamcrest.Matchers;
import org.junit.jupiter.api.Test;

/** The failures are those of the real assertion libraries. */
class SymptomTest {
    private final List<String> none = List.of();
    private final List<String> one = List.of("order-1");
    private final List<String> two = List.of("order-1", "order-2");

    @Test
    void tooLittleOrAWaitInVainIsALack() {
        assertThat(kindsOf(
                        () -> assertEquals(2, one.size()),
                        () -> assertEquals(two, one),
                        () -> assertTrue(none.contains("order-1")),
                        () -> assertNotNull(System.getProperty("no such property")),
                        () -> assertThat(one).hasSize(2),
                        () -> assertThat((long) one.size()).isEqualTo(2L),
                        () -> assertThat(one).containsExactlyElementsOf(two),
                        () -> assertThat(none).isNotEmpty(),
                        () -> MatcherAssert.assertThat(one.size(), Matchers.is(2)),
                        () -> assertNotNull(none.iterator().next()),
                        () -> Awaitility.await()
                                .dontCatchUncaughtExceptions()
                                .pollDelay(Duration.ZERO)
                                .atMost(Duration.ofMillis(1))
                                .until(one::isEmpty)))
                .containsOnly(Kind.LACK);
    }

    @Test
    void tooMuchIsAnExcess() {
        assertThat(kindsOf(
                        () -> assertEquals(1, two.size()),
                        () -> assertEquals(one, two),
                        () -> assertThat(two).hasSize(1),
                        () -> assertThat(two).containsExactly("order-2"),
                        () -> assertThat(one).isEmpty()))
                .containsOnly(Kind.EXCESS);
    }

    @Test
    void aSingleValueThatDiffersIsNeitherALackNorAnExcess() {
        assertThat(kindsOf(
                        () -> assertEquals("order-2", one.get(0)),
                        () -> assertThat(one.get(0)).isEqualTo("order-2"),
                        () -> assertThat(one.get(0)).endsWith("2"),
                        () -> MatcherAssert.assertThat(one.get(0), Matchers.is("order-2")),
                        () -> assertEquals(2.5, one.size() + 0.5)))
                .containsOnly(Kind.VALUE);
    }

    @Test
    void anotherListOrTheCountOfALatchCanBeEither() {
        assertThat(kindsOf(
                        () -> assertEquals(two, List.of("order-2", "order-1")),
                        () -> assertEquals(0, one.size()),
                        () -> assertThat(one).containsExactly("order-2", "order-3")))
                .containsOnly(Kind.OTHER);
    }

    @Test
    void aListWithAsManyUnexpectedElementsAsMissingOnesHasWrongValues() {
        assertThat(kindsOf(
                        () -> assertThat(one).containsExactly("order-2"),
                        () -> assertThat(two).containsExactlyInAnyOrder("order-3", "order-4"),
                        () -> assertThat(one).containsOnly("order-2")))
                .containsOnly(Kind.VALUE);
    }

    @Test
    void aMissingFileIsUnrelatedAlsoAsACause() {
        assertThat(kindsOf(() -> {
                    throw new UncheckedIOException(new NoSuchFileException("expected.txt"));
                }))
                .containsOnly(Kind.UNRELATED);
    }

    @Test
    void theValuesOfAMismatchAreNeitherCountsNorTopics() {
        Symptom symptom = Symptom.of(new Mismatch.Values("bills", 1, List.of("30", "orders"), none));

        assertThat(symptom.kind()).isEqualTo(Kind.LACK);
        assertThat(symptom.counts()).contains(new Symptom.Counts(3, 1));
        assertThat(Stream.of("bills", "orders").filter(symptom::isAbout)).containsExactly("bills");
    }

    @Test
    void eachMismatchHasItsKind() {
        assertThat(Stream.of(
                                new Mismatch.Count("bills", 0, 1),
                                new Mismatch.Values("bills", 1, none, one),
                                new Mismatch.Values("bills", 1, two, one),
                                new Mismatch.State("bills"),
                                new Mismatch.Absent("bills"),
                                new Mismatch.Rejected("bills", 0, new AssertionError("wrong")))
                        .map(mismatch -> Symptom.of(mismatch).kind()))
                .containsExactly(Kind.EXCESS, Kind.EXCESS, Kind.OTHER, Kind.OTHER, Kind.LACK, Kind.LACK);
    }

    private static List<Kind> kindsOf(ThrowingCallable... failing) {
        return Stream.of(failing)
                .map(code -> {
                    StringWriter trace = new StringWriter();
                    catchThrowable(code).printStackTrace(new PrintWriter(trace));
                    return Symptom.of(trace.toString()).kind();
                })
                .toList();
    }
}
