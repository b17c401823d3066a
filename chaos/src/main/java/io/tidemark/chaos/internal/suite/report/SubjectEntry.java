package io.tidemark.chaos.internal.suite.report;

import io.tidemark.internal.audit.Finding;
import io.tidemark.internal.content.logged.RootCause;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.support.html.Html;
import io.tidemark.internal.support.text.RecordText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One entry of the report: all that the tests of a run have shown of one listener, producer or habit. */
final class SubjectEntry {
    private static final int MAX_LINE = 600;
    private static final int MAX_NAME = 120;
    private static final int NAMED_TESTS = 3;

    private final Map<String, List<Finding>> byTest = new LinkedHashMap<>();

    /** Returns what is equal for the findings of one entry. */
    static String keyOf(Finding seen) {
        if (seen.type() == Finding.Type.OF_TEST) {
            return "";
        }
        return seen.subject().isEmpty() ? seen.sentence() : seen.subject();
    }

    void add(String test, Finding seen) {
        byTest.computeIfAbsent(test, _ -> new ArrayList<>()).add(seen);
    }

    Finding worst() {
        return examples().getFirst();
    }

    /** Returns one finding for each cure, and each that an incident has caused, the worst first. */
    private List<Finding> examples() {
        Set<String> cures = new HashSet<>();
        return all().sorted(Comparator.comparing(Finding::type))
                .filter(seen -> cures.add(seen.command().isEmpty() ? seen.cure() : seen.sentence()))
                .toList();
    }

    private Stream<Finding> all() {
        return byTest.values().stream().flatMap(List::stream);
    }

    private boolean hasHeading() {
        return !worst().subject().isEmpty() && !Section.of(worst()).isNote();
    }

    /** Returns the lines that the console and the page have in common. */
    private List<String> summary() {
        List<String> lines = new ArrayList<>(hasHeading() ? List.of(worst().subject()) : List.of());
        for (Finding example : examples()) {
            lines.add(hasHeading() ? example.sentence() : withSubject(example));
            if (!example.cure().isEmpty()) {
                lines.add((example.type() == Finding.Type.UNEXPLAINED ? "What to try: " : "Usual cure: ")
                        + example.cure());
            }
            if (!example.command().isEmpty()) {
                lines.add("Repeat it: " + example.command());
            }
        }
        return lines.stream().map(Secrets.KNOWN::hide).map(RecordText::legible).toList();
    }

    private static String withSubject(Finding seen) {
        return seen.withCure("").withCommand("").inOneLine();
    }

    String text() {
        List<String> lines = new ArrayList<>(summary());
        lines.add(tests());
        return lines.stream().map(SubjectEntry::oneLine).collect(Collectors.joining("\n    ", "  - ", "\n"))
                + (evidence().isEmpty() ? "" : "    Evidence: " + evidence().replaceAll("\\p{Cc}", "") + "\n");
    }

    /** A value of a record must not move the cursor of a terminal, or look like a line of the build. */
    private static String oneLine(String text) {
        return RootCause.shortened(text, MAX_LINE).replaceAll("\\p{Cc}+", " ");
    }

    private String tests() {
        int more = byTest.size() - NAMED_TESTS;
        return (byTest.size() == 1 ? "Test: " : "Tests: ")
                + byTest.keySet().stream()
                        .limit(NAMED_TESTS)
                        .map(SubjectEntry::shown)
                        .collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }

    private static String shown(String test) {
        return Html.shortened(RecordText.line(Secrets.KNOWN.hide(test)), MAX_NAME);
    }

    private String evidence() {
        return all().map(Finding::evidence)
                .filter(uri -> !uri.isEmpty())
                .findFirst()
                .orElse("");
    }

    String html() {
        List<String> lines = summary();
        StringBuilder html = new StringBuilder("<li>")
                .append(hasHeading() ? Html.element("strong", lines.getFirst()) : Html.escaped(lines.getFirst()));
        lines.stream().skip(1).forEach(line -> html.append(Html.element("p", line)));
        if (all().count() == 1) {
            html.append(Html.element("p", "note", tests()));
        } else {
            html.append(Html.folded(tests(), eachTest()).strip());
        }
        return html + (evidence().isEmpty() ? "" : "<p>" + link(evidence()) + "</p>") + "</li>\n";
    }

    private String eachTest() {
        boolean isAlike = all().map(SubjectEntry::withSubject).distinct().count() == 1;
        StringBuilder html = new StringBuilder("<ul class=\"note\">");
        byTest.forEach((test, all) -> all.forEach(seen -> {
            String detail = isAlike ? "" : ": " + (hasHeading() ? seen.sentence() : withSubject(seen));
            boolean hasOwnPage = !seen.evidence().isEmpty() && !seen.evidence().equals(evidence());
            html.append("<li>" + Html.escaped(shown(test) + RecordText.legible(Secrets.KNOWN.hide(detail)))
                    + (hasOwnPage ? " " + link(seen.evidence()) : "") + "</li>");
        }));
        return html + "</ul>";
    }

    /** The link is relative, so that it also works in a copy of the folder, such as an artifact of a CI build. */
    private static String link(String uri) {
        String file = uri.substring(uri.lastIndexOf('/') + 1);
        return "<a href=\"" + EvidenceFiles.FOLDER + "/" + Html.escaped(file) + "\">Evidence</a>";
    }
}
