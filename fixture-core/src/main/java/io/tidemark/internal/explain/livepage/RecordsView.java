package io.tidemark.internal.explain.livepage;

import io.tidemark.PartitionHandle;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.internal.content.files.ReplicaFiles;
import io.tidemark.internal.content.records.ReplicaRecords;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.support.html.Html;
import io.tidemark.internal.support.html.HtmlTable;
import io.tidemark.internal.support.text.RecordText;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TransactionOutcome;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Renders the newest records in the log of a partition's leader, and says who can read them. */
final class RecordsView {
    private static final int MOST_SHOWN = 20;
    private static final int LONGEST_TEXT = 300;
    private static final int LONGEST_CELL = 16;
    /** The log is read as a whole for every update, in the memory of the test. */
    private static final long MOST_MIB = 16;

    private static final long MOST_OFFSETS = 100_000;

    private final PartitionState state;
    private final List<ReplicaRecord> records;

    private RecordsView(PartitionHandle partition) {
        this.state = partition.snapshot();
        if (state.highWatermark().isEmpty()) {
            throw new IllegalStateException(partition + " has no leader that answers");
        }
        int leader = state.leader().orElseThrow();
        long start = state.logStartOffset().orElse(0);
        if (state.logEndOffset(leader).orElse(0) - start > MOST_OFFSETS
                || sizeInBytes(partition, leader) > MOST_MIB * 1024 * 1024) {
            throw new IllegalStateException("the log is larger than " + MOST_MIB + " MiB or " + MOST_OFFSETS
                    + " offsets; read it with a consumer");
        }
        List<ReplicaRecord> all = partition.recordsOn(leader).stream()
                .filter(record -> record.offset() >= start)
                .toList();
        this.records = all.subList(Math.max(0, all.size() - MOST_SHOWN), all.size());
    }

    private static long sizeInBytes(PartitionHandle partition, int brokerId) {
        try {
            return ReplicaFiles.sizeInBytes(
                    partition.cluster().broker(brokerId).logDirectory().resolve(partition.toString()));
        } catch (UnsupportedByBackendException e) {
            // Without access to the files, only the limit of offsets applies.
            return 0;
        }
    }

    static String of(PartitionHandle partition) {
        RecordsView view = new RecordsView(partition);
        return view.records.isEmpty()
                ? ""
                : view.cells()
                        + Html.element(
                                "p",
                                "note",
                                "The newest " + MOST_SHOWN
                                        + " at most. An empty offset is a transaction marker, or its record was compacted away.")
                        + view.table();
    }

    /** Returns a cell for each of the newest offsets. */
    static String strip(PartitionHandle partition) {
        return new RecordsView(partition).cells();
    }

    private String cells() {
        Map<Long, ReplicaRecord> byOffset = new HashMap<>();
        records.forEach(record -> byOffset.put(record.offset(), record));
        long end = state.logEndOffset(state.leader().orElseThrow()).orElse(0);
        StringBuilder html = new StringBuilder("<ul class=\"cells log\">");
        for (long offset = Math.max(state.logStartOffset().orElse(0), end - MOST_SHOWN); offset < end; offset++) {
            ReplicaRecord record = byOffset.get(offset);
            html.append("<li class=\"")
                    .append(record == null ? "gap" : visibilityOf(record).name().toLowerCase(Locale.ROOT))
                    .append("\">")
                    .append(Html.element("small", Long.toString(offset)))
                    .append(
                            record == null
                                    ? ""
                                    : Html.escaped(shown(ReplicaRecords.exactKey(record), LONGEST_CELL)) + "<br>"
                                            + Html.escaped(shown(ReplicaRecords.exactValue(record), LONGEST_CELL)))
                    .append("</li>");
        }
        return html + "</ul>";
    }

    private String table() {
        HtmlTable table = new HtmlTable("offset", "leader epoch", "key", "value", "readable by");
        for (ReplicaRecord record : records) {
            table.row("")
                    .values(record.offset(), record.leaderEpoch())
                    .text(shown(ReplicaRecords.exactKey(record), LONGEST_TEXT))
                    .text(shown(ReplicaRecords.exactValue(record), LONGEST_TEXT)
                            + record.decodingProblem()
                                    .map(problem -> " (" + problem + ")")
                                    .orElse(""))
                    .text(visibilityOf(record).readers);
        }
        return table.toHtml();
    }

    private enum Visibility {
        UNCOMMITTED("no consumer: not below the high watermark"),
        ABORTED("read_uncommitted only: aborted"),
        HELD("read_uncommitted only: a transaction is open"),
        STABLE("all consumers");

        private final String readers;

        Visibility(String readers) {
            this.readers = readers;
        }
    }

    private Visibility visibilityOf(ReplicaRecord record) {
        if (record.offset() >= state.highWatermark().orElse(0)) {
            return Visibility.UNCOMMITTED;
        }
        if (record.transactionOutcome() == TransactionOutcome.ABORTED) {
            return Visibility.ABORTED;
        }
        return record.offset() >= state.lastStableOffset().orElse(0) ? Visibility.HELD : Visibility.STABLE;
    }

    private static String shown(@Nullable String text, int length) {
        return text == null ? "(null)" : Secrets.KNOWN.hide(Html.shortened(RecordText.printed(text), length));
    }
}
