package io.tidemark.internal.explain.causes;

import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.support.html.Html;
import io.tidemark.internal.support.text.RecordText;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaHistory;
import io.tidemark.state.ReplicaRecord;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * What was read of a cluster, from which findings and pages are made. The record {@code Evidence} for users has the same components, and
 * describes them. It calls these packages, so they cannot use it.
 */
public record CollectedEvidence(
        String title,
        String description,
        TestTimeline timeline,
        List<PartitionState> partitions,
        SortedMap<String, List<ReplicaRecord>> records,
        SortedMap<String, SortedMap<String, Long>> lags,
        List<ReplicaHistory> histories,
        SortedSet<String> clients,
        FailureTrace failure) {
    private static final int LONGEST_LINE = 2_000;

    public CollectedEvidence {
        title = RecordText.line(title);
    }

    public CollectedEvidence withFailure(FailureTrace other) {
        return new CollectedEvidence(
                title, description, timeline, partitions, records, lags, histories, clients, other);
    }

    /** Returns an event, a record or a finding as the texts and the page show it. */
    public static String shortened(Object line) {
        return Html.shortened(
                RecordText.legible(Secrets.KNOWN.hide(Html.shortened(line.toString(), LONGEST_LINE))), LONGEST_LINE);
    }
}
