package io.tidemark.internal.observe.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class MetricsTableTest {
    private static final Path PAGE = Path.of("..", "samples", "docs", "broker-features.md");
    private static final String START = "<!-- metrics -->\n";
    private static final String END = "<!-- end of metrics -->";

    @Test
    void thePageListsEveryMetric() throws IOException {
        StringBuilder table = new StringBuilder("| metric | meaning |\n|---|---|\n");
        for (ServedMetric metric : ServedMetric.values()) {
            table.append("| `").append(metric.metricName()).append("` | ");
            table.append(metric.help(), 0, metric.help().length() - 1).append(" |\n");
        }
        String page = Files.readString(PAGE).replace("\r\n", "\n");

        assertThat(page.substring(page.indexOf(START) + START.length(), page.indexOf(END)))
                .as("the table of metrics in %s; copy the right one there", PAGE)
                .isEqualTo(table.toString());
    }
}
