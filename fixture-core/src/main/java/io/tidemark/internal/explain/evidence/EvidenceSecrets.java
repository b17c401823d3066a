package io.tidemark.internal.explain.evidence;

import io.tidemark.Cluster;
import io.tidemark.ClusterSecrets;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.evidence.Evidence;
import io.tidemark.internal.content.secrets.KnownSecrets;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.content.secrets.StoredSecrets;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Hides secrets in the parts of an {@link Evidence}.
 *
 * <pre>{@code
 * EvidenceSecrets.hide(evidence.withFailure(failure), cluster).writeTo(folder);
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class EvidenceSecrets {
    private EvidenceSecrets() {}

    /** Also hides the known secrets where a text repeats them without their names. */
    public static Evidence hide(Evidence evidence, Cluster cluster) {
        return hide(evidence, ClusterSecrets.of(cluster));
    }

    public static Evidence hide(Evidence evidence, Secrets secrets) {
        return new Evidence(
                secrets.hide(evidence.title()),
                secrets.hide(evidence.description()),
                inEvents(evidence.events(), secrets),
                evidence.partitions(),
                inRecords(evidence.records(), secrets),
                evidence.lags(),
                evidence.histories(),
                evidence.clients(),
                secrets.hide(evidence.failure()));
    }

    /** Notes the secrets in what was collected. That must come first, because an evidence hides them by their form. */
    static void note(List<TimelineEvent> events, SortedMap<String, List<ReplicaRecord>> records, String trace) {
        records.values().forEach(all -> all.forEach(KnownSecrets::noteRecord));
        events.stream()
                .filter(event -> !hasOnlyNames(event.kind()))
                .forEach(event -> KnownSecrets.noteText(event.text()));
        KnownSecrets.noteText(trace);
    }

    public static List<TimelineEvent> inEvents(List<TimelineEvent> events, Secrets secrets) {
        return events.stream()
                .map(event -> hasOnlyNames(event.kind())
                        ? event
                        : new TimelineEvent(
                                event.timestampMs(),
                                event.kind(),
                                event.subject(),
                                secrets.hide(event.text()),
                                event.leader()))
                .toList();
    }

    /** Findings read the names in these events, so they stay also if a password equals one. */
    private static boolean hasOnlyNames(Kind kind) {
        return switch (kind) {
            case LEADER, ISR, TOPIC, BROKER, CONTROLLER, GROUP, ASSIGNMENT, OFFSET, DELIVERY, TRANSACTION, CONNECTION ->
                true;
            default -> false;
        };
    }

    public static SortedMap<String, List<ReplicaRecord>> inRecords(
            SortedMap<String, List<ReplicaRecord>> records, Secrets secrets) {
        SortedMap<String, List<ReplicaRecord>> shown = new TreeMap<>(records);
        shown.replaceAll((partition, all) ->
                all.stream().map(record -> StoredSecrets.hide(record, secrets)).toList());
        return Collections.unmodifiableSortedMap(shown);
    }
}
