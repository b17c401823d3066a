package io.tidemark.evidence;

import io.tidemark.Cluster;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.content.secrets.KnownSecrets;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.explain.causes.FailureTrace;
import io.tidemark.internal.explain.causes.Findings;
import io.tidemark.internal.explain.causes.Span;
import io.tidemark.internal.explain.evidence.EvidenceCollector;
import io.tidemark.internal.explain.evidence.EvidencePage;
import io.tidemark.internal.explain.evidence.EvidenceSecrets;
import io.tidemark.internal.observe.timeline.FaultLog;
import io.tidemark.internal.support.html.Html;
import io.tidemark.state.PartitionState;
import io.tidemark.state.RecordText;
import io.tidemark.state.ReplicaHistory;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The history and the state of a cluster at one moment, to be analysed after the cluster was closed. Secrets are
 * hidden in its texts and files; {@link #records()} has the records of applications as they are.
 *
 * <pre>{@code
 * Path page = Evidence.of(cluster, "OrdersTest.ordersAreKept", failure).writeTo(Path.of("target", "tidemark"));
 * }</pre>
 *
 * @param title the title of the page, for example the name of the test
 * @param description the cluster and all partitions, in several lines
 * @param events the history of the cluster, in chronological order
 * @param partitions the state of all partitions; of a cluster that already ran, only those of the topics that the test has used
 * @param records the newest records of each partition in its leader's log, by partition name
 * @param lags the number of records that each group still has to read, by group id and then by partition name
 * @param histories the offsets of every replica over time
 * @param clients the {@code client.id} of every client that has connected to the cluster
 * @param failure the stack trace of the failure; empty if there was none
 */
@ApiStatus.Stable
public record Evidence(
        String title,
        String description,
        List<TimelineEvent> events,
        List<PartitionState> partitions,
        SortedMap<String, List<ReplicaRecord>> records,
        SortedMap<String, SortedMap<String, Long>> lags,
        List<ReplicaHistory> histories,
        SortedSet<String> clients,
        String failure) {
    private static final int LONGEST_LINE = 2_000;
    private static final int LAST_EVENTS = 8;

    private static final Set<Kind> TELLING = Collections.unmodifiableSet(EnumSet.of(
            Kind.FAULT, Kind.TRIGGERED, Kind.REFUSAL, Kind.LEADER, Kind.ISR, Kind.GROUP, Kind.CONTROLLER, Kind.BROKER));

    public Evidence {
        title = Secrets.UNKNOWN.hide(title);
        description = Secrets.UNKNOWN.hide(description);
        failure = Secrets.UNKNOWN.hide(failure);
        events = EvidenceSecrets.inEvents(events, Secrets.UNKNOWN);
        partitions = List.copyOf(partitions);
        histories = List.copyOf(histories);
        records = EvidenceSecrets.inRecords(records, Secrets.UNKNOWN);
        lags = Collections.unmodifiableSortedMap(new TreeMap<>(lags));
        clients = Collections.unmodifiableSortedSet(new TreeSet<>(clients));
    }

    /**
     * Collects the evidence of a cluster now. Warnings among its events name the causes of the failure, and say what
     * was too large or could not be read.
     *
     * @param title the title of the page, for example the name of the test
     * @param failure the failure of the test; null if there was none
     */
    public static Evidence of(Cluster cluster, String title, @Nullable Throwable failure) {
        return collect(cluster, title, failure, failure == null ? null : EvidenceCollector.WHOLE_LIFE);
    }

    /**
     * Collects the evidence of a test that may share its cluster with earlier tests.
     *
     * @param testTime how long the test has run; what clients did before that is no cause of its failure, unless it met them
     */
    public static Evidence of(Cluster cluster, String title, @Nullable Throwable failure, Duration testTime) {
        return collect(cluster, title, failure, testTime);
    }

    private static Evidence collect(
            Cluster cluster, String title, @Nullable Throwable failure, @Nullable Duration testTime) {
        return EvidenceSecrets.hide(new EvidenceCollector(cluster).collect(title, failure, testTime), cluster);
    }

    /** Returns this evidence with another failure, for example one that occurred when the cluster was closed. */
    public Evidence withFailure(@Nullable Throwable thrown) {
        String trace = thrown == null ? "" : FailureTrace.of(thrown).text();
        KnownSecrets.noteText(trace);
        return new Evidence(title, description, events, partitions, records, lags, histories, clients, trace);
    }

    /**
     * Writes {@code cluster.html} and {@code cluster.txt} into a folder, which is created if necessary.
     *
     * @return the path of the HTML page
     * @throws UncheckedIOException if the files cannot be written
     */
    public Path writeTo(Path folder) {
        return writeTo(folder, "cluster");
    }

    /** Writes the same two files as {@link #writeTo(Path)}, but with another name than {@code cluster}. */
    public Path writeTo(Path folder, String name) {
        try {
            Files.createDirectories(folder);
            // A value may have become known as a secret since the evidence was collected.
            Evidence shown = EvidenceSecrets.hide(this, Secrets.KNOWN);
            write(folder.resolve(name + ".txt"), shown.text());
            return write(folder.resolve(name + ".html"), EvidencePage.of(shown));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write the evidence into [" + folder + "]; is it writable?", e);
        }
    }

    /** Unlike {@code Files.writeString}, this accepts half of a surrogate pair. */
    private static Path write(Path file, String text) throws IOException {
        return Files.write(file, RecordText.legible(text).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Returns the findings, one sentence per line, the most important first. Empty if the cluster is healthy and the
     * test did nothing to it.
     */
    public String findings() {
        return Findings.of(this).stream().map(found -> "  " + found + "\n").collect(Collectors.joining());
    }

    /** Returns the last few important events, one per line, with the time in milliseconds since the first event. */
    public String lastEvents() {
        return lastOf(telling());
    }

    /** Returns the last events like {@link #lastEvents()}, without the faults, which {@link #findings()} lists. */
    public String lastEventsWithoutFaults() {
        return lastOf(tellingWithoutFaults());
    }

    public List<TimelineEvent> tellingWithoutFaults() {
        long testStartMs = testStartMs();
        return telling().stream()
                .filter(event -> event.kind() != Kind.FAULT && event.kind() != Kind.TRIGGERED)
                .filter(event -> event.timestampMs() >= testStartMs || event.kind() == Kind.TRANSACTION)
                .toList();
    }

    private String lastOf(List<TimelineEvent> telling) {
        StringBuilder text = new StringBuilder();
        telling.subList(Math.max(0, telling.size() - LAST_EVENTS), telling.size())
                .forEach(event -> text.append("  ").append(line(event)).append('\n'));
        return text.toString();
    }

    /** Returns the most important events. Of transactions, only those still open are included. */
    public List<TimelineEvent> telling() {
        Set<TimelineEvent> open =
                Span.in(events).stream().filter(Span::isOpen).map(Span::last).collect(Collectors.toSet());
        return events.stream()
                .filter(event ->
                        !event.subject().startsWith("__") && (TELLING.contains(event.kind()) || open.contains(event)))
                .toList();
    }

    /** Returns the time of the first event in milliseconds since 1970; 0 if there is none. */
    public long startMs() {
        return events.isEmpty() ? 0 : events.get(0).timestampMs();
    }

    public String line(TimelineEvent event) {
        String text = isSentence(event) ? event.kind() + " " + event.text() : event.toString();
        return "+" + (event.timestampMs() - startMs()) + " ms  " + shortened(text) + remarkOn(event);
    }

    /** Returns a remark for a fault, a trigger or a refusal from before the test, and otherwise an empty text. */
    public String remarkOn(TimelineEvent event) {
        boolean isAction = event.kind() == Kind.FAULT || event.kind() == Kind.TRIGGERED || event.kind() == Kind.REFUSAL;
        return isAction && event.timestampMs() < testStartMs() ? " (before this test)" : "";
    }

    /** Returns when the test began. If that is unknown, all events are the test's. */
    public long testStartMs() {
        for (int i = events.size() - 1; i >= 0; i--) {
            TimelineEvent event = events.get(i);
            if (event.kind() == Kind.CONNECTION
                    && event.subject().equals(FaultLog.TEST)
                    && event.text().equals(FaultLog.BEGINS)) {
                return event.timestampMs();
            }
        }
        return Long.MIN_VALUE;
    }

    /** Returns what an event says, with its subject. */
    public static String statementOf(TimelineEvent event) {
        return isSentence(event) ? event.text() : event.subject() + " " + event.text();
    }

    /** The faults of collected evidence are sentences. Evidence that is built from {@link Cluster#timeline()} has short texts. */
    private static boolean isSentence(TimelineEvent event) {
        return (event.kind() == Kind.FAULT || event.kind() == Kind.TRIGGERED)
                && event.text().endsWith(".");
    }

    private String text() {
        StringBuilder text = new StringBuilder(title)
                .append("\n\nWhat stands out:\n")
                .append(findings())
                .append('\n')
                .append(description)
                .append("\n\nWhat has happened:\n");
        events.forEach(event -> text.append("  ").append(line(event)).append('\n'));
        records.forEach((partition, all) -> {
            text.append("\nRecords of ").append(partition).append(" in the leader's log:\n");
            all.forEach(record -> text.append("  ").append(shortened(record)).append('\n'));
        });
        return text.append(failure.isEmpty() ? "" : "\n" + failure).toString();
    }

    /** Returns an event, a record or a finding as the texts and the page show it. */
    public static String shortened(Object line) {
        return Html.shortened(
                RecordText.legible(Secrets.KNOWN.hide(Html.shortened(line.toString(), LONGEST_LINE))), LONGEST_LINE);
    }

    /** Returns the events after the last reset. Those before it belong to other tests. */
    public List<TimelineEvent> sinceReset() {
        for (int i = events.size() - 1; i >= 0; i--) {
            TimelineEvent event = events.get(i);
            if (event.kind() == Kind.FAULT
                    && event.subject().equals("cluster")
                    && (event.text().equals("reset") || event.text().equals(FaultLog.RESET))) {
                return events.subList(i + 1, events.size());
            }
        }
        return events;
    }
}
