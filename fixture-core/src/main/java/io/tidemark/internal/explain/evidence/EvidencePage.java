package io.tidemark.internal.explain.evidence;

import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.explain.causes.CollectedEvidence;
import io.tidemark.internal.explain.causes.FailureTrace;
import io.tidemark.internal.explain.causes.Findings;
import io.tidemark.internal.explain.causes.PartitionRanking;
import io.tidemark.internal.support.html.Html;
import io.tidemark.internal.support.text.RecordText;
import io.tidemark.state.PartitionState;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Renders the evidence as an HTML page: the failure, the findings, the partitions, the events and the stack trace. */
public final class EvidencePage {
    private static final int MOST_LINES = 40;
    private static final int MOST_UNFOLDED = 4;
    private static final Pattern RUNNER_FRAME =
            Pattern.compile("\\s+at (?:\\S*/)?(?:org\\.junit|org\\.apache\\.maven|(?:worker\\.)?org\\.gradle"
                    + "|com\\.intellij|org\\.eclipse\\.jdt|io\\.tidemark\\.(?:junit5|chaos\\.internal\\.suite))\\.");
    private static final Pattern JDK_FRAME = Pattern.compile("\\s+at (?:java|jdk)\\.");

    private final CollectedEvidence evidence;
    private final EvidenceViews views;
    private final StringBuilder out = new StringBuilder();

    private EvidencePage(CollectedEvidence evidence) {
        this.evidence = evidence;
        this.views = new EvidenceViews(evidence);
    }

    /** Writes the page and the text of the evidence into a folder, and returns the path of the page. */
    public static Path write(CollectedEvidence evidence, Path folder, String name) {
        try {
            Files.createDirectories(folder);
            // A value may have become known as a secret since the evidence was collected.
            CollectedEvidence shown = EvidenceSecrets.hide(evidence, Secrets.KNOWN);
            write(folder.resolve(name + ".txt"), new EvidenceText(shown).whole());
            return write(folder.resolve(name + ".html"), of(shown));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write the evidence into [" + folder + "]; is it writable?", e);
        }
    }

    /** Unlike {@code Files.writeString}, this accepts half of a surrogate pair. */
    private static Path write(Path file, String text) throws IOException {
        return Files.write(file, RecordText.legible(text).getBytes(StandardCharsets.UTF_8));
    }

    private static String of(CollectedEvidence evidence) {
        EvidencePage page = new EvidencePage(evidence);
        String body;
        try {
            body = page.body();
        } catch (RuntimeException | VirtualMachineError e) {
            body = page.out + Html.element("p", "fault", "The rest is only in the text file beside this page: " + e);
        }
        return Html.document(evidence.title(), "", "<main>" + body + "</main>");
    }

    private String body() {
        FailureTrace trace = evidence.failure();
        out.append(Html.element("h1", evidence.title()));
        if (!trace.isEmpty()) {
            out.append(Html.element("pre", "failure", trace.messageWithRoot()));
        }
        out.append(Html.list("findings", Findings.of(evidence)));
        List<PartitionState> unfolded = partitions();
        section("What happened last", views.lastOf(EvidenceText.tellingWithoutFaults(evidence.timeline()), unfolded));
        int count = evidence.timeline().events().size();
        out.append(Html.folded(
                "All " + count + " events", views.events(evidence.timeline().events(), count)));
        List<TimelineEvent> lines = evidence.timeline().of(Kind.LOG).toList();
        if (!lines.isEmpty()) {
            section("What the nodes logged", views.events(lines, MOST_LINES));
        }
        if (!trace.isEmpty()) {
            section("Stack trace", folded(trace));
        }
        return out.toString();
    }

    /** Adds the partitions, and returns those that are not folded. */
    private List<PartitionState> partitions() {
        PartitionRanking ranking = new PartitionRanking(evidence);
        List<PartitionState> all = ranking.sorted();
        int suspects = (int) all.stream().filter(ranking::isSuspect).count();
        int unfolded = Math.min(MOST_UNFOLDED, suspects == 0 ? all.size() : suspects);
        int firstHealthy = Math.max(suspects, unfolded);
        section("Over time", views.chart(all.subList(0, unfolded)));
        section("When it failed", EvidenceViews.replicas(all.subList(0, unfolded)));
        fold("more affected", all.subList(unfolded, firstHealthy));
        fold("healthy", all.subList(firstHealthy, all.size()));
        return all.subList(0, unfolded);
    }

    private void fold(String kind, List<PartitionState> partitions) {
        if (!partitions.isEmpty()) {
            out.append(Html.folded(
                    partitions.size() + " " + kind + (partitions.size() == 1 ? " partition" : " partitions"),
                    EvidenceViews.replicas(partitions) + views.chart(partitions)));
        }
    }

    private void section(String heading, String contentHtml) {
        out.append(Html.element("h2", heading)).append('\n').append(contentHtml);
    }

    /** Returns the trace with the frames of JUnit and the build tool folded, and those of the JDK next to them. */
    private static String folded(FailureTrace trace) {
        StringBuilder html = new StringBuilder("<div class=\"trace\">");
        List<String> lines = trace.text().lines().toList();
        int from = 0;
        for (int to = 1; to <= lines.size(); to++) {
            if (to == lines.size() || mayFold(lines.get(to)) != mayFold(lines.get(from))) {
                List<String> run = lines.subList(from, to);
                String block = Html.element("pre", String.join("\n", run));
                boolean isFolded = run.size() > 1
                        && run.stream()
                                .anyMatch(line -> RUNNER_FRAME.matcher(line).lookingAt());
                html.append(isFolded ? Html.folded(run.size() + " frames of JUnit", block) : block);
                from = to;
            }
        }
        return html.append("</div>\n").toString();
    }

    private static boolean mayFold(String line) {
        return RUNNER_FRAME.matcher(line).lookingAt() || JDK_FRAME.matcher(line).lookingAt();
    }
}
