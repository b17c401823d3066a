package io.tidemark.speed;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Compares the timings with their aims, and prints each miss and the worst figures of each group. */
final class Summary {
    private final Map<String, List<Figure>> ratios = new LinkedHashMap<>();
    private final Map<String, List<Figure>> growths = new LinkedHashMap<>();
    private final List<String> misses = new ArrayList<>();

    private record Figure(double value, String of) {
        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%.2f (%s)", value, of);
        }
    }

    /** @param timings of rising sizes; those of the usual size count only as the base of a growth */
    void add(Series series, List<Timing> timings) {
        List<Figure> ratiosOfGroup = ratios.computeIfAbsent(series.group(), group -> new ArrayList<>());
        List<Figure> growthsOfGroup = growths.computeIfAbsent(series.group(), group -> new ArrayList<>());
        Map<String, Timing> before = new HashMap<>();
        for (Timing timing : timings) {
            Timing smaller = before.put(timing.feature(), timing);
            if (smaller == null || !timing.counts()) {
                continue;
            }
            String of = String.format(
                    Locale.ROOT, "%s, %s at %d, %.0f ms", timing.feature(), series.name(), timing.size(), timing.ms());
            add(growthsOfGroup, new Figure(timing.growthFrom(smaller), of), series.mostGrowth(), "growth");
            if (!Double.isNaN(timing.mostRatio())) {
                add(ratiosOfGroup, new Figure(timing.ratio(), of), timing.mostRatio(), "ratio");
            }
        }
    }

    private void add(List<Figure> figures, Figure figure, double most, String kind) {
        figures.add(figure);
        if (figure.value() > most) {
            misses.add(kind + " above " + most + ": " + figure);
        }
    }

    void print() {
        System.out.println("\n" + misses.size() + " aims are missed");
        misses.forEach(System.out::println);
        System.out.println(
                "\n| group | worst ratio to a plain client | worst growth at ten times the size |\n|---|---|---|");
        ratios.forEach((group, figures) ->
                System.out.println("| " + group + " | " + worst(figures) + " | " + worst(growths.get(group)) + " |"));
    }

    private static String worst(List<Figure> figures) {
        return figures.stream()
                .max(Comparator.comparingDouble(Figure::value))
                .map(Figure::toString)
                .orElse("none counts");
    }
}
