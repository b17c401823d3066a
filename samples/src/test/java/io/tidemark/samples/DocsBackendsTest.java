package io.tidemark.samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.tidemark.internal.nodes.backends.apache.ApacheKafkaBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the page {@code docs/backends.md} with the message that it explains. */
class DocsBackendsTest {
    private static final Path PAGE = Path.of("docs", "backends.md");

    @TempDir
    private Path jars;

    @Test
    void thePageHasTheSettingsThatAreAskedForIfThereAreNoJars() throws IOException {
        String page = Files.readString(PAGE).replace("\r\n", "\n");
        String plugin = page.substring(page.indexOf("<plugin>"), page.indexOf("</plugin>"));

        assertThatIllegalStateException()
                .isThrownBy(() -> new ApacheKafkaBackend(jars))
                .satisfies(e -> assertThat(
                                e.getMessage().lines().map(String::strip).collect(Collectors.joining("\n")))
                        .contains(plugin.lines().map(String::strip).collect(Collectors.joining("\n"))));
    }
}
