package io.tidemark.chaos.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.history.ReadRanges.Span;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ReadRangesTest {
    @Test
    void eachOffsetBelongsToTheOldestSpanThatContainsIt() {
        ReadRanges ranges = new ReadRanges(List.of(
                new Span("a", 2, 4),
                new Span("b", 6, 7),
                new Span("empty", 9, 9),
                new Span("c", 3, 5),
                new Span("d", 1, 8),
                new Span("inside", 2, 8),
                new Span("e", 10, 11)));

        assertThat(LongStream.range(0, 12).mapToObj(ranges::firstOver).map(span -> span == null ? "-" : span.lane()))
                .containsExactly("-", "d", "a", "a", "c", "d", "b", "d", "-", "-", "e", "-");
    }
}
