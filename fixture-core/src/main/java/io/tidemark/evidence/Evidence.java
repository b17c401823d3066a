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
 * <p>A cause is shown only if it fits the kind of failure and is linked to the failed assertion. The closest link comes
 * first: the record, the topic, a client that has touched one of these, and the input of the test. If the missing
 * record is found in one topic, the test's input to other topics does not count. An assertion of another library names
 * no topic, so each topic that the test has written or read counts as its input, and it is linked to each record whose
 * key or value it quotes. These rules leave out further causes:
 *
 * <ul>
 *   <li>If the records have arrived and only a value differs, a cause is shown only if it can change a value, as the
 *       old state of a Streams application can, or if it is about a record whose value the failure shows.
 *   <li>Harm to the records of another topic is left out if nobody reads that topic, while other input of the test is
 *       read. After an assertion of another library, it is left out if the failure quotes a record elsewhere.
 *   <li>If the checked topic is empty, and nobody reads some input that a producer of the fixture has sent in this
 *       test, that input is the first cause and no consumer is blamed. This also happens if the test has sent such a
 *       record on purpose.
 *   <li>A logged error that names no record belongs to the last delivery before it. If several consumers have just got
 *       records, it counts only if the name of its thread or a value in its text identifies one of them.
 *   <li>The state in which an earlier test has left a partition counts only if this test has used the topic and may
 *       lack records, or if the failure is about offsets or replicas. The page marks the faults of earlier tests with
 *       "before this test", and the message lists them only if a partition has not recovered.
 *   <li>A failure that the call of a producer has thrown gets no cause about consumers.
 *   <li>A missing commit counts once it is due: a second after the delivery, or, for a consumer that may commit on a
 *       timer, after 6 s (31 s for Kafka Streams). It is a likely cause only for an assertion that waits for the
 *       commits of that group. For any other failure, the consumer must have stopped polling, or be a Spring listener
 *       that commits without a timer.
 *   <li>An error that a fault has caused is marked "(injected)", and gets no advice about configs or ACLs.
 * </ul>
 *
 * <p>An acknowledged record that was truncated during the test is shown even if it is no cause. A key or value that is
 * no text is printed with escapes, and four or eight bytes that may be a number as {@code (int) 123} or {@code (long)
 * 123}.
 *
 * <p>Surefire's summary shows only the message of an exception. With JUnit Jupiter, Tidemark therefore reports a copy
 * of the exception, with the same class and stack trace, whose message begins with the likely cause. An exception with
 * fields of its own, such as an {@code SQLException}, stays as it is, and so does an assertion that names a cause
 * itself.
 *
 * <p>The causes have these limits:
 *
 * <ul>
 *   <li><b>Tidemark's own assertions record the clients, groups and partitions at the moment of the failure.</b> After
 *       any other failure, these are read when the test method has ended. Controllers and Connect are always read then.
 *   <li><b>Errors are quoted from Logback, Log4j 2, slf4j-simple and the JDK's logging,</b> whose output does not
 *       change. With {@code tidemark-fixture-spring}, an exception that Spring's error handler is still retrying is
 *       quoted too.
 *   <li><b>Tidemark cannot know which errors you provoke.</b> If the application logs an error and then processes later
 *       records, that error is listed last. An error at the last record is listed first.
 *   <li><b>An error belongs to the test whose thread has started the application.</b> This keeps parallel tests apart.
 *       If parallel tests share one application, each of them gets its errors. Errors from an older thread pool or an
 *       asynchronous logger may be missing.
 *   <li><b>A broker does not see into a client.</b> A record that was sent to a consumer may not have reached the
 *       application. To tell a test that did not wait from a consumer that is stuck, Tidemark watches the clients for
 *       up to 2.5 s after the failure.
 *   <li><b>Two listeners that share a {@code group.id} by mistake look like two instances of one listener,</b> if their
 *       client ids differ only in a number. {@code tidemark-fixture-spring} tells the listeners of a test's context
 *       apart. Elsewhere, give each listener its own {@code client.id}, and the member without a partition is reported.
 * </ul>
 *
 * <h2>What is kept</h2>
 *
 * <p>The evidence keeps the newest details of a long test, up to these limits:
 *
 * <ul>
 *   <li>2,000 records of each partition, and 8 MiB in all. The lag of a group still counts all records.
 *   <li>The first 4 KiB of each batch that a client has written, and 2 MiB in all.
 *   <li>5,000 deliveries to consumers, 2,000 offset commits, 1,000 clients and 1,000 of their errors.
 *   <li>10,000 faults and other actions of the test. The times at which a fault was triggered are kept for 300 faults.
 *   <li>5,000 other events, with at most 1,000 each of connections, refusals and log lines. The oldest events of the
 *       most frequent kinds are dropped, and a warning says how many.
 *   <li>2,000 characters of a record or an event, and 20,000 of an exception's message.
 * </ul>
 *
 * <p>Of a cluster that already ran, it has only the topics that the test has declared, created or checked, or has
 * written with a client of the fixture.
 *
 * <p>A cluster that the test closes on its own thread, for example at the end of a {@code try} block, has evidence too,
 * but no recording. This holds for the last three such clusters of a test with {@code @KafkaCluster}, a
 * {@code ClusterRule} or the drop-in.
 *
 * <h2>Which secrets are hidden</h2>
 *
 * <p>Pages, reports and messages hide the following. Values are compared before they are hidden, and {@code allowing}
 * accepts a line from either a message or a page.
 *
 * <ul>
 *   <li>In the configs of nodes: passwords, and the value of an unknown config unless it is a boolean or a small
 *       number.
 *   <li>In the settings of connectors and remote stores: a setting with the name of a secret, such as
 *       {@code aws.secret.access.key}, or whose value contains a secret or looks like a generated key. If the fixture
 *       has created the connector, the settings that it declares as {@code PASSWORD} are hidden too. A reference to a
 *       config provider stays.
 *   <li>In the metadata and the topics of Kafka Connect: SCRAM credentials and the session key of the workers.
 *   <li>In the fields, headers, columns and Redis entries that {@code verify()} compares: a value whose name may be
 *       that of a secret, such as {@code Authorization}, {@code card} or {@code resetCode}, also if the name is the
 *       value of a neighbouring field {@code name}. The key of a record is shown, and so is a field such as
 *       {@code barCode}.
 *   <li>In quoted records, errors and log lines: the value after the name of a secret, as in {@code password: x},
 *       {@code X-API-Key: x} or {@code --password x}, also in JSON and XML. So are cookies, JAAS options, logins in
 *       URLs, JSON Web Tokens and private keys.
 * </ul>
 *
 * <p>The files, but not the messages of failed assertions and verdicts, also hide each secret that Tidemark has seen in
 * another place, even in a URL or in Base64. Such a secret needs at least 8 characters, or 12 if it is a single word or
 * number. Tidemark learns secrets from:
 *
 * <ul>
 *   <li>the configs of the cluster, of its connectors and of the clients that the fixture creates;
 *   <li>Spring's properties, system properties, and the environment of the test and of a process that a verdict starts;
 *   <li>records, and the requests and rows that a verdict reads; a replay searches the last 10,000 offsets of each
 *       partition;
 *   <li>the values of records whose key is the name of a secret, such as {@code db.password};
 *   <li>the writes that the evidence keeps, also to topics that were deleted, except on a cluster that already ran;
 *   <li>the random part of a webhook's URL, if its setting is named after a webhook or 8 requests of a verdict share
 *       it;
 *   <li>logs and failures with texts such as {@code password: x}.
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
     * Returns what Tidemark has noticed, such as possible causes and faults, with one sentence per line and the most
     * important first. Empty if the cluster is healthy and the test did nothing to it.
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
