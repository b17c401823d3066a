package io.tidemark.beside.sweep;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A line of {@code accepted.txt}: a difference that stays.
 *
 * @param row the first cell of its row in {@code departures.md} or {@code unusual-requests.md}
 * @param request is found in the {@linkplain Request#toString() text} of a request
 * @param signature matches a {@linkplain Difference#between signature}, or {@link #NOT_SENT}
 */
record Departure(String row, Pattern api, Pattern request, Pattern signature) {
    /** Marks requests that Kafka never answers, or that damage it. */
    static final String NOT_SENT = "not sent";

    static final List<Departure> ALL = read();

    private static List<Departure> read() {
        List<Departure> departures = new ArrayList<>();
        String row = "";
        for (String line : Scene.resource("accepted.txt").lines().toList()) {
            if (line.startsWith(" ")) {
                String[] parts = line.strip().split(" ; ", -1);
                departures.add(new Departure(
                        row, Pattern.compile(parts[0]), Pattern.compile(parts[1]), Pattern.compile(parts[2])));
            } else if (!line.startsWith("#")) {
                row = line;
            }
        }
        return List.copyOf(departures);
    }

    static boolean isWithheld(Request request) {
        return ALL.stream()
                .anyMatch(departure ->
                        departure.signature.pattern().equals(NOT_SENT) && departure.explains(request, NOT_SENT));
    }

    boolean explains(Request sent, String difference) {
        return api.matcher(sent.name()).matches()
                && signature.matcher(difference).matches()
                && request.matcher(sent.toString()).find();
    }
}
