package io.tidemark.chaos.internal.engine.report;

import io.tidemark.internal.support.html.Html;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Lays out sentences and tables in lines of at most 120 characters. */
public final class ConsoleLines {
    public static final int WIDTH = 120;
    private static final String GAP = "  ";

    private static final Pattern MARGIN = Pattern.compile(" {0,20}(\\d{1,4}\\. )?");
    private static final Pattern PATH = Pattern.compile("\\[?(/|file:|[A-Z]:\\\\)");

    /** Matches what a user may paste: a call, an option of the command line with or without quotes, or an attribute of an annotation. */
    private static final Pattern PASTED = Pattern.compile("[^ ]*?" + Redaction.REPEAT
            + "|(?:\"-D[^\"]*+\"|'-D(?:[^']++|'\\\\'')*+'|-D[\\w.]++(?:=\"[^\"]*+\")?"
            + "|[^ ]*?(?:ignoring|notSeen|atLeastOnce)(?:\\(| = )(?:\"[^\"]*+\"|\\{[^}]*+}))[^ ]*+");
    /** Matches what stays on one line: something to paste, a short text in quotes, or a word. */
    private static final Pattern WORD =
            Pattern.compile(PASTED + "|[^ \"]{0,30}\"[^\" ][^\"]{0,66}\"[^ ]{0,3}(?= |$)|[^ ]+");

    private ConsoleLines() {}

    /** Returns the text with each long line continued on further lines, which are indented by two more spaces. */
    public static String fitted(String text) {
        return text.lines().map(ConsoleLines::fittedLine).collect(Collectors.joining("\n"));
    }

    private static String fittedLine(String line) {
        Matcher found = MARGIN.matcher(line);
        String margin = found.lookingAt() ? found.group() : "";
        return line.length() <= WIDTH
                ? line
                : String.join(
                        "\n", wrapped(margin, line.substring(margin.length()), " ".repeat(margin.length()) + GAP));
    }

    /**
     * Returns the lines of a text. The first begins with the label, and the others with the indentation. A word that is too long for a line
     * is divided, unless it is a path or something to paste. If that fits no line, and begins in the first half of one, it stays there.
     */
    public static List<String> wrapped(String label, String text, String indentation) {
        List<String> lines = new ArrayList<>();
        String line = label;
        int end = 0;
        for (MatchResult match : WORD.matcher(text).results().toList()) {
            String word = match.group();
            String longer = line + (end == 0 ? "" : text.substring(end, match.start())) + word;
            boolean isPasted = PASTED.matcher(word).matches();
            boolean overflows = isPasted && indentation.length() + word.length() > WIDTH;
            if (longer.length() > WIDTH && line.length() > (overflows ? WIDTH / 2 : indentation.length())) {
                lines.add(line.stripTrailing());
                longer = indentation + word;
            }
            line = longer;
            while (line.length() > WIDTH && !isPasted && !PATH.matcher(word).lookingAt()) {
                int cut = WIDTH - (Character.isLowSurrogate(line.charAt(WIDTH)) ? 1 : 0);
                lines.add(line.substring(0, cut));
                line = indentation + line.substring(cut);
            }
            end = match.end();
        }
        lines.add(line.stripTrailing());
        return lines;
    }

    /** Returns where the first thing to paste begins in a text; its length if it has none. */
    static int startOfPasted(String text) {
        return WORD.matcher(text)
                .results()
                .filter(word -> PASTED.matcher(word.group()).matches())
                .mapToInt(MatchResult::start)
                .findFirst()
                .orElse(text.length());
    }

    public static List<String> wrapped(String indentation, String text) {
        return wrapped(indentation, text, indentation + GAP);
    }

    /** Aligns the columns of a table. It shortens the first column if the others leave too little room. */
    public static List<String> table(List<List<String>> rows) {
        int[] widths = IntStream.range(0, rows.isEmpty() ? 0 : rows.getFirst().size())
                .map(column -> rows.stream()
                        .mapToInt(row -> row.get(column).length())
                        .max()
                        .orElseThrow())
                .toArray();
        int others =
                IntStream.of(widths).skip(1).map(width -> width + GAP.length()).sum();
        List<String> lines = new ArrayList<>();
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < widths.length; column++) {
                int width = column == 0 ? Math.min(widths[0], WIDTH - GAP.length() - others) : widths[column];
                String text = Html.shortened(row.get(column), width);
                line.append(GAP).append(text).append(" ".repeat(Math.max(0, width - text.length())));
            }
            lines.add(line.toString().stripTrailing());
        }
        return lines;
    }
}
