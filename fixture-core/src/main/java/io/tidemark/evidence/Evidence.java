package io.tidemark.evidence;

import io.tidemark.Cluster;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.explain.causes.CollectedEvidence;
import io.tidemark.internal.explain.causes.FailureTrace;
import io.tidemark.internal.explain.causes.TestTimeline;
import io.tidemark.internal.explain.evidence.EvidenceCollector;
import io.tidemark.internal.explain.evidence.EvidencePage;
import io.tidemark.internal.explain.evidence.EvidenceSecrets;
import io.tidemark.internal.explain.evidence.EvidenceText;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaHistory;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TimelineEvent;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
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
        return of(EvidenceCollector.collect(cluster, title, failure, null));
    }

    /**
     * Collects the evidence of a test that may share its cluster with earlier tests.
     *
     * @param testTime how long the test has run; what clients did before that is no cause of its failure, unless it met them
     */
    public static Evidence of(Cluster cluster, String title, @Nullable Throwable failure, Duration testTime) {
        return of(EvidenceCollector.collect(cluster, title, failure, testTime));
    }

    private static Evidence of(CollectedEvidence read) {
        return new Evidence(
                read.title(),
                read.description(),
                read.timeline().events(),
                read.partitions(),
                read.records(),
                read.lags(),
                read.histories(),
                read.clients(),
                read.failure().text());
    }

    private CollectedEvidence collected() {
        return new CollectedEvidence(
                title,
                description,
                new TestTimeline(events),
                partitions,
                records,
                lags,
                histories,
                clients,
                new FailureTrace(failure));
    }

    /** Returns this evidence with another failure, for example one that occurred when the cluster was closed. */
    public Evidence withFailure(@Nullable Throwable thrown) {
        return of(EvidenceSecrets.withFailure(collected(), thrown));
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
        return EvidencePage.write(collected(), folder, name);
    }

    /**
     * Returns the findings, one sentence per line, the most important first. Empty if the cluster is healthy and the
     * test did nothing to it.
     */
    public String findings() {
        return new EvidenceText(collected()).findings();
    }

    /** Returns the last few important events, one per line, with the time in milliseconds since the first event. */
    public String lastEvents() {
        return new EvidenceText(collected()).lastEvents();
    }

    /** Returns the last events like {@link #lastEvents()}, without the faults, which {@link #findings()} lists. */
    public String lastEventsWithoutFaults() {
        return new EvidenceText(collected()).lastEventsWithoutFaults();
    }
}
