package io.tidemark.chaos.internal.replay.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.text.JsonReader;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonArray;
import io.tidemark.broker.text.JsonValue.JsonObject;
import java.io.InputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The {@code replay.json} that a release has written opens, and is written again with all its fields. Never change a test file. */
class StoredSummariesTest {
    @ParameterizedTest
    @ValueSource(strings = {"f6130230", "5917db27"})
    void summaryOpensWithAllItsContent(String commit) throws Exception {
        try (InputStream file = getClass().getResourceAsStream("/released/replay-" + commit + ".json")) {
            String stored = new String(file.readAllBytes(), UTF_8);

            RunSummary run = SummaryJson.read(stored).orElseThrow();

            assertThat(run.tests()).isNotEmpty();
            assertContains(JsonReader.read(SummaryJson.write(run)), JsonReader.read(stored), "");
        }
    }

    /** An object may gain fields; everything else is equal. */
    private static void assertContains(JsonValue found, JsonValue expected, String place) {
        if (expected instanceof JsonObject stored && found instanceof JsonObject written) {
            stored.fields()
                    .forEach(field -> assertThat(written.fields())
                            .as("%s/%s", place, field.getKey())
                            .filteredOn(other -> other.getKey().equals(field.getKey()))
                            .singleElement()
                            .satisfies(other ->
                                    assertContains(other.getValue(), field.getValue(), place + "/" + field.getKey())));
        } else if (expected instanceof JsonArray stored
                && found instanceof JsonArray written
                && stored.elements().size() == written.elements().size()) {
            for (int i = 0; i < stored.elements().size(); i++) {
                assertContains(written.elements().get(i), stored.elements().get(i), place + "/" + i);
            }
        } else {
            assertThat(found.toString()).as("%s", place).isEqualTo(expected.toString());
        }
    }
}
