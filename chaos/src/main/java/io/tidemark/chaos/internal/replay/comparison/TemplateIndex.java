package io.tidemark.chaos.internal.replay.comparison;

import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.replay.comparison.Template.Part;
import io.tidemark.chaos.internal.replay.comparison.Template.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds the templates that an entry fits, without trying each of them. Templates that differ only in the values of their variables have
 * one <i>shape</i>, and fit the same entries. A shape is found by the fields that must be exactly equal. Immutable.
 */
final class TemplateIndex {
    private final List<Template> templates;

    /** The indexes of the templates of each shape, in the order of their first templates. */
    private final List<List<Integer>> shapes;

    /** The numbers of the shapes: by their place, by the paths of their exact fields, and by the values of these. */
    private final Map<Target, Map<List<String>, Map<List<List<String>>, List<Integer>>>> byExactFields =
            new HashMap<>();

    TemplateIndex(List<Template> templates) {
        this.templates = templates;
        Map<Object, List<Integer>> byShape = new LinkedHashMap<>();
        for (int index = 0; index < templates.size(); index++) {
            byShape.computeIfAbsent(shapeOf(templates.get(index)), first -> new ArrayList<>())
                    .add(index);
        }
        shapes = List.copyOf(byShape.values());
        for (int shape = 0; shape < shapes.size(); shape++) {
            Template template = templates.get(shapes.get(shape).getFirst());
            List<String> exact = template.entry().fields().keySet().stream()
                    .filter(path -> isExact(template, path))
                    .toList();
            byExactFields
                    .computeIfAbsent(template.entry().target(), first -> new HashMap<>())
                    .computeIfAbsent(exact, first -> new HashMap<>())
                    .computeIfAbsent(valuesAt(exact, template.entry()), first -> new ArrayList<>())
                    .add(shape);
        }
    }

    private static Object shapeOf(Template template) {
        Map<String, Object> fields = new HashMap<>(template.entry().fields());
        template.open()
                .forEach((path, values) -> fields.put(
                        path,
                        List.of(
                                template.entry().valuesAt(path).stream().anyMatch(Tokens::isTime),
                                values.stream().map(TemplateIndex::shapeOf).toList())));
        return List.of(template.entry().target(), fields);
    }

    private static Object shapeOf(Value value) {
        return value.parts().stream()
                .map(part -> part.symbols().isEmpty()
                        ? part.text()
                        : List.of(
                                part.symbols().getFirst().isTime(),
                                part.isCode(),
                                part.text().length()))
                .toList();
    }

    /** Returns true if a field has neither a variable nor a time, which may be written in another way. */
    private static boolean isExact(Template template, String path) {
        return template.open().getOrDefault(path, List.of()).stream()
                        .flatMap(value -> value.parts().stream())
                        .map(Part::symbols)
                        .allMatch(List::isEmpty)
                && template.entry().valuesAt(path).stream().noneMatch(SameTimes::mayHaveTime);
    }

    private static List<List<String>> valuesAt(List<String> paths, Entry entry) {
        return paths.stream().map(entry::valuesAt).toList();
    }

    List<Template> templates() {
        return templates;
    }

    /** Returns the indexes of the templates of each shape. */
    List<List<Integer>> shapes() {
        return shapes;
    }

    /** Returns the numbers of the shapes that an entry fits, in their order. */
    List<Integer> shapesOf(Entry entry) {
        return byExactFields.getOrDefault(entry.target(), Map.of()).entrySet().stream()
                .flatMap(exact -> exact.getValue().getOrDefault(valuesAt(exact.getKey(), entry), List.of()).stream())
                .filter(shape -> templates
                        .get(shapes.get(shape).getFirst())
                        .usesIn(entry)
                        .isPresent())
                .sorted(Comparator.naturalOrder())
                .toList();
    }

    /** Returns the indexes of the templates that an entry fits, shape by shape. */
    Stream<Integer> templatesOf(Entry entry) {
        return shapesOf(entry).stream().flatMap(shape -> shapes.get(shape).stream());
    }
}
