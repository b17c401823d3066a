package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.clients.LocalClients;
import io.tidemark.quiet.ProcessingProof;
import io.tidemark.quiet.ProofScope;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Gives the fixture's other packages what they need to know whether an application has processed its input. Thread-safe.
 *
 * <pre>{@code
 * boolean isProcessed = ClusterWork.missingProof(cluster, List.of("orders"), "bills", null).isEmpty();
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class ClusterWork {
    private ClusterWork() {}

    public static LocalClients localClients(Cluster cluster) {
        // Each injected client comes here, and a lambda is slow on first use in a cold JVM.
        LocalClients first = new LocalClients();
        return (LocalClients)
                Objects.requireNonNullElse(cluster.attachments.putIfAbsent(LocalClients.class, first), first);
    }

    /**
     * Returns a sentence for each reason why the input may still cause records in the output topic.
     *
     * @param selected the test that must have written input; null if any input will do
     */
    public static List<String> missingProof(
            Cluster cluster, List<String> inputs, String output, RunningTests.@Nullable Test selected) {
        RunningTests.Test test =
                selected != null ? selected : RunningTests.of(cluster).find().orElse(null);
        ProofScope scope = new ProofScope(
                inputs,
                output,
                selected != null,
                when -> test == null || when.nanos() - test.startNanos >= 0,
                partition -> test == null ? record -> true : test.start().isLaterIn(partition));
        return new ProcessingProof(cluster.members(), () -> ClusterAccount.of(cluster), localClients(cluster), scope)
                .missing();
    }
}
