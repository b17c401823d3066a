package io.tidemark.chaos.internal.engine.report;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Breaks the lines of a verdict at 120 characters. A call to paste is never broken. */
final class ConsoleWidth {
    private static final int WIDTH = 120;
    private static final Pattern MARGIN = Pattern.compile(" {0,20}(\\d{1,4}\\. )?");

    private ConsoleWidth() {}

    /** Returns the text with each long line continued on further lines, which are indented by two more spaces. */
    static String fitted(String text) {
        return text.lines().flatMap(line -> broken(line).stream()).collect(Collectors.joining("\n"));
    }

    private static List<String> broken(String line) {
        Matcher margin = MARGIN.matcher(line);
        String indent = " ".repeat((margin.lookingAt() ? margin.end() : 0) + 2);
        List<String> lines = new ArrayList<>();
        String rest = line;
        while (rest.length() > WIDTH && Redaction.startOfCall(rest) > WIDTH / 2) {
            int space = rest.lastIndexOf(' ', Math.min(WIDTH, Redaction.startOfCall(rest)));
            int end = space > indent.length() ? space : WIDTH - (Character.isLowSurrogate(rest.charAt(WIDTH)) ? 1 : 0);
            lines.add(rest.substring(0, end));
            rest = indent + rest.substring(end).stripLeading();
        }
        lines.add(rest);
        return lines;
    }
}
