package io.tidemark.samples;

import static java.util.stream.Collectors.joining;

import io.tidemark.PartitionHandle;
import io.tidemark.state.PartitionState;
import java.util.OptionalLong;

/** Tells a {@link Story} as a table of at most 80 columns. Each row is a snapshot of one partition. */
final class OffsetTable {
    private static final String ROW = "   %-32s %6s  %-5s  %8s  %9s  %6s";

    private final Story story;
    private final PartitionHandle partition;

    OffsetTable(String title, PartitionHandle partition) {
        this.partition = partition;
        story = new Story(title)
                .tell(String.format(ROW, "", "", "", "", "", "last"))
                .tell(String.format(ROW, "", "", "", "log end", "high", "stable"))
                .tell(String.format(ROW, "", "leader", "ISR", "offsets", "watermark", "offset"));
    }

    void heading(String text) {
        story.tell("").tell(text);
    }

    void row(String event) {
        PartitionState state = partition.snapshot();
        story.tell(String.format(
                ROW,
                event,
                state.leader().orElseThrow(),
                state.isr().stream().sorted().map(String::valueOf).collect(joining(",")),
                state.replicaIds().stream()
                        .sorted()
                        .map(broker -> text(state.logEndOffset(broker)))
                        .collect(joining(" ")),
                text(state.highWatermark()),
                text(state.lastStableOffset())));
    }

    void note(String text) {
        story.tell("   " + text);
    }

    void print() {
        story.end();
    }

    private static String text(OptionalLong offset) {
        return String.format("%2s", offset.isPresent() ? Long.toString(offset.getAsLong()) : "-");
    }
}
