package io.tidemark.chaos.internal.suite.incidents;

import io.tidemark.chaos.internal.suite.report.Cell;
import java.util.Optional;

/**
 * An incident that the requests of a test can trigger.
 *
 * @param kind the row without its topic or group
 * @param isOnlyOfKind true if the test has no other row of this kind, so that a repetition finds the client also under another name
 */
record IncidentOffer(Cell place, String kind, boolean isWriter, boolean isOnlyOfKind) {
    /** The configuration parameter with the {@link #text} of the offer that a repetition is to strike, or {@link #NO_INCIDENT}. */
    static final String PARAMETER = "io.tidemark.repetition.incident";

    static final String NO_INCIDENT = "none";

    Cell ofKind() {
        return new Cell(kind, place.incident(), Cell.Result.NOT_HIT, 0);
    }

    String text() {
        return String.join("\n", place.text(), kind, Boolean.toString(isWriter), Boolean.toString(isOnlyOfKind));
    }

    static Optional<IncidentOffer> parse(String text) {
        return Optional.of(text.lines().toList())
                .filter(lines -> lines.size() > 1)
                .map(lines -> new IncidentOffer(
                        Cell.parse(lines.get(0)),
                        lines.get(1),
                        Boolean.parseBoolean(lines.get(2)),
                        Boolean.parseBoolean(lines.get(3))));
    }
}
