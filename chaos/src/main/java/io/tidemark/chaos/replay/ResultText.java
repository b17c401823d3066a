package io.tidemark.chaos.replay;

import io.tidemark.chaos.judge.exact.Guarantee;
import io.tidemark.chaos.judge.exact.Guarantees.Finding;
import io.tidemark.chaos.judge.exact.Target;
import io.tidemark.chaos.judge.replay.BurstResult;
import io.tidemark.chaos.judge.replay.TestResult;
import io.tidemark.html.Html;
import io.tidemark.secrets.Secrets;
import io.tidemark.spi.TestReplayer.Demands;
import io.tidemark.state.RecordText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Writes the result of a test for the console, the report of the run, and a failure. */
final class ResultText {
    private static final int LONGEST_LINE = 500;

    /** A generated statement may fill the whole line, and leave no room for what has happened. */
    private static final int LONGEST_FAULT = 160;

    private ResultText() {}

    static String of(TestResult test) {
        List<String> lines = new ArrayList<>();
        for (BurstResult burst : test.bursts()) {
            String head = test.name() + ": " + burst.input();
            if (!burst.sameStepsAs().isEmpty()) {
                lines.add(head + ", with the same steps as " + burst.sameStepsAs());
                continue;
            }
            lines.add(head + ", " + burst.faults() + (burst.faults() == 1 ? " fault" : " faults"));
            rows(burst).forEach(row -> lines.add("  " + row));
            if (!burst.guarantees().reliedOn().isEmpty()) {
                lines.add("  Relied on: " + String.join("; ", burst.guarantees().reliedOn()) + ".");
            }
            if (burst.faults() > 0) {
                lines.add("  Needs more input: " + String.join("; ", burst.needsMoreInput())
                        + ". ExactlyOnce with inputExample sends it.");
            }
        }
        if (!test.obstacle().isEmpty()) {
            lines.add(test.name()
                    + (test.bursts().isEmpty() ? ": not replayed: " : ": not replayed to its end: ")
                    + test.obstacle());
        }
        if (!test.page().isEmpty()) {
            lines.add("  " + test.page());
        }
        // A value of a record must not move the cursor of a terminal, or look like a line of the build.
        return lines.stream()
                .map(line -> RecordText.legible(Secrets.KNOWN.hide(line)).replaceAll("\\p{Cc}+", " "))
                .collect(Collectors.joining("\n"));
    }

    /** Returns a line for each result of each place, the worst first, and one for each cure. */
    static List<String> rows(BurstResult burst) {
        Map<Target, List<Finding>> findings = burst.guarantees().findings();
        int width = findings.keySet().stream()
                        .mapToInt(target -> target.toString().length())
                        .max()
                        .orElse(0)
                + 2;
        Set<String> cures = new HashSet<>();
        List<String> rows = new ArrayList<>();
        findings.forEach((target, all) -> {
            List<String> lines = new ArrayList<>();
            Map<Guarantee, List<Finding>> byGuarantee = new TreeMap<>(Comparator.reverseOrder());
            all.forEach(one -> byGuarantee
                    .computeIfAbsent(one.guarantee(), first -> new ArrayList<>())
                    .add(one));
            byGuarantee.values().forEach(same -> {
                lines.add(Html.shortened(sentence(same), LONGEST_LINE));
                Optional.ofNullable(burst.explained().get(same.get(0)))
                        .map(violation -> violation.cause().cure())
                        .filter(cure -> !cure.isEmpty()
                                && same.get(0).guarantee() != Guarantee.AT_LEAST_ONCE
                                && cures.add(cure))
                        .ifPresent(cure -> lines.add("  usual cure: " + cure));
            });
            if (lines.isEmpty()) {
                lines.add(Guarantee.EXACTLY_ONCE.text());
            }
            for (int i = 0; i < lines.size(); i++) {
                String name = i == 0 ? target.toString() : "";
                rows.add(name + " ".repeat(width - name.length()) + lines.get(i));
            }
        });
        return rows;
    }

    private static String sentence(List<Finding> same) {
        Finding first = same.get(0);
        int others = same.size() - 1;
        boolean namesFault = !first.trial().isEmpty() && first.guarantee() != Guarantee.AT_LEAST_ONCE;
        return first.guarantee().text()
                + (namesFault ? " after " + Html.shortened(first.trial(), LONGEST_FAULT) : "")
                + (namesFault && others > 0 ? " and " + others + (others == 1 ? " other fault" : " other faults") : "")
                + ": " + first.difference().text();
    }

    /** Returns the message of a test that does not meet its annotation. */
    static String failure(TestResult test, Demands demands) {
        List<Finding> unmet = ReplayJudgement.unmet(test, demands);
        List<String> attributes = new ArrayList<>();
        attribute("atLeastOnce", unmet, Guarantee.AT_LEAST_ONCE, demands.atLeastOnce())
                .ifPresent(attributes::add);
        if (unmet.stream().anyMatch(one -> one.guarantee() == Guarantee.DEAD_LETTER)) {
            attributes.add("deadLetters = true");
        }
        attribute("notSeen", unmet, Guarantee.NOT_SEEN, demands.notSeen()).ifPresent(attributes::add);
        return "\nExpecting everything to be written exactly once, or as @Replay allows, but:\n\n" + of(test)
                + (attributes.isEmpty()
                        ? ""
                        : "\n\nWhere this is what you expect, say so in @Replay: " + String.join(", ", attributes));
    }

    private static Optional<String> attribute(
            String name, List<Finding> unmet, Guarantee guarantee, Set<String> allowed) {
        Set<String> names = new TreeSet<>(allowed);
        unmet.stream()
                .filter(one -> one.guarantee() == guarantee)
                .forEach(one -> names.add(one.difference().target().name()));
        String quoted = names.stream().map(one -> '"' + one + '"').collect(Collectors.joining(", "));
        return names.equals(allowed)
                ? Optional.empty()
                : Optional.of(name + " = " + (names.size() == 1 ? quoted : "{" + quoted + "}"));
    }
}
