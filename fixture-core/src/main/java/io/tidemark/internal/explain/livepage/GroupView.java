package io.tidemark.internal.explain.livepage;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.internal.content.files.RecordScan;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.support.html.Html;
import io.tidemark.internal.support.html.HtmlTable;
import io.tidemark.state.GroupState;
import io.tidemark.state.PartitionState;
import io.tidemark.state.SharePartitionState;
import io.tidemark.state.TransactionOutcome;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Renders a group: its members, and its offset and lag in each partition. */
record GroupView(Cluster cluster, ClusterView view, GroupState group) {
    /** How much of a log is read for a lag, at every update of the page. */
    private static final long MOST_COUNTED_BYTES = 1 << 20;

    String toHtml() {
        return "<p>" + Html.element("b", group.groupId())
                + Html.escaped(": " + group.type() + " group, " + group.state() + ", coordinated by ")
                + Html.broker(group.coordinator()) + "</p>"
                + (group.members().isEmpty() ? "" : members())
                + (group.type().equals(GroupState.SHARE) ? deliveries() : offsets());
    }

    private String members() {
        HtmlTable members = new HtmlTable("member", "epoch", "has", "target assignment");
        for (GroupState.Member member : group.members()) {
            members.row("first")
                    .text(member.clientId())
                    .values(member.epoch() < 0 ? "" : Integer.toString(member.epoch()))
                    .markup(Html.list("cells", member.assigned()))
                    .markup(Html.list("cells target", member.target()));
        }
        return members.toHtml();
    }

    private String deliveries() {
        List<SharePartitionState> all = ClusterAccount.sharePartitions(cluster, group);
        HtmlTable table = new HtmlTable("partition", "start offset", "lag");
        all.stream()
                .limit(StateView.MOST_ROWS)
                .forEach(partition -> table.row("")
                        .text(partition.partition())
                        .values(partition.startOffset(), partition.lag() < 0 ? "unknown" : partition.lag()));
        return all.isEmpty() ? "" : table.toHtml() + StateView.rest(all.size() - StateView.MOST_ROWS);
    }

    private String offsets() {
        if (group.committed().isEmpty()) {
            return Html.element("p", "note", "It has committed no offset, so its lag is unknown.");
        }
        SortedSet<String> names = new TreeSet<>(group.committed().keySet());
        if (!group.type().equals(GroupState.STREAMS)) {
            names.addAll(group.assigned());
        }
        HtmlTable table = new HtmlTable("partition", "committed offset", "lag");
        names.stream().limit(StateView.MOST_ROWS).forEach(name -> {
            Long offset = group.committed().get(name);
            table.row("")
                    .text(name)
                    .values(
                            offset == null ? "none" : offset,
                            offset == null ? "unknown" : lag(view.partitionNamed(name), offset));
        });
        return table.toHtml() + StateView.rest(names.size() - StateView.MOST_ROWS);
    }

    /** Counts the records that {@link io.tidemark.GroupHandle#lag()} counts. For a large lag, gives the number of offsets. */
    private String lag(@Nullable PartitionState partition, long committedOffset) {
        if (partition == null || partition.highWatermark().isEmpty()) {
            return "unknown: no leader answers";
        }
        long start = Math.max(committedOffset, partition.logStartOffset().orElse(0));
        long end = partition.highWatermark().getAsLong();
        RecordScan unread = ClusterAccount.logOf(cluster, partition).from(start).below(end);
        AtomicLong bytes = new AtomicLong();
        return unread.forEachBatchWhile((batch, outcome) -> bytes.addAndGet(batch.sizeInBytes()) <= MOST_COUNTED_BYTES)
                ? Long.toString(unread.without(TransactionOutcome.ABORTED).count())
                : "at most " + (end - start);
    }
}
