package io.tidemark.chaos.internal.replay.report;

import static java.util.Map.entry;

import io.tidemark.broker.text.JsonReader;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonArray;
import io.tidemark.broker.text.JsonValue.JsonLiteral;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.broker.text.JsonValue.JsonString;
import io.tidemark.chaos.internal.replay.comparison.Guarantee;
import io.tidemark.chaos.internal.replay.comparison.Target;
import io.tidemark.requests.FaultKind;
import java.net.URI;
import java.text.ParseException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The summary of a run as JSON: the closing table for the user's tools, and the tests for the other JVMs of the run. */
final class SummaryJson {
    private SummaryJson() {}

    static String write(RunSummary run) {
        GuaranteeTable guarantees = run.guarantees();
        return new JsonObject(List.of(
                        entry("replayed", new JsonLiteral(String.valueOf(run.replayed()))),
                        entry("places", array(run.table(), worst -> json(worst, guarantees))),
                        entry("tests", array(run.tests(), SummaryJson::json)),
                        entry("remarks", array(run.remarks(), JsonString::new))))
                + "\n";
    }

    private static JsonValue json(RunSummary.Worst worst, GuaranteeTable guarantees) {
        List<Map.Entry<String, JsonValue>> kinds = Stream.of(FaultKind.values())
                .map(kind -> Map.<String, JsonValue>entry(
                        kind.text(),
                        new JsonString(
                                guarantees.cell(worst.row().place(), kind).text())))
                .toList();
        return new JsonObject(List.of(
                entry("place", new JsonString(worst.row().place().toString())),
                entry("guarantee", new JsonString(worst.row().guarantee().text())),
                entry("test", new JsonString(worst.test().name())),
                entry("fault", new JsonString(worst.row().fault())),
                entry("kinds", new JsonObject(kinds))));
    }

    private static JsonValue json(TestSummary test) {
        return new JsonObject(List.of(
                entry("name", new JsonString(test.name())),
                entry("rows", array(test.rows(), SummaryJson::json)),
                entry("sameStepsAs", array(test.gaps().sameStepsAs(), JsonString::new)),
                entry("obstacle", new JsonString(test.gaps().obstacle())),
                entry("reliedOn", array(test.gaps().reliedOn(), JsonString::new)),
                entry("needsMoreInput", array(test.gaps().needsMoreInput(), JsonString::new)),
                entry("lines", array(test.lines(), JsonString::new)),
                entry("page", new JsonString(test.page())),
                entry("entries", array(test.entries(), SummaryJson::json))));
    }

    private static JsonValue json(TestSummary.Row row) {
        return new JsonObject(List.of(
                entry("kind", new JsonString(row.place().kind().name())),
                entry("name", new JsonString(row.place().name())),
                entry("result", new JsonString(row.guarantee().name())),
                entry("fault", new JsonString(row.fault())),
                entry("leftToOthers", new JsonLiteral(String.valueOf(row.isLeftToOthers()))),
                entry("cells", array(row.cells(), SummaryJson::json))));
    }

    private static JsonValue json(Cell cell) {
        return new JsonObject(List.of(
                entry("extent", new JsonString(cell.extent().name())),
                entry("result", new JsonString(cell.worst().name()))));
    }

    /** Leaves out the timeline, which only the page of the test shows. */
    private static JsonValue json(ResultEntry mistake) {
        return new JsonObject(List.of(
                entry("sentence", new JsonString(mistake.sentence())),
                entry("doubt", new JsonLiteral(String.valueOf(mistake.isDoubt()))),
                entry("places", array(mistake.places(), SummaryJson::json)),
                entry("faults", array(mistake.faults(), JsonString::new)),
                entry("code", new JsonString(mistake.code())),
                entry("cure", new JsonString(mistake.cure()))));
    }

    private static JsonValue json(ResultEntry.Harm harm) {
        return new JsonObject(List.of(
                entry("kind", new JsonString(harm.place().kind().name())),
                entry("name", new JsonString(harm.place().name())),
                entry("result", new JsonString(harm.guarantee().name())),
                entry("text", new JsonString(harm.text())),
                entry("kinds", array(harm.kinds(), kind -> new JsonString(kind.name())))));
    }

    private static <T> JsonValue array(List<T> items, Function<T, JsonValue> json) {
        return new JsonArray(items.stream().map(json).toList());
    }

    /** Returns nothing if {@link #write} has not made this text. */
    static Optional<RunSummary> read(String json) {
        try {
            JsonValue run = JsonReader.read(json);
            return Optional.of(new RunSummary(list(run, "tests", SummaryJson::test), texts(run, "remarks")));
        } catch (ParseException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static TestSummary test(JsonValue test) {
        return new TestSummary(
                text(test, "name"),
                list(test, "rows", SummaryJson::row),
                new TestSummary.Gaps(
                        texts(test, "sameStepsAs"),
                        text(test, "obstacle"),
                        texts(test, "reliedOn"),
                        texts(test, "needsMoreInput")),
                has(test, "entries") ? list(test, "entries", SummaryJson::mistake) : List.of(),
                texts(test, "lines"),
                URI.create(text(test, "page")).toString());
    }

    /** A row of the first format has one result for all kinds of faults. */
    private static TestSummary.Row row(JsonValue row) {
        int kinds = FaultKind.values().length;
        List<Cell> cells = has(row, "cells")
                ? list(row, "cells", cell -> new Cell(Extent.valueOf(text(cell, "extent")), result(cell)))
                : Collections.nCopies(kinds, new Cell(Extent.FINISHED, result(row)));
        if (cells.size() != kinds) {
            throw new IllegalArgumentException("a row has " + cells.size() + " cells");
        }
        return new TestSummary.Row(
                place(row), result(row), text(row, "fault"), Boolean.parseBoolean(text(row, "leftToOthers")), cells);
    }

    private static ResultEntry mistake(JsonValue mistake) {
        List<ResultEntry.Harm> places = list(
                mistake,
                "places",
                harm -> new ResultEntry.Harm(
                        place(harm),
                        result(harm),
                        text(harm, "text"),
                        list(harm, "kinds", kind -> FaultKind.valueOf(text(kind)))));
        if (places.isEmpty()) {
            throw new IllegalArgumentException("an entry has no place");
        }
        return new ResultEntry(
                text(mistake, "sentence"),
                Boolean.parseBoolean(text(mistake, "doubt")),
                places,
                texts(mistake, "faults"),
                text(mistake, "code"),
                text(mistake, "cure"),
                List.of());
    }

    private static Target place(JsonValue object) {
        return new Target(Target.Kind.valueOf(text(object, "kind")), text(object, "name"));
    }

    private static Guarantee result(JsonValue object) {
        return Guarantee.valueOf(text(object, "result"));
    }

    private static boolean has(JsonValue value, String name) {
        return value instanceof JsonObject object
                && object.fields().stream().anyMatch(field -> field.getKey().equals(name));
    }

    private static List<String> texts(JsonValue object, String name) {
        return list(object, name, SummaryJson::text);
    }

    private static <T> List<T> list(JsonValue object, String name, Function<JsonValue, T> element) {
        if (field(object, name) instanceof JsonArray array) {
            return array.elements().stream().map(element).toList();
        }
        throw new IllegalArgumentException("[" + name + "] is no array");
    }

    private static String text(JsonValue object, String name) {
        return text(field(object, name));
    }

    private static String text(JsonValue value) {
        return value instanceof JsonString string ? string.text() : value.toString();
    }

    private static JsonValue field(JsonValue value, String name) {
        if (value instanceof JsonObject object) {
            for (Map.Entry<String, JsonValue> field : object.fields()) {
                if (field.getKey().equals(name)) {
                    return field.getValue();
                }
            }
        }
        throw new IllegalArgumentException("[" + name + "] is missing");
    }
}
