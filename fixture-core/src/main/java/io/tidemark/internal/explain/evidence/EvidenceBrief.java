package io.tidemark.internal.explain.evidence;

import io.tidemark.Cluster;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.evidence.Evidence;
import io.tidemark.internal.explain.causes.Cause.Weight;
import io.tidemark.internal.explain.causes.Findings;
import io.tidemark.state.PartitionState;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The parts of an {@link Evidence} that are added to the failure of a test.
 *
 * <pre>{@code
 * String state = EvidenceBrief.stateOf(evidence);
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class EvidenceBrief {
    private EvidenceBrief() {}

    /** Returns the first finding, if the evidence has a cause that is more than a hint. */
    public static Optional<String> causeOf(Evidence evidence) {
        return evidence.events().stream()
                        .anyMatch(event ->
                                Findings.isLikelyCause(event) || event.subject().equals(Weight.PASSED.subject()))
                ? Findings.of(evidence).stream().findFirst()
                : Optional.empty();
    }

    /** Returns false if the findings only say what else has happened, such as the faults of the test. */
    public static boolean hasCause(Evidence evidence) {
        return Findings.hasCause(evidence);
    }

    /** Reads a cluster that is about to be closed, so that {@link Evidence#of} still works afterwards. It looks for no cause yet. */
    public static void beforeClose(Cluster cluster) {
        EvidenceCollector.keep(cluster);
    }

    /** Returns true if a test has done something to the cluster, whose state is then of interest. */
    public static boolean hasFaults(Evidence evidence) {
        return Findings.hasFaults(evidence);
    }

    /** Returns the description without those of Kafka's own partitions that have a leader. */
    public static String stateOf(Evidence evidence) {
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
}
