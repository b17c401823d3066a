package io.tidemark.beside;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares what clients see of an older release with a running broker of it. {@code .ci/releases} runs it. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OlderBrokersComparison {
    static List<String> releases() {
        return List.of(System.getProperty("releases", "3.6 3.9").split(" ", -1));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void oursAnswersAsTheRelease(String release, @TempDir Path parent) throws Exception {
        Map<String, String> byKafka = seen(release, parent, true);
        Map<String, String> byOurs = seen(release, parent, false);

        Set<String> steps = new TreeSet<>(byKafka.keySet());
        steps.addAll(byOurs.keySet());
        System.out.println("Kafka " + release + ": " + steps.size() + " outcomes and configs compared");
        assertThat(byKafka)
                .containsEntry("create with retention.ms=1000", "ok")
                .containsEntry("consume by classic", "ok");
        assertThat(steps.stream()
                        .filter(step -> !Objects.equals(byKafka.get(step), byOurs.get(step)))
                        .map(step -> step + ": Kafka " + byKafka.get(step) + "; Tidemark " + byOurs.get(step)))
                .isEmpty();
    }

    private static Map<String, String> seen(String release, Path parent, boolean isKafka) throws Exception {
        List<String> settings = List.of(
                "tidemark.kafka.release=" + release, "broker.session.timeout.ms=120000", "group.streams.max.size=7");
        try (DataFolder folder = new DataFolder(
                        Files.createDirectory(parent.resolve(isKafka ? "kafka" : "ours")), true, settings);
                ServerProcess server = isKafka
                        ? folder.serveByRelease(OlderDefinitionsComparison.classPath(release))
                        : folder.serveByOurs();
                ReleaseScript script = new ReleaseScript(folder)) {
            return script.run();
        }
    }
}
