package io.tidemark.beside;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sends the same admin requests, valid and invalid, to Tidemark and to Apache Kafka, and compares the answers. The
 * requests are in the files of the folder {@code admin}: each line is one.
 */
@Tag("slow")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AdminBesideKafkaIT {
    @TempDir
    static Path parent;

    private static AdminServer kafka;
    private static AdminServer ours;

    @BeforeAll
    static void start() throws Exception {
        kafka = AdminServer.start(parent, true);
        ours = AdminServer.start(parent, false);
    }

    @AfterAll
    static void stop() throws Exception {
        try (AdminServer first = kafka;
                AdminServer second = ours) {
            kafka = null;
            ours = null;
        }
    }

    @Test
    void oursDescribesEachConfigAsKafkaDoes() throws Exception {
        Map<String, String> byKafka = DescribedConfigs.of(kafka.folder());
        Map<String, String> byOurs = DescribedConfigs.of(ours.folder());

        assertThat(byOurs).hasSameSizeAs(byKafka);
        Map<String, String> differences = new TreeMap<>();
        byKafka.forEach((config, description) -> {
            if (!description.equals(byOurs.get(config))) {
                differences.put(config, "Kafka: " + description + "; Tidemark: " + byOurs.get(config));
            }
        });
        assertThat(differences).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "topics.txt",
                "records.txt",
                "configs.txt",
                "cluster.txt",
                "groups.txt",
                "transactions.txt",
                "security.txt"
            })
    void oursAnswersWhatKafkaAnswers(String file) throws Exception {
        List<AdminRequest> requests = AdminRequest.ofFile(file);
        Answers byKafka = kafka.script().run(requests);
        Map<String, String> differences = ours.script().run(requests).differencesFrom(byKafka);

        for (AcceptedDifference accepted : AcceptedDifference.ALL) {
            boolean isInFile = requests.stream().anyMatch(request -> accepted.explains(request.step()));
            boolean isNeeded = differences.keySet().removeIf(accepted::explains);
            assertThat(isNeeded).as("a difference to [%s]", accepted.request()).isEqualTo(isInFile);
        }
        assertThat(differences).isEmpty();
    }
}
