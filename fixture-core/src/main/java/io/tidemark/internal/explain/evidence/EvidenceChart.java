package io.tidemark.internal.explain.evidence;

import io.tidemark.internal.explain.causes.CollectedEvidence;
import io.tidemark.internal.explain.causes.Span;
import io.tidemark.internal.explain.causes.TestTimeline;
import io.tidemark.internal.support.html.Html;
import io.tidemark.state.EventDetail;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaHistory.Moment;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Draws the chart of an evidence page. Faults and rebalances are vertical marks across the whole chart. Below their
 * labels there is one row for each transactional id, one for triggered faults, one for client connections and one for
 * warnings of the nodes. Then follows a {@link Lane} for each partition.
 */
final class EvidenceChart {
    private static final int LEFT = 90;
    private static final int WIDTH = 540;
    private static final int RIGHT = 230;
    private static final int ROWS = 7;
    private static final int TICKS = 16;
    private static final double LETTER = 6.4;
    private static final int MOST_LANES = 20;
    private static final int MOST_IDS = 6;
    private static final int LONGEST_ID = 13;
    private static final int LONGEST_LABEL = (int) ((LEFT + WIDTH + RIGHT - 8) / LETTER);

    private final CollectedEvidence evidence;
    private final long startMs;
    private final TimeScale scale;
    private final Svg svg = new Svg();

    private EvidenceChart(CollectedEvidence evidence) {
        this.evidence = evidence;
        this.startMs = evidence.timeline().startMs();
        List<Long> moments = new ArrayList<>();
        evidence.timeline().events().forEach(event -> moments.add(event.timestampMs()));
        evidence.histories()
                .forEach(history -> history.moments().stream()
                        .map(Moment::timestampMs)
                        .filter(timestampMs -> timestampMs >= startMs)
                        .forEach(moments::add));
        this.scale = new TimeScale(moments);
    }

    /** Returns the chart with a lane for each of the first partitions. */
    static String of(CollectedEvidence evidence, List<PartitionState> partitions) {
        return new EvidenceChart(evidence)
                        .draw(partitions.stream().limit(MOST_LANES).toList())
                + (partitions.size() > MOST_LANES
                        ? Html.element("p", "note", "The chart shows the first " + MOST_LANES + " partitions.")
                        : "");
    }

    private String draw(List<PartitionState> lanes) {
        List<Mark> marks = marks();
        int labelsBottom =
                13 * marks.stream().mapToInt(mark -> mark.row() + 1).max().orElse(0);
        int y = transactions(labelsBottom + 6);
        y = ticks("triggered", Kind.TRIGGERED, y);
        y = ticks("refused", Kind.REFUSAL, y);
        y = ticks("clients", Kind.CONNECTION, y);
        y = ticks("warnings", Kind.LOG, y) + 6;
        int bottom = y + lanes.size() * Lane.HEIGHT;
        List<Mark> labelled = marks.stream().filter(mark -> mark.row() >= 0).toList();
        marks.forEach(mark -> draw(mark, labelled, labelsBottom, bottom));
        for (PartitionState partition : lanes) {
            new Lane(evidence, partition, svg, this::x, LEFT, LEFT + WIDTH).draw(y);
            y += Lane.HEIGHT;
        }
        axis(bottom + 14);
        return svg.framed(LEFT + WIDTH + RIGHT, bottom + 24);
    }

    /** A fault or a rebalance, with the row in which its label has enough space. */
    private record Mark(TimelineEvent event, String label, boolean isEarlier, double x, int row) {
        double labelX() {
            return Math.min(x + 3, LEFT + WIDTH + RIGHT - length());
        }

        boolean hasLabelAt(double position) {
            return labelX() < position && position < labelX() + length();
        }

        String colour() {
            if (isEarlier) {
                return Svg.PALE;
            }
            return event.kind() == Kind.FAULT ? Svg.RED : Svg.PURPLE;
        }

        double length() {
            return LETTER * label().length() + 8;
        }
    }

    /** Places the newest labels first. A mark whose label fits in no row has the row -1. */
    private List<Mark> marks() {
        double[] takenFrom = new double[ROWS];
        Arrays.fill(takenFrom, Double.MAX_VALUE);
        List<Mark> marks = new ArrayList<>();
        List<TimelineEvent> events = evidence.timeline().events().stream()
                .filter(event -> event.kind() == Kind.FAULT || event.kind() == Kind.GROUP)
                .toList();
        ChartLabels labels = new ChartLabels(events.stream().map(this::textOf).toList(), LONGEST_LABEL);
        for (int i = events.size() - 1; i >= 0; i--) {
            TimelineEvent event = events.get(i);
            String label = labels.shortened(textOf(event));
            Mark mark = new Mark(event, label, evidence.timeline().isEarlier(event), x(event.timestampMs()), -1);
            int row = IntStream.range(0, ROWS)
                    .filter(free -> mark.labelX() + mark.length() <= takenFrom[free])
                    .findFirst()
                    .orElse(-1);
            if (row >= 0) {
                takenFrom[row] = mark.labelX();
            }
            marks.add(new Mark(event, label, mark.isEarlier(), mark.x(), row));
        }
        Collections.reverse(marks);
        return marks;
    }

    private String textOf(TimelineEvent event) {
        return (evidence.timeline().isEarlier(event) ? "Earlier: " : "") + TestTimeline.statementOf(event);
    }

    /** Draws a label and its line, which begins below each label that it would cross. Rows count upwards, so few are in its way. */
    private void draw(Mark mark, List<Mark> labelled, int labelsBottom, int bottom) {
        int y = labelsBottom - 13 * mark.row();
        int top = labelled.stream()
                .filter(other -> other.hasLabelAt(mark.x()))
                .mapToInt(other -> labelsBottom - 13 * other.row() + 2)
                .reduce(y - 9, Math::max);
        String style = "stroke=\"" + mark.colour() + "\" stroke-dasharray=\"4 3\" opacity=\"0.7\"";
        svg.line(mark.x(), top, mark.x(), bottom, style, evidence.timeline().line(mark.event()));
        if (mark.row() >= 0) {
            svg.text(mark.labelX(), y, mark.colour(), mark.label());
            if (mark.labelX() < mark.x()) {
                // A long label begins before its moment, so a dot shows which line is its own.
                svg.box(mark.x() - 2, y + 1, 4, 3, mark.colour(), "");
            }
        }
    }

    /**
     * Draws a row for each transactional id, starting with those that have an open transaction, and returns the y
     * position below them.
     */
    private int transactions(int top) {
        Map<String, List<Span>> spans = Span.in(evidence.timeline().events()).stream()
                .collect(Collectors.groupingBy(Span::transactionalId, LinkedHashMap::new, Collectors.toList()));
        List<List<Span>> rows = spans.values().stream()
                .sorted(Comparator.comparing(all -> all.stream().noneMatch(Span::isOpen)))
                .limit(MOST_IDS)
                .toList();
        ChartLabels ids = new ChartLabels(spans.keySet(), LONGEST_ID);
        int y = top;
        for (List<Span> row : rows) {
            String id = row.getFirst().transactionalId();
            svg.text(0, y + 10, Svg.ORANGE, ids.shortened(id));
            for (Span span : row) {
                double from = x(span.from().timestampMs());
                double to = span.end() == null ? LEFT + WIDTH : x(span.end().timestampMs());
                svg.box(
                        from,
                        y + 1,
                        Math.max(2, to - from),
                        TICKS - 6,
                        span.isOpen() ? Svg.ORANGE : Svg.HELD,
                        evidence.timeline().line(span.last()));
            }
            if (row.getLast().isOpen()) {
                svg.text(
                        LEFT + WIDTH + 10,
                        y + 10,
                        Svg.ORANGE,
                        "still " + row.getLast().state());
            }
            y += TICKS;
        }
        return y;
    }

    /** Draws a row with a tick for each event of a kind, and returns the y position below it. */
    private int ticks(String name, Kind kind, int top) {
        List<TimelineEvent> events = evidence.timeline().events().stream()
                .filter(event -> event.kind() == kind && (kind != Kind.LOG || EvidenceViews.isLoud(event)))
                .toList();
        if (events.isEmpty()) {
            return top;
        }
        svg.text(0, top + 10, Svg.PALE, name);
        for (TimelineEvent event : events) {
            boolean isBad = kind == Kind.TRIGGERED
                    || kind == Kind.REFUSAL
                    || EvidenceViews.isLoud(event)
                    || (event.detail() instanceof EventDetail.Connection connection && connection.isLost());
            svg.box(
                    x(event.timestampMs()) - 1,
                    top + 1,
                    2,
                    TICKS - 6,
                    isBad ? Svg.RED : Svg.PALE,
                    evidence.timeline().line(event));
        }
        return top + TICKS;
    }

    private void axis(int y) {
        double free = 0;
        for (int tick = 0; tick <= 4; tick++) {
            long moment = scale.momentAt(tick / 4.0);
            String label = "+" + (moment - startMs) + " ms";
            if (x(moment) >= free) {
                svg.text(x(moment), y, Svg.PALE, label);
                free = x(moment) + LETTER * (label.length() + 4);
            }
        }
        svg.text(LEFT + WIDTH + 105, y, Svg.PALE, "(waits are cut short)");
    }

    private double x(long timestampMs) {
        return LEFT + WIDTH * scale.at(timestampMs);
    }
}
