package io.tidemark.internal.explain.livepage;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.ClusterInternals;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.explain.causes.CollectedEvidence;
import io.tidemark.internal.explain.causes.FailureTrace;
import io.tidemark.internal.explain.causes.TestTimeline;
import io.tidemark.internal.explain.evidence.EvidenceSecrets;
import io.tidemark.internal.explain.evidence.EvidenceViews;
import io.tidemark.internal.explain.livepage.story.Story;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.observe.inspection.Selection;
import io.tidemark.internal.support.html.Html;
import io.tidemark.internal.support.html.HtmlTable;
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
    static final int MOST_ROWS = 50;

    private static final int LONGEST_EVENT = 2_000;
    private static final String NO_NODE = "no node answers";

    private final Cluster cluster;
    private final Choice choice;
    private @Nullable EvidenceViews views;

    StateView(Cluster cluster, Choice choice) {
        this.cluster = cluster;
        this.choice = choice;
    }

    String toHtml(Story.Focus first) {
        List<String> sections = new ArrayList<>();
        PartitionState partition = choice.partition();
        sections.add(section("partitions", "Partitions", this::partitions));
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
        sections.add(
                first == Story.Focus.GROUPS ? 0 : sections.size(),
                section(
                        "groups",
                        "Groups",
                        () -> coordinated(InternalTopics.CONSUMER_OFFSETS, "Groups", this::groups)));
        sections.add(section(
                "transactions",
                "Transactions",
                () -> coordinated(InternalTopics.TRANSACTION_STATE, "Transactions", this::transactions)));
        sections.add(section("faults", "Faults that are not healed", this::faults));
        sections.add(section(
                "events",
                "What happened last",
                () -> views().lastEvents(partition == null ? List.of() : List.of(partition))));
        return String.join("\n", sections)
                + Html.element("p", "note", "bootstrap.servers=" + cluster.bootstrapServers());
    }

    /** Returns the views of evidence without records, because those would need a read of every log. */
    private EvidenceViews views() {
        if (views == null) {
            views = new EvidenceViews(
                    EvidenceSecrets.hide(
                            new CollectedEvidence(
                                    "",
                                    "",
                                    new TestTimeline(ClusterAccount.inSentences(cluster, cluster.timeline())),
                                    choice.all(),
                                    new TreeMap<>(),
                                    new TreeMap<>(),
                                    cluster.replicaHistories(),
                                    new TreeSet<>(),
                                    FailureTrace.of(null)),
                            Secrets.UNKNOWN),
                    text -> SecretText.toHtml(text, LONGEST_EVENT));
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

    private String partitions() {
        if (!choice.isKnown()) {
            throw new IllegalStateException(NO_NODE);
        }
        List<PartitionState> all = choice.all();
        if (all.isEmpty()) {
            return "";
        }
        int index = all.stream().map(PartitionState::name).toList().indexOf(choice.name());
        String gone = index < 0 ? "<option selected disabled>" + Html.escaped(choice.name()) + " (gone)</option>" : "";
        String options = all.stream()
                .map(partition -> (partition.name().equals(choice.name()) ? "<option selected>" : "<option>")
                        + Html.escaped(partition.name()) + "</option>")
                .collect(Collectors.joining("", "", gone));
        int from = Math.max(0, index) / MOST_ROWS * MOST_ROWS;
        List<PartitionState> near = all.subList(from, Math.min(all.size(), from + MOST_ROWS));
        return "<label>Show and write to <select>" + options + "</select></label>"
                + EvidenceViews.replicas(near, choice.name()) + rest(all.size() - near.size());
    }

    /**
     * Renders what the coordinators that answer know, after a warning if there are others.
     *
     * @param topic the internal topic whose partition leaders are the coordinators
     */
    private String coordinated(String topic, String what, Supplier<String> knownHtml) {
        String known = knownHtml.get();
        // A coordinator may have failed or returned during the read, so the views before and after it both count.
        for (ClusterView view : List.of(ClusterInternals.running(cluster).view(), choice.view())) {
            if (view.metadata() == null) {
                throw new IllegalStateException(NO_NODE);
            }
            List<PartitionState> stored = Selection.topic(topic).in(view);
            long downCount = stored.stream()
                    .filter(partition -> !ClusterView.hasLeaderInOffice(partition))
                    .count();
            if (downCount > 0) {
                return Html.element(
                                "p",
                                "fault",
                                what + " may be missing: the coordinator is down, paused or still loading for "
                                        + downCount + " of the " + stored.size() + " partitions of " + topic + ".")
                        + known;
            }
        }
        return known;
    }

    private String groups() {
        List<String> ids = cluster.groupIds();
        return ids.stream()
                        .limit(MOST_ROWS)
                        .flatMap(id -> cluster.group(id).snapshotIfPresent().stream())
                        .map(group -> new GroupView(cluster, choice.view(), group).toHtml())
                        .collect(Collectors.joining())
                + rest(ids.size() - MOST_ROWS);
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

    private String faults() {
        String items = FaultList.of(cluster).entries().stream()
                .filter(fault -> !fault.isHealed())
                .map(fault -> "<li>" + fault.id() + ": " + SecretText.toHtml(fault.text(), LONGEST_EVENT) + "</li>")
                .collect(Collectors.joining());
        return items.isEmpty() ? "" : "<ul class=\"fault\">" + items + "</ul>";
    }

    static String rest(int count) {
        return count > 0 ? Html.element("p", "note", count + " more are not shown.") : "";
    }
}
