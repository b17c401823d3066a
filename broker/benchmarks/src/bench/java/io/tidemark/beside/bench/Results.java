package io.tidemark.beside.bench;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The measured values of each figure, for each contender. */
final class Results {
    private static final int PLOT_WIDTH = 600;

    private final List<String> contenders;
    private final Map<Figure, Map<String, Values>> figures = new EnumMap<>(Figure.class);

    /** @param contenders the names of the clusters, Tidemark's first. They may report in any order */
    Results(List<String> contenders) {
        this.contenders = contenders;
    }

    private record Values(List<Double> all) {
        double median() {
            List<Double> sorted = all.stream().sorted().toList();
            return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
        }

        @Override
        public String toString() {
            return rounded(median()) + " (" + rounded(Collections.min(all)) + " to " + rounded(Collections.max(all))
                    + ")";
        }
    }

    void add(String contender, Figure figure, double value) {
        figures.computeIfAbsent(figure, key -> new TreeMap<>(Comparator.comparingInt(contenders::indexOf)))
                .computeIfAbsent(contender, key -> new Values(new ArrayList<>()))
                .all()
                .add(value);
    }

    /** Returns a line for each figure. Its last column says how many times better Tidemark is than the best other one. */
    String table() {
        StringBuilder text = new StringBuilder(String.format("%-66s", "median (min to max)"));
        contenders.forEach(contender -> text.append(String.format("%-24s", contender)));
        text.append("times better\n");
        figures.forEach((figure, values) -> {
            text.append(String.format("%-66s", figure));
            contenders.forEach(
                    contender -> text.append(String.format("%-24s", Objects.toString(values.get(contender), "-"))));
            text.append(values.size() > 1 && figure.isCompared() ? rounded(timesBetter(figure)) : "-")
                    .append('\n');
        });
        return text.toString();
    }

    /** Returns a line for each figure of which a JVM has one value. */
    String coldRatios() {
        String method = ", from " + all(Figure.READY_COLD, 0).size() + " pairs (95 % interval)\n";
        StringBuilder text = new StringBuilder("Tidemark divided by the test kit" + method);
        for (Figure figure :
                List.of(Figure.READY_COLD, Figure.READY_COLD_CPU, Figure.JUNIT_PROCESS, Figure.JUNIT_CPU)) {
            text.append(ratio(figure, all(figure, 1)));
        }
        return text + "\nTidemark divided by the process on a cluster that already runs" + method
                + ratio(Figure.JUNIT_PROCESS, all(Figure.JUNIT_ON_RUNNING, 0))
                + ratio(Figure.JUNIT_CPU, all(Figure.JUNIT_ON_RUNNING_CPU, 0));
    }

    private String ratio(Figure ours, List<Double> divisors) {
        return String.format("%-66s%s%n", ours.text(), PairedRatio.of(all(ours, 0), divisors));
    }

    private List<Double> all(Figure figure, int contender) {
        return List.copyOf(valuesOf(figure)).get(contender).all();
    }

    /** Returns Tidemark's median. */
    double ours(Figure figure) {
        return valuesOf(figure).iterator().next().median();
    }

    private Collection<Values> valuesOf(Figure figure) {
        return Objects.requireNonNull(figures.get(figure)).values();
    }

    /** Returns how many times better Tidemark's median is than the best other one. */
    double timesBetter(Figure figure) {
        double ours = ours(figure);
        return valuesOf(figure).stream()
                .skip(1)
                .mapToDouble(other -> figure.isHigherBetter() ? ours / other.median() : other.median() / ours)
                .min()
                .orElseThrow();
    }

    /** Returns a page with a plot for each figure: a bar for the median, and a dot for each value. */
    String page(String conditions) {
        StringBuilder html = new StringBuilder("""
                <!doctype html><html lang="en"><meta charset="utf-8"><title>Tidemark's benchmark</title>
                <meta name="viewport" content="width=device-width, initial-scale=1">
                <style>
                body { font: 15px system-ui; max-width: 42em; margin: 2em auto; padding: 0 1em }
                h2 { font-size: 1em; margin: 2em 0 .4em } svg { display: block } rect { fill: #9cc3e6 } circle { opacity: .6 }
                </style><h1>Tidemark's benchmark</h1><p>A bar is the median, and a dot is one measurement.
                """).append(conditions);
        figures.forEach((figure, values) -> {
            html.append("<h2>")
                    .append(figure)
                    .append(figure.isHigherBetter() ? ", more" : ", less")
                    .append(" is better</h2>\n");
            double highest = values.values().stream()
                    .mapToDouble(each -> Collections.max(each.all()))
                    .max()
                    .orElseThrow();
            values.forEach((contender, each) ->
                    html.append(contender).append(": ").append(each).append(plot(each, PLOT_WIDTH / highest)));
        });
        return html.toString();
    }

    private static String plot(Values values, double scale) {
        return values.all().stream()
                .map(value -> "<circle r='3' cy='8' cx='" + Math.round(value * scale) + "'/>")
                .collect(Collectors.joining(
                        "",
                        "<svg aria-hidden='true' viewBox='-4 0 " + (PLOT_WIDTH + 8) + " 20'><rect height='16' width='"
                                + Math.round(values.median() * scale) + "'/>",
                        "</svg>\n"));
    }

    static String rounded(double value) {
        return String.format(Locale.ROOT, value < 10 ? "%.2f" : "%.0f", value);
    }
}
