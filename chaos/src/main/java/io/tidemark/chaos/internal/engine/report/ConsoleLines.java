package io.tidemark.chaos.internal.engine.report;

import io.tidemark.internal.support.html.Html;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Lays out sentences and tables in lines of at most 120 characters. */
public final class ConsoleLines {
    public static final int WIDTH = 120;
    private static final String GAP = "  ";

    /** A word, or a text in quotes that a user may paste. A word that is too long for a line is divided, unless it is a path. */
    private static final Pattern WORD = Pattern.compile(
            "[^ \"]{0,30}\"[^\" ][^\"]{0,66}\"[^ ]{0,3}(?= |$)|\\[?(/|file:|[A-Z]:\\\\)[^ ]*|[^ ]{1,100}");

    private ConsoleLines() {}

    /** Returns the lines of a text. The first begins with the label, and the others with the indentation. */
    public static List<String> wrapped(String label, String text, String indentation) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder(label);
        int end = 0;
        for (MatchResult word : WORD.matcher(text).results().toList()) {
            String space = end == 0 || word.start() == end ? "" : " ";
            if (line.length() + space.length() + word.group().length() > WIDTH
                    && !line.toString().isBlank()) {
                lines.add(line.toString().stripTrailing());
                line = new StringBuilder(indentation);
            } else {
                line.append(space);
            }
            line.append(word.group());
            end = word.end();
        }
        lines.add(line.toString().stripTrailing());
        return lines;
    }

    public static List<String> wrapped(String indentation, String text) {
        return wrapped(indentation, text, indentation + GAP);
    }

    /** Aligns the columns of a table. It shortens the first column if the others leave too little room. */
    public static List<String> table(List<List<String>> rows) {
        int[] widths = IntStream.range(0, rows.isEmpty() ? 0 : rows.get(0).size())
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
