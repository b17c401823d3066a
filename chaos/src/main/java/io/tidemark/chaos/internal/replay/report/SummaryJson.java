package io.tidemark.chaos.internal.replay.report;

import io.tidemark.broker.text.JsonReader;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonArray;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.broker.text.JsonValue.JsonString;
import io.tidemark.chaos.internal.replay.comparison.Guarantee;
import io.tidemark.chaos.internal.replay.comparison.Target;
import io.tidemark.requests.FaultKind;
import java.net.URI;
import java.text.ParseException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The summary of a run as JSON: the closing table for the user's tools, and the tests for the other JVMs of the run. */
final class SummaryJson {
    private SummaryJson() {}

    static String write(RunSummary run) {
        GuaranteeTable guarantees = run.guarantees();
        return JsonObject.EMPTY
                        .with("replayed", run.replayed())
                        .with("places", array(run.table(), worst -> json(worst, guarantees)))
                        .with("tests", array(run.tests(), SummaryJson::json))
                        .with("remarks", run.remarks())
                + "\n";
    }

    private static JsonValue json(RunSummary.Worst worst, GuaranteeTable guarantees) {
        JsonObject kinds = JsonObject.EMPTY;
        for (FaultKind kind : FaultKind.values()) {
            kinds = kinds.with(
                    kind.text(), guarantees.cell(worst.row().place(), kind).text());
        }
        return JsonObject.EMPTY
                .with("place", worst.row().place().toString())
                .with("guarantee", worst.row().guarantee().text())
                .with("test", worst.test().name())
                .with("fault", worst.row().fault())
                .with("kinds", kinds);
    }

    private static JsonValue json(TestSummary test) {
        return JsonObject.EMPTY
                .with("name", test.name())
                .with("rows", array(test.rows(), SummaryJson::json))
                .with("sameStepsAs", test.gaps().sameStepsAs())
                .with("obstacle", test.gaps().obstacle())
                .with("reliedOn", test.gaps().reliedOn())
                .with("needsMoreInput", test.gaps().needsMoreInput())
                .with("lines", test.lines())
                .with("page", test.page())
                .with("entries", array(test.entries(), SummaryJson::json));
    }

    private static JsonValue json(TestSummary.Row row) {
        return json(row.place(), row.guarantee())
                .with("fault", row.fault())
                .with("leftToOthers", row.isLeftToOthers())
                .with("cells", array(row.cells(), SummaryJson::json));
    }

    private static JsonValue json(Cell cell) {
        return JsonObject.EMPTY.with("extent", cell.extent()).with("result", cell.worst());
    }

    /** Leaves out the timeline, which only the page of the test shows. */
    private static JsonValue json(ResultEntry mistake) {
        return JsonObject.EMPTY
                .with("sentence", mistake.sentence())
                .with("doubt", mistake.isDoubt())
                .with("places", array(mistake.places(), SummaryJson::json))
                .with("faults", mistake.faults())
                .with("code", mistake.code())
                .with("cure", mistake.cure());
    }

    private static JsonValue json(ResultEntry.Harm harm) {
        return json(harm.place(), harm.guarantee()).with("text", harm.text()).with("kinds", harm.kinds());
    }

    private static JsonObject json(Target place, Guarantee result) {
        return JsonObject.EMPTY
                .with("kind", place.kind())
                .with("name", place.name())
                .with("result", result);
    }

    private static <T> List<JsonValue> array(List<T> items, Function<T, JsonValue> json) {
        return items.stream().map(json).toList();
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
                test.has("entries") ? list(test, "entries", SummaryJson::mistake) : List.of(),
                texts(test, "lines"),
                URI.create(text(test, "page")).toString());
    }

    /** A row of the first format has one result for all kinds of faults. */
    private static TestSummary.Row row(JsonValue row) {
        int kinds = FaultKind.values().length;
        List<Cell> cells = row.has("cells")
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
        if (!value.has(name)) {
            throw new IllegalArgumentException("[" + name + "] is missing");
        }
        return value.path(name);
    }
}
