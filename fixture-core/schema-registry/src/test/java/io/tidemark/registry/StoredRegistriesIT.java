package io.tidemark.registry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.Cluster;
import io.tidemark.ClusterRecording;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The registry answers as its releases did, and reads the topics that they wrote. See the README beside the files. */
@Timeout(120)
class StoredRegistriesIT {
    @ParameterizedTest
    @ValueSource(strings = {"f5ae3ab3", "f3a7d3ce"})
    void everyRouteAnswersAsInTheRelease(String commit) throws Exception {
        try (Cluster cluster = start(Cluster.builder())) {
            replay("writes-" + commit + ".txt", cluster);
            replay("reads-" + commit + ".txt", cluster);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "f5ae3ab3, f5ae3ab3",
        "f3a7d3ce, f3a7d3ce",
        "cb962ab0, f3a7d3ce",
        "aad5a36f, f3a7d3ce",
        "f6130230, f3a7d3ce"
    })
    void storedTopicOpensWithAllItsContent(String commit, String commitOfAnswers) throws Exception {
        ClusterRecording recording = ClusterRecording.read(file("schemas-" + commit + ".zip"));

        try (Cluster cluster = recording.open(recording.length(), StoredRegistriesIT::start)) {
            replay("reads-" + commitOfAnswers + ".txt", cluster);
        }
    }

    private static Cluster start(Cluster.Builder builder) {
        return builder.service(SchemaRegistry.spec()).start();
    }

    private static void replay(String name, Cluster cluster) throws Exception {
        Rest rest = new Rest(
                cluster.services().find(SchemaRegistry.class).orElseThrow().url());
        List<String> lines = Files.readAllLines(file(name));
        assertThat(lines).isNotEmpty();
        for (int i = 0; i < lines.size(); i += 2) {
            String[] request = lines.get(i).split(" ", 3);
            String[] expected = lines.get(i + 1)
                    .strip()
                    .replace("CLUSTER_ID", cluster.clusterId())
                    .split(" ", 2);

            Rest.Reply reply = rest.send(request[0] + " " + request[1], request.length > 2 ? request[2] : "");

            String place = name + ":" + (i + 1) + " " + request[0] + " " + request[1];
            assertThat(reply.status()).as("%s: %s", place, reply.body()).isEqualTo(Integer.parseInt(expected[0]));
            assertContains(JacksonJson.parse(reply.body()), JacksonJson.parse(expected[1]), place + " ");
        }
    }

    /** An object may gain fields; everything else is equal. */
    private static void assertContains(JsonNode found, JsonNode expected, String place) {
        if (expected.isObject() && found.isObject()) {
            expected.properties()
                    .forEach(field ->
                            assertContains(found.path(field.getKey()), field.getValue(), place + "/" + field.getKey()));
        } else if (expected.isArray() && found.isArray() && expected.size() == found.size()) {
            for (int i = 0; i < expected.size(); i++) {
                assertContains(found.get(i), expected.get(i), place + "/" + i);
            }
        } else {
            assertThat(found.toString()).as("%s", place).isEqualTo(expected.toString());
        }
    }

    private static Path file(String name) throws URISyntaxException {
        return Path.of(StoredRegistriesIT.class.getResource("/released/" + name).toURI());
    }
}
