package io.tidemark.internal.explain.evidence;

import io.tidemark.internal.explain.causes.CollectedEvidence;
import io.tidemark.internal.explain.causes.Findings;
import io.tidemark.internal.explain.causes.Span;
import io.tidemark.internal.explain.causes.TestTimeline;
import io.tidemark.state.PartitionState;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the evidence as text: the whole for a file, and parts for the failure of a test. */
public record EvidenceText(CollectedEvidence evidence) {
    private static final int LAST_EVENTS = 8;

    private static final Set<Kind> TELLING = Set.of(
            Kind.FAULT, Kind.TRIGGERED, Kind.REFUSAL, Kind.LEADER, Kind.ISR, Kind.GROUP, Kind.CONTROLLER, Kind.BROKER);

    public String findings() {
        return indented(Findings.of(evidence).stream());
    }

    public String lastEvents() {
        return lastOf(telling(evidence.timeline()));
    }

    public String lastEventsWithoutFaults() {
        return lastOf(tellingWithoutFaults(evidence.timeline()));
    }

    /** Returns the description without those of Kafka's own partitions that have a leader. */
    public String state() {
        Set<String> leftOut = evidence.partitions().stream()
                .filter(partition ->
                        partition.topic().startsWith("__") && partition.leader().isPresent())
                .map(PartitionState::name)
                .collect(Collectors.toSet());
        StringBuilder text = new StringBuilder();
        boolean isShown = true;
        for (String line : evidence.description().lines().toList()) {
            isShown = line.startsWith(" ")
                    ? isShown
                    : !leftOut.contains(line.substring(0, Math.max(0, line.indexOf(':'))));
            text.append(isShown ? line + "\n" : "");
        }
        return text.toString();
    }

    String whole() {
        TestTimeline timeline = evidence.timeline();
        StringBuilder text = new StringBuilder(evidence.title() + "\n\nWhat stands out:\n" + findings() + "\n"
                + evidence.description() + "\n\nWhat has happened:\n"
                + indented(timeline.events().stream().map(timeline::line)));
        evidence.records()
                .forEach((partition, all) -> text.append("\nRecords of " + partition + " in the leader's log:\n")
                        .append(indented(all.stream().map(CollectedEvidence::shortened))));
        return text
                + (evidence.failure().isEmpty() ? "" : "\n" + evidence.failure().text());
    }

    private String lastOf(List<TimelineEvent> events) {
        return indented(
                events.stream().skip(Math.max(0, events.size() - LAST_EVENTS)).map(evidence.timeline()::line));
    }

    private static String indented(Stream<String> lines) {
        return lines.map(line -> "  " + line + "\n").collect(Collectors.joining());
    }

    /** Returns the most important events. Of transactions, only those still open are included. */
    static List<TimelineEvent> telling(TestTimeline timeline) {
        Set<TimelineEvent> open = Span.in(timeline.events()).stream()
                .filter(Span::isOpen)
                .map(Span::last)
                .collect(Collectors.toSet());
        return timeline.events().stream()
                .filter(event ->
                        !event.subject().startsWith("__") && (TELLING.contains(event.kind()) || open.contains(event)))
                .toList();
    }

    static List<TimelineEvent> tellingWithoutFaults(TestTimeline timeline) {
        return telling(timeline).stream()
                .filter(event -> event.kind() != Kind.FAULT && event.kind() != Kind.TRIGGERED)
                .filter(event -> !timeline.isEarlier(event) || event.kind() == Kind.TRANSACTION)
                .toList();
    }
}
