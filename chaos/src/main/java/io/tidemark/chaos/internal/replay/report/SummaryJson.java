package io.tidemark.chaos.internal.replay.report;

import io.tidemark.broker.text.JsonReader;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonArray;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.broker.text.JsonValue.JsonString;
import io.tidemark.chaos.internal.engine.report.Entry;
import io.tidemark.chaos.internal.engine.report.Row;
import io.tidemark.chaos.internal.engine.result.Extent;
import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.requests.FaultKind;
import java.net.URI;
import java.text.ParseException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The summary of a run as JSON: the closing table for the user's tools, and the tests for the other JVMs of the run. */
final class SummaryJson {
    private SummaryJson() {}

    static String write(RunSummary run) {
        List<Row> worstFirst = run.rows().stream()
                .sorted(Comparator.comparing(Row::guarantee).reversed())
                .toList();
        return JsonObject.EMPTY
                        .with("replayed", run.replayed())
                        .with("places", array(worstFirst, worst -> json(worst, run.testWith(worst))))
                        .with("tests", array(run.tests(), SummaryJson::json))
                        .with("remarks", run.remarks())
                + "\n";
    }

    private static JsonValue json(Row worst, TestSummary test) {
        JsonObject kinds = JsonObject.EMPTY;
        for (FaultKind kind : FaultKind.values()) {
            kinds = kinds.with(kind.text(), worst.cell(kind).text());
        }
        return JsonObject.EMPTY
                .with("place", worst.place().toString())
                .with("guarantee", worst.guarantee().text())
                .with("test", test.name())
                .with("fault", worst.fault())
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

    private static JsonValue json(Row row) {
        return json(row.place(), row.guarantee())
                .with("fault", row.fault())
                .with("leftToOthers", row.isLeftToOthers())
                .with("cells", array(row.cells(), SummaryJson::json));
    }

    private static JsonValue json(Row.Cell cell) {
        return JsonObject.EMPTY.with("extent", cell.extent()).with("result", cell.worst());
    }

    /** Leaves out the timeline, which only the page of the test shows. */
    private static JsonValue json(Entry mistake) {
        return JsonObject.EMPTY
                .with("sentence", mistake.sentence())
                .with("doubt", mistake.isDoubt())
                .with("places", array(mistake.harms(), SummaryJson::json))
                .with("faults", mistake.faults())
                .with("code", mistake.code())
                .with("cure", mistake.cure());
    }

    private static JsonValue json(Entry.Harm harm) {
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
    private static Row row(JsonValue row) {
        int kinds = FaultKind.values().length;
        List<Row.Cell> cells = row.has("cells")
                ? list(row, "cells", cell -> new Row.Cell(Extent.valueOf(text(cell, "extent")), result(cell)))
                : Collections.nCopies(kinds, new Row.Cell(Extent.FINISHED, result(row)));
        if (cells.size() != kinds) {
            throw new IllegalArgumentException("a row has " + cells.size() + " cells");
        }
        return new Row(
                place(row), result(row), text(row, "fault"), Boolean.parseBoolean(text(row, "leftToOthers")), cells);
    }

    private static Entry mistake(JsonValue mistake) {
        List<Entry.Harm> places = list(
                mistake,
                "places",
                harm -> new Entry.Harm(
                        place(harm),
                        result(harm),
                        text(harm, "text"),
                        list(harm, "kinds", kind -> FaultKind.valueOf(text(kind)))));
        if (places.isEmpty()) {
            throw new IllegalArgumentException("an entry has no place");
        }
        List<String> faults = texts(mistake, "faults");
        return new Entry(
                text(mistake, "sentence"),
                Boolean.parseBoolean(text(mistake, "doubt")),
                places,
                faults,
                text(mistake, "code"),
                text(mistake, "cure"),
                List.of(),
                faults.isEmpty() ? "" : BurstResult.optionOf(faults.getFirst()),
                Optional.empty());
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
