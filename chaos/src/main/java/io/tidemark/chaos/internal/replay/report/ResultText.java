package io.tidemark.chaos.internal.replay.report;

import io.tidemark.chaos.internal.engine.report.ConsoleLines;
import io.tidemark.chaos.internal.replay.comparison.Guarantee;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.support.text.RecordText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Writes the result of a test for the console: its input, its table, and an entry for each mistake. */
final class ResultText {
    static final String DOUBT =
            "This is a doubt: a correct application can have this result too, but it may hide harm.";

    private static final String INDENTATION = "     ";
    private static final int LONGEST_HARM = 200;

    private ResultText() {}

    /** @param shown hides the secrets in a text */
    static List<String> lines(TestReport test, GuaranteeTable table, UnaryOperator<String> shown) {
        List<String> lines = new ArrayList<>();
        test.bursts()
                .forEach(burst -> lines.addAll(
                        ConsoleLines.wrapped("", shown.apply(test.name() + ": " + inputOf(test, burst.seen())))));
        lines.addAll(ConsoleLines.table(table.texts()));
        for (int i = 0; i < table.entries().size(); i++) {
            lines.add("");
            lines.addAll(linesOf(i + 1, table.entries().get(i)));
        }
        List<String> gaps = whyUnfinished(test);
        if (!table.entries().isEmpty() && !(gaps.isEmpty() && test.obstacle().isEmpty())) {
            lines.add("");
        }
        gaps.forEach(gap -> lines.addAll(ConsoleLines.wrapped("  ", shown.apply(gap))));
        if (!test.obstacle().isEmpty()) {
            lines.addAll(ConsoleLines.wrapped("", shown.apply(test.name() + ": " + obstacleOf(test))));
        }
        return lines;
    }

    static String inputOf(TestReport test, BurstResult burst) {
        return burst.input() + ", "
                + (burst.sameStepsAs().isEmpty()
                        ? burst.faults() + (burst.faults() == 1 ? " fault" : " faults")
                        : "with the same steps as "
                                + (burst.sameStepsAs().equals(test.name())
                                        ? "its earlier records"
                                        : burst.sameStepsAs()));
    }

    static String obstacleOf(TestReport test) {
        return (!test.bursts().isEmpty()
                        ? "not replayed to its end: "
                        : test.hasSentInput() ? "stopped after its input was sent again: " : "not replayed: ")
                + test.obstacle();
    }

    /** Returns the sentences that say why faults were left out. A test with an obstacle has the reason there. */
    static List<String> whyUnfinished(TestReport test) {
        return test.bursts().stream()
                .filter(burst -> test.obstacle().isEmpty()
                        && burst.extents().values().stream().anyMatch(Extent::isUnfinished))
                .map(burst -> "The other faults are NOT SEEN: " + burst.whyUnfinished() + ".")
                .distinct()
                .toList();
    }

    static List<String> heading(int number, String sentence) {
        return ConsoleLines.wrapped(" ".repeat(number < 10 ? 2 : 1) + number + ". ", sentence, INDENTATION);
    }

    private static List<String> linesOf(int number, ResultEntry entry) {
        List<String> lines = new ArrayList<>(heading(number, entry.sentence()));
        for (ResultEntry.Harm harm : entry.places()) {
            lines.addAll(ConsoleLines.wrapped(
                    INDENTATION,
                    harm.place() + " " + harm.guarantee().text() + ": "
                            + Mistakes.shortened(harm.text(), harm.guarantee(), LONGEST_HARM)));
        }
        adviceOf(entry).forEach(sentence -> lines.addAll(ConsoleLines.wrapped(INDENTATION, sentence)));
        entry.faults().stream()
                .limit(1)
                .forEach(fault ->
                        lines.addAll(ConsoleLines.wrapped(INDENTATION, howOften(entry) + " " + setting(fault))));
        return lines;
    }

    /** Returns the sentences about the line of the application, the cure, and a doubt. */
    static List<String> adviceOf(ResultEntry entry) {
        return Stream.of(
                        entry.code(),
                        entry.cure().isEmpty() ? "" : "Usual cure: " + entry.cure(),
                        entry.isDoubt() ? DOUBT : "",
                        entry.guarantee() == Guarantee.AT_LEAST_ONCE
                                        && entry.cure().isEmpty()
                                ? "That does no harm if the readers drop repeats."
                                : "")
                .filter(sentence -> !sentence.isEmpty())
                .toList();
    }

    static String howOften(ResultEntry entry) {
        int count = entry.faults().size();
        return count == 1 ? "1 fault shows this. Repeat it with" : count + " faults show this. Repeat one with";
    }

    /** Returns the option that tries one fault. Double quotes work in every shell, unless the name has a character that they do not protect. */
    static String setting(String fault) {
        String setting = "-Dtidemark.replay.fault=" + fault;
        return fault.matches("[^\"$`\\\\!]*") ? "\"" + setting + "\"" : "'" + setting.replace("'", "'\\''") + "'";
    }

    /** Hides secrets and control characters: a value must not move the cursor of a terminal, or look like a line of the build. */
    static String shown(String line) {
        return RecordText.legible(Secrets.KNOWN.hide(line)).replaceAll("\\p{Cc}+", " ");
    }
}
