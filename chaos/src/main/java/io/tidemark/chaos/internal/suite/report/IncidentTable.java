package io.tidemark.chaos.internal.suite.report;

import io.tidemark.internal.support.html.Html;
import io.tidemark.internal.support.text.RecordText;
import io.tidemark.settings.Incident;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The part of the report that has a row for each client of the application, and a column for each incident. */
final class IncidentTable {
    private static final int LONGEST_ROW = 100;
    private static final String NOT_HIT =
            "not hit: no test with time left for it has sent the request that triggers the incident, or \"Not checked\" says why.";
    private static final String IMPOSSIBLE = "-: Kafka cannot cause the incident for this client.";

    private final Map<String, Map<Incident, Cell>> rows = new TreeMap<>();
    private final Set<Incident> columns = EnumSet.noneOf(Incident.class);
    private final List<Cell> tried = new ArrayList<>();
    private long hits;
    private long addedMs;

    void add(TestFindings findings) {
        for (Cell cell : findings.cells()) {
            if (cell.result() != Cell.Result.IMPOSSIBLE) {
                columns.add(cell.incident());
            }
            if (cell.result() == Cell.Result.MISSED || (cell.isHit() && !tried.contains(cell))) {
                tried.add(cell);
            }
            rows.computeIfAbsent(cell.row(), any -> new EnumMap<>(Incident.class))
                    .merge(cell.incident(), cell, BinaryOperator.minBy(Comparator.comparing(Cell::result)));
        }
        hits += findings.count(TestFindings.Count.HITS);
        addedMs += findings.count(TestFindings.Count.ADDED_MS);
    }

    boolean hasHit() {
        return tried.stream().anyMatch(Cell::isHit);
    }

    List<Cell> tried() {
        return List.copyOf(tried);
    }

    String headline() {
        if (!hasHit()) {
            return "no incident has hit a client of the application";
        }
        long clients =
                tried.stream().filter(Cell::isHit).map(Cell::row).distinct().count();
        return String.format(
                Locale.ROOT,
                "%s hit %s of the application, and %s added %.1f s.",
                hits + (hits == 1 ? " incident has" : " incidents have"),
                clients + (clients == 1 ? " client" : " clients"),
                hits == 1 ? "has" : "have",
                addedMs / 1000.0);
    }

    /** Returns the heading and the rows. */
    private List<List<String>> lines() {
        List<List<String>> lines = new ArrayList<>();
        lines.add(Stream.concat(Stream.of("client"), columns.stream().map(Incident::toString))
                .toList());
        rows.forEach((name, cells) -> lines.add(Stream.concat(
                        Stream.of(Html.shortened(RecordText.line(name), LONGEST_ROW)),
                        columns.stream()
                                .map(incident -> cells.getOrDefault(
                                                incident, new Cell(name, incident, Cell.Result.NOT_HIT, 0))
                                        .shown()))
                .toList()));
        return lines;
    }

    private List<String> legend() {
        Set<Cell.Result> shown = rows.values().stream()
                .flatMap(row -> row.values().stream())
                .filter(cell -> columns.contains(cell.incident()))
                .map(Cell::result)
                .collect(Collectors.toSet());
        return Stream.concat(
                        Stream.of(NOT_HIT)
                                .filter(any ->
                                        shown.contains(Cell.Result.NOT_HIT) || shown.contains(Cell.Result.MISSED)),
                        Stream.of(IMPOSSIBLE).filter(any -> shown.contains(Cell.Result.IMPOSSIBLE)))
                .toList();
    }

    String text() {
        if (rows.isEmpty()) {
            return "";
        }
        List<List<String>> lines = lines();
        String format = IntStream.rangeClosed(0, columns.size())
                .mapToObj(column -> "  %-"
                        + lines.stream()
                                .mapToInt(line -> line.get(column).length())
                                .max()
                                .orElseThrow() + "s")
                .collect(Collectors.joining());
        return Stream.concat(
                        lines.stream()
                                .map(line ->
                                        String.format(format, line.toArray()).stripTrailing()),
                        legend().stream().map(line -> "  " + line))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    String html() {
        if (rows.isEmpty()) {
            return "";
        }
        StringBuilder table = new StringBuilder();
        for (List<String> line : lines()) {
            String tag = table.isEmpty() ? "th" : "td";
            table.append(line.stream()
                    .map(text -> Html.element(tag, text))
                    .collect(Collectors.joining("", "<tr>", "</tr>\n")));
        }
        return Html.scrolling("<table>" + table + "</table>") + Html.list("note", legend());
    }
}
