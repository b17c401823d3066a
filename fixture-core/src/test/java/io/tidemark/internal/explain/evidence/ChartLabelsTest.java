package io.tidemark.internal.explain.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ChartLabelsTest {
    @Test
    void tellsTwoLabelsApartWhereverTheyDiffer() {
        String letters = "\uD83D\uDE00";
        for (int before = 0; before < 30; before++) {
            for (int after = 0; after < 30; after++) {
                String start = letters.repeat(before);
                String end = "x".repeat(after);
                List<String> texts =
                        IntStream.of(1, 2).mapToObj(n -> start + n + end).toList();
                ChartLabels labels = new ChartLabels(texts, 13);

                assertThat(texts.stream().map(labels::shortened))
                        .doesNotHaveDuplicates()
                        .allMatch(label -> label.codePoints().count() <= 13);
            }
        }
    }

    @Test
    void keepsTheBeginningOfALabelThatIsLikeNoOther() {
        ChartLabels labels = new ChartLabels(List.of("billing-service-1", "shop"), 13);

        assertThat(labels.shortened("billing-service-1")).isEqualTo("billing-serv\u2026");
        assertThat(labels.shortened("shop")).isEqualTo("shop");
    }
}
