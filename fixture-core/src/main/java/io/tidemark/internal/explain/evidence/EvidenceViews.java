package io.tidemark.internal.explain.evidence;

import io.tidemark.broker.types.ReplicaSnapshot;
import io.tidemark.internal.explain.causes.CollectedEvidence;
import io.tidemark.internal.explain.causes.PartitionFindings;
import io.tidemark.internal.support.html.Html;
import io.tidemark.internal.support.html.HtmlTable;
import io.tidemark.state.EventDetail.Mark;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaState;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/**
 * The charts and tables of the evidence page as pieces of HTML. The live page shows the same pieces. Their markup may
 * change in any release. Thread-safe.
 */
public final class EvidenceViews {
    private static final int LAST_EVENTS = 12;
    private static final String LEGEND = """
            <p class="note">A bar for the leader, a strip for each replica in the ISR (red: out of sync), then each log's
            end in its broker's colour.<br>
            <span><i class="key line" style="background:var(--ink)"></i>high watermark</span>
            <span><i class="key line" style="background:var(--orange)"></i>last stable offset</span>
            <span><i class="key" style="background:var(--uncommitted)"></i>not committed</span>
            <span><i class="key" style="background:var(--held)"></i>held up by a transaction</span>
            <span><i class="key" style="background:var(--purple);rotate:45deg"></i>a group's commit</span></p>
            """;

    private final CollectedEvidence evidence;
    private final UnaryOperator<String> eventHtml;

    public EvidenceViews(CollectedEvidence evidence) {
        this(evidence, text -> Html.escaped(CollectedEvidence.shortened(text)));
    }

    /** @param eventHtml renders the subject or the text of an event for a table, without its secrets */
    public EvidenceViews(CollectedEvidence evidence, UnaryOperator<String> eventHtml) {
        this.evidence = evidence;
        this.eventHtml = eventHtml;
    }

    /** Returns a list of what is wrong with partitions; an empty text if all are healthy. */
    public String partitionFindings() {
        return Html.list("findings", new PartitionFindings(evidence, topic -> true).sentences(true, true));
    }

    /** Returns a chart of the leaders, the ISR and the offsets of partitions over time, with the faults. */
    public String chart(List<PartitionState> partitions) {
        return LEGEND + EvidenceChart.of(evidence, partitions);
    }

    /** Returns a table with the offsets of each replica. */
    public static String replicas(List<PartitionState> partitions) {
        return replicas(partitions, "");
    }

    /** Returns that table, in which the rows of the partition with a name have the class {@code chosen}. */
    public static String replicas(List<PartitionState> partitions, String chosenName) {
        HtmlTable table = new HtmlTable(
                "partition",
                "leader epoch",
                "replica",
                "state",
                "log start",
                "log end",
                "high watermark",
                "last stable offset",
                "log");
        for (PartitionState partition : partitions) {
            boolean isChosen = partition.name().equals(chosenName);
            for (ReplicaState replica : partition.replicas()) {
                if (replica.brokerId() == partition.replicas().getFirst().brokerId()) {
                    table.row(isChosen ? "first chosen" : "first")
                            .text(partition.name() + (partition.leader().isEmpty() ? ", no leader" : ""))
                            .values(partition.leaderEpoch());
                } else {
                    table.row(isChosen ? "chosen" : "").values("", "");
                }
                table.markup(Html.broker(replica.brokerId())).markup(stateOf(partition, replica.brokerId()));
                ReplicaSnapshot log = replica.log();
                if (log == null) {
                    table.values("", replica.nodeState(), "", "", "");
                } else {
                    table.values(log.logStartOffset(), log.logEndOffset(), log.highWatermark(), log.lastStableOffset())
                            .markup(bar(partition, replica.brokerId(), log));
                }
            }
        }
        return table.toHtml();
    }

    private static String stateOf(PartitionState partition, int brokerId) {
        if (partition.leader().orElse(-1) == brokerId) {
            return Html.element("b", "leader");
        }
        return partition.isr().contains(brokerId) ? "in the ISR" : Html.element("span", "fault", "out of sync");
    }

    /** Draws a log in proportion to the longest one of its partition, in the colours of the chart. */
    private static String bar(PartitionState partition, int brokerId, ReplicaSnapshot log) {
        long longest = partition.replicaIds().stream()
                .mapToLong(id -> partition.logEndOffset(id).orElse(0))
                .reduce(1, Math::max);
        return "<span class=\"bar\">" + part(log.lastStableOffset(), longest, Html.colourOf(brokerId))
                + part(log.highWatermark() - log.lastStableOffset(), longest, Svg.HELD)
                + part(log.logEndOffset() - log.highWatermark(), longest, Svg.UNCOMMITTED) + "</span>";
    }

    private static String part(long offsets, long longest, String colour) {
        return "<i style=\"width:" + Math.round(100.0 * offsets / longest) + "%;background:" + colour + "\"></i>";
    }

    /** Returns a table of the last important events, without the elections and ISR changes of other partitions. */
    public String lastEvents(List<PartitionState> partitions) {
        return lastOf(EvidenceText.telling(evidence.timeline()), partitions);
    }

    String lastOf(List<TimelineEvent> telling, List<PartitionState> partitions) {
        List<String> names = partitions.stream().map(PartitionState::name).toList();
        return events(
                telling.stream()
                        .filter(event -> (event.kind() != Kind.LEADER && event.kind() != Kind.ISR)
                                || names.contains(event.subject()))
                        .toList(),
                LAST_EVENTS);
    }

    String events(List<TimelineEvent> events, int newestCount) {
        HtmlTable table = new HtmlTable("time", "kind", "subject", "event");
        for (TimelineEvent event : events.subList(Math.max(0, events.size() - newestCount), events.size())) {
            String kind = event.kind().name().toLowerCase(Locale.ROOT);
            table.row(isLoud(event) ? "loud" : kind)
                    .values(evidence.timeline().timeOf(event.timestampMs()), kind)
                    .textMarkup(eventHtml.apply(event.subject()))
                    .textMarkup(eventHtml.apply(event.text())
                            + Html.escaped(evidence.timeline().remarkOn(event)));
        }
        return table.toHtml();
    }

    /** Returns true if a node logged this line as a warning or an error. */
    static boolean isLoud(TimelineEvent event) {
        return event.detail() == Mark.PROBLEM_LOGGED;
    }
}
