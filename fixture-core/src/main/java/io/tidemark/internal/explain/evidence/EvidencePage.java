package io.tidemark.internal.explain.evidence;

import io.tidemark.evidence.Evidence;
import io.tidemark.internal.explain.causes.FailureTrace;
import io.tidemark.internal.explain.causes.Findings;
import io.tidemark.internal.explain.causes.PartitionRanking;
import io.tidemark.internal.support.html.Html;
import io.tidemark.state.PartitionState;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import java.util.List;

/** Renders the evidence as an HTML page: the failure, the findings, the partitions, the events and the stack trace. */
public final class EvidencePage {
    private static final int MOST_LINES = 40;
    private static final int MOST_UNFOLDED = 4;

    private final Evidence evidence;
    private final EvidenceViews views;
    private final StringBuilder out = new StringBuilder();

    private EvidencePage(Evidence evidence) {
        this.evidence = evidence;
        this.views = new EvidenceViews(evidence);
    }

    public static String of(Evidence evidence) {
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
        FailureTrace trace = new FailureTrace(evidence.failure());
        out.append(Html.element("h1", evidence.title()));
        if (!evidence.failure().isEmpty()) {
            out.append(Html.element("pre", "failure", trace.messageWithRoot()));
        }
        out.append(Html.list("findings", Findings.of(evidence)));
        List<PartitionState> unfolded = partitions();
        section("What happened last", views.lastOf(evidence.tellingWithoutFaults(), unfolded));
        int count = evidence.events().size();
        out.append(Html.folded("All " + count + " events", views.events(evidence.events(), count)));
        List<TimelineEvent> lines = evidence.events().stream()
                .filter(event -> event.kind() == Kind.LOG)
                .toList();
        if (!lines.isEmpty()) {
            section("What the nodes logged", views.events(lines, MOST_LINES));
        }
        if (!evidence.failure().isEmpty()) {
            section("Stack trace", trace.toHtml());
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
}
