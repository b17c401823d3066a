package io.tidemark.broker.simulation.world;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The trace of a run: a hash of all events, and the last lines as text. Only equal runs have the same hash. */
public final class EventTrace {
    private static final int LINES = 400;

    private final ArrayDeque<Line> last = new ArrayDeque<>();
    private final boolean isPrinting = Boolean.getBoolean("io.tidemark.simulation.trace");
    private final Set<Shortcut> shortcuts = EnumSet.noneOf(Shortcut.class);
    private final Set<Coverage> coverage = EnumSet.noneOf(Coverage.class);
    private long hash = 1_125_899_906_842_597L;

    private record Line(long timeUs, int place, String what, long one, long other) {
        @Override
        public String toString() {
            String where =
                    place == 0 ? "world" : place >= SimulatedCluster.FIRST_CLIENT ? "client-" + place : "node-" + place;
            return String.format(Locale.ROOT, "%11.3f ms  %-10s %s", timeUs / 1_000.0, where, text());
        }

        private String text() {
            return what.replace("{1}", Long.toString(one)).replace("{2}", Long.toString(other));
        }
    }

    void add(long timeUs, int place, String what) {
        mix(timeUs);
        mix(place);
        mix(what.hashCode());
    }

    /** Adds a line for people to read. The placeholders {@code {1}} and {@code {2}} stand for the two numbers. */
    public void note(long timeUs, int place, String what, long one, long other) {
        add(timeUs, place, what);
        mix(one);
        mix(other);
        last.add(new Line(timeUs, place, what, one, other));
        if (isPrinting) {
            System.out.println(last.getLast());
        }
        if (last.size() > LINES) {
            last.remove();
        }
    }

    public void onShortcut(Shortcut seen) {
        shortcuts.add(seen);
    }

    public Set<Shortcut> shortcuts() {
        return EnumSet.copyOf(shortcuts);
    }

    public void cover(Coverage seen) {
        coverage.add(seen);
    }

    public Set<Coverage> coverage() {
        return EnumSet.copyOf(coverage);
    }

    void mix(long value) {
        hash = hash * 6_364_136_223_846_793_005L + value + 1;
        hash ^= hash >>> 29;
    }

    public long hash() {
        return hash;
    }

    /** Returns at most {@code most} of the last lines, the oldest first. */
    public List<String> lines(int most) {
        List<String> lines = new ArrayList<>();
        int skipped = Math.max(0, last.size() - most);
        for (Line line : last) {
            if (skipped-- <= 0) {
                lines.add(line.toString());
            }
        }
        return lines;
    }
}
