package io.tidemark.samples;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the tables of options in {@code docs/clusters.md} with the annotations. */
class DocsOptionsTest {
    @ParameterizedTest
    @ValueSource(classes = {KafkaCluster.class, Topic.class})
    void theTableHasEveryOption(Class<?> annotation) throws IOException {
        String header = "| `@" + annotation.getSimpleName() + "` | meaning |";
        List<String> documented = Files.readAllLines(Path.of("docs", "clusters.md")).stream()
                .dropWhile(line -> !line.startsWith(header))
                .takeWhile(line -> line.startsWith("|"))
                .skip(2)
                .flatMap(row -> List.of(row.split("\\|", -1)[1].split(",", -1)).stream())
                .map(name -> name.replace("`", "").strip())
                .toList();

        assertThat(annotation.getDeclaredMethods())
                .extracting(Method::getName)
                .containsExactlyInAnyOrderElementsOf(documented);
    }
}
