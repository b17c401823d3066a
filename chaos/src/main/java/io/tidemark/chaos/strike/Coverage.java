package io.tidemark.chaos.strike;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What a run has tried, what it has not, and after which strike each finding appeared. */
public final class Coverage {
    private final List<String> suspicions = new ArrayList<>();
    private final List<String> tried = new ArrayList<>();
    private final Set<String> notTried = new LinkedHashSet<>();
    private final Map<Long, String> causes = new HashMap<>();

    public void suspect(String what) {
        suspicions.add(what);
    }

    public void tried(String what) {
        tried.add(what);
    }

    public void notTried(String what, String why) {
        notTried.add(what + ": " + why);
    }

    /** Records the strike after which the output of a number was first wrong; empty for none. */
    public void blame(long number, String strike) {
        causes.putIfAbsent(number, strike);
    }

    /** Returns true if the strikes have ended early, because the output was wrong or incomplete. */
    public boolean isCutShort() {
        return !causes.isEmpty();
    }

    /** Returns a line for the evidence of a finding. */
    public Optional<String> causeOf(long number) {
        return Optional.ofNullable(causes.get(number))
                .filter(strike -> !strike.isEmpty())
                .map(strike -> "appeared after: " + strike);
    }

    /** Returns the lines for a report, each after a line break. */
    @Override
    public String toString() {
        return section("suspected", suspicions) + section("tried", tried) + section("not tried", notTried);
    }

    private static String section(String title, Collection<String> lines) {
        return lines.isEmpty() ? "" : "\n  " + title + ":\n    " + String.join("\n    ", lines);
    }
}
