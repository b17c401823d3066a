package io.tidemark.beside.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class DepartureTest {
    @Test
    void eachAcceptedDifferenceHasARowOnThePageOfDepartures() throws IOException {
        String page = Files.readString(Path.of("..", "..", "samples", "docs", "departures.md"))
                + Files.readString(Path.of("unusual-requests.md"));

        assertThat(Departure.ALL)
                .extracting(Departure::row)
                .isNotEmpty()
                .allMatch(row -> page.contains("\n| " + row + " |"));
    }
}
