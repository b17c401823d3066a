package io.tidemark.internal.explain.livepage;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.explain.causes.CollectedEvidence;
import io.tidemark.internal.explain.causes.FailureTrace;
import io.tidemark.internal.explain.causes.TestTimeline;
import io.tidemark.internal.explain.evidence.EvidenceSecrets;
import io.tidemark.internal.explain.evidence.EvidenceViews;
import io.tidemark.internal.explain.livepage.story.Story;
import io.tidemark.internal.support.html.Html;
import io.tidemark.internal.support.html.HtmlTable;
import io.tidemark.state.GroupState;
import io.tidemark.state.PartitionState;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Renders the state of a cluster for one request. Not thread-safe. */
final class StateView {
    private static final int MOST_ROWS = 50;

    private final Cluster cluster;
    private final List<PartitionState> partitions;
    private final @Nullable PartitionState selected;
    private @Nullable EvidenceViews views;

    StateView(Cluster cluster, String selectedName) {
        this.cluster = cluster;
        this.partitions = cluster.partitionsNow().stream()
                .filter(partition -> !partition.topic().startsWith("__"))
                .toList();
        this.selected = partitions.stream()
                .filter(partition -> partition.name().equals(selectedName))
                .findFirst()
                .or(() -> partitions.stream().findFirst())
                .orElse(null);
    }

    @Nullable
    PartitionState selected() {
        return selected;
    }

    String toHtml(Story.Focus first) {
        List<String> sections = new ArrayList<>();
        PartitionState partition = selected;
        sections.add(section("partitions", "Partitions", () -> partition == null ? "" : partitions(partition)));
        if (partition != null) {
            sections.add(section(
                    "chart", "Over time", () -> views().chart(List.of(partition)) + views().partitionFindings()));
            sections.add(
                    first == Story.Focus.RECORDS ? 0 : sections.size(),
                    section(
                            "records",
                            "Records of " + partition.name(),
                            () -> RecordsView.of(cluster.partition(partition.topic(), partition.partition()))));
        }
        sections.add(first == Story.Focus.GROUPS ? 0 : sections.size(), section("groups", "Groups", this::groups));
        sections.add(section("transactions", "Transactions", this::transactions));
        sections.add(section("events", "What happened last", () -> views().lastEvents(
                        partition == null ? List.of() : List.of(partition))));
        return String.join("\n", sections)
                + Html.element("p", "note", "bootstrap.servers=" + cluster.bootstrapServers());
    }

    /** Returns the views of evidence without records, because those would need a read of every log. */
    private EvidenceViews views() {
        if (views == null) {
            views = new EvidenceViews(EvidenceSecrets.hide(
                    new CollectedEvidence(
                            "",
                            "",
                            new TestTimeline(ClusterAccount.inSentences(cluster, cluster.timeline())),
                            partitions,
                            new TreeMap<>(),
                            new TreeMap<>(),
                            cluster.replicaHistories(),
                            new TreeSet<>(),
                            FailureTrace.of(null)),
                    Secrets.UNKNOWN));
        }
        return views;
    }

    /** A part that a fault makes unreadable must not hide the others. */
    private static String section(String id, String heading, Supplier<String> contentHtml) {
        String html;
        try {
            html = contentHtml.get();
        } catch (RuntimeException e) {
            html = Html.element("p", "fault", "Cannot be read now: " + e.getMessage());
        }
        return "<section id=\"" + id + "\">" + Html.element("h2", heading)
                + (html.isEmpty() ? Html.element("p", "note", "None.") : html) + "</section>";
    }

    private String partitions(PartitionState chosen) {
        String options = partitions.stream()
                .map(partition -> (partition.equals(chosen) ? "<option selected>" : "<option>")
                        + Html.escaped(partition.name()) + "</option>")
                .collect(Collectors.joining());
        int from = partitions.indexOf(chosen) / MOST_ROWS * MOST_ROWS;
        List<PartitionState> near = partitions.subList(from, Math.min(partitions.size(), from + MOST_ROWS));
        return "<label>Show and write to <select>" + options + "</select></label>" + EvidenceViews.replicas(near)
                + rest(partitions.size() - near.size());
    }

    private String groups() {
        List<String> ids = cluster.groupIds();
        return ids.stream()
                        .limit(MOST_ROWS)
                        .flatMap(id -> cluster.group(id).snapshotIfPresent().stream())
                        .map(StateView::group)
                        .collect(Collectors.joining())
                + rest(ids.size() - MOST_ROWS);
    }

    private static String group(GroupState group) {
        HtmlTable members = new HtmlTable("member", "epoch", "has", "target assignment");
        for (GroupState.Member member : group.members()) {
            members.row("first")
                    .text(member.clientId())
                    .values(member.epoch() < 0 ? "" : Integer.toString(member.epoch()))
                    .markup(Html.list("cells", member.assigned()))
                    .markup(Html.list("cells target", member.target()));
        }
        String offsets = group.committed().entrySet().stream()
                .map(offset -> offset.getKey() + " at " + offset.getValue())
                .collect(Collectors.joining(", "));
        return "<p>" + Html.element("b", group.groupId())
                + Html.escaped(": " + group.type() + " group, " + group.state() + ", coordinated by ")
                + Html.broker(group.coordinator()) + "</p>"
                + (group.members().isEmpty() ? "" : members.toHtml())
                + Html.element("p", "note", "Committed offsets: " + (offsets.isEmpty() ? "none" : offsets));
    }

    private String transactions() {
        List<String> ids = cluster.transactionalIds();
        HtmlTable table = new HtmlTable(
                "transactional id", "state", "coordinator", "producer id", "producer epoch", "partitions");
        ids.stream()
                .limit(MOST_ROWS)
                .flatMap(id -> cluster.transaction(id).snapshotIfPresent().stream())
                .forEach(found -> table.row(found.partitions().isEmpty() ? "" : "transaction")
                        .text(found.transactionalId())
                        .values(found.state())
                        .markup(Html.broker(found.coordinator()))
                        .values(found.producerId(), found.producerEpoch())
                        .text(String.join(", ", found.partitions())));
        return ids.isEmpty() ? "" : table.toHtml() + rest(ids.size() - MOST_ROWS);
    }

    private static String rest(int count) {
        return count > 0 ? Html.element("p", "note", count + " more are not shown.") : "";
    }
}
