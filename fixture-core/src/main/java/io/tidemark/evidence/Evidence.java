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
 * <h2>Which causes are shown</h2>
 *
 * <p>A cause is shown only if it fits the kind of failure and is linked to the failed assertion. The closest link comes first: the
 * record, the topic, a client that has touched one of these, and the input of the test. If the missing record is found in one topic, the
 * test's input to other topics does not count. An assertion of another library names no topic, so each topic that the test has written
 * or read counts as its input, and it is linked to each record whose key or value it quotes. These rules leave out further causes:
 *
 * <ul>
 *   <li>If the records have arrived and only a value differs, a cause must be able to change a value, as the old state of a Streams
 *       application can, or be about a record whose value the failure shows.
 *   <li>Harm to the records of another topic does not count if nobody reads that topic, while other input of the test is read. For
 *       another library, this holds if the failure quotes a record elsewhere.
 *   <li>No consumer is blamed for an empty topic while nobody reads other input that a producer of the fixture has sent in this test.
 *   <li>A logged error that names no record belongs to the last delivery before it. If several consumers have just got records, the name
 *       of its thread or a value in its text must single one out.
 *   <li>The state in which an earlier test has left a partition counts only if this test has used the topic and may lack records, or if
 *       the failure is about offsets or replicas.
 *   <li>A failure that the call of a producer has thrown gets no cause about consumers.
 *   <li>A missing commit counts once it is due: a second after the delivery, and for a consumer that may commit on a timer also after
 *       Kafka's default interval. It is a likely cause only for an assertion that waits for the commits of that group. For any other
 *       failure, the consumer must have stopped polling, or be a Spring listener that commits without a timer.
 * </ul>
 *
 * <p>An acknowledged record that was truncated during the test is shown even if it is no cause.
 *
 * <p>The causes have these limits:
 *
 * <ul>
 *   <li><b>Tidemark cannot know which errors you provoke.</b> If the application logs an error and then processes later records, that
 *       error is listed last. An error at the last record is listed first.
 *   <li><b>An error belongs to the test whose thread has started the application.</b> This keeps parallel tests apart. If parallel tests
 *       share one application, each of them gets its errors. Errors from an older thread pool or an asynchronous logger may be missing.
 *   <li><b>A broker does not see into a client.</b> A record that was sent to a consumer may not have reached the application. To tell a
 *       test that did not wait from a consumer that is stuck, Tidemark watches the clients for up to 2.5 s after the failure.
 *   <li><b>Two listeners that share a {@code group.id} by mistake look like two instances of one listener,</b> if their client ids
 *       differ only in a number. {@code tidemark-fixture-spring} tells the listeners of a test's context apart. Elsewhere, give each
 *       listener its own {@code client.id}, and the member without a partition is reported.
 * </ul>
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
