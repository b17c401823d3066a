package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.content.secrets.KnownSecrets;
import io.tidemark.internal.content.secrets.SecretRule;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.content.secrets.StoredSecrets;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.nodes.account.Write;
import io.tidemark.internal.observe.recording.RecordedSecrets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the secrets in the configs of a cluster, so that they are also hidden where a message repeats them. Thread-safe.
 *
 * <pre>{@code
 * String shown = ClusterSecrets.of(cluster).hide(line);
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class ClusterSecrets {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterSecrets.class);

    private ClusterSecrets() {}

    /** Remembers the secrets of a config that the cluster may not store, such as one of a service. */
    public static void note(Cluster cluster, String name, String value) {
        cluster.faultLog().secrets().addAll(SecretRule.secretsIn(name, value));
    }

    /** Remembers a setting that its plugin declares as a password, whatever its name is. */
    public static void notePassword(Cluster cluster, String name, String value) {
        cluster.faultLog().secrets().addAll(SecretRule.secretsInPassword(name, value));
    }

    /** Returns the secrets of the cluster until now, and all that are or become known in this JVM. */
    public static Secrets of(Cluster cluster) {
        Secrets own = ofConfigs(cluster);
        KnownSecrets.noteAll(cluster.faultLog().secrets());
        KnownSecrets.noteSystemProperties();
        read(() -> ClusterWork.localClients(cluster).forEachSetting(KnownSecrets::noteSetting));
        read(() -> ClusterInternals.attached(cluster, WrittenSecrets.class, WrittenSecrets::new)
                .noteNewIn(cluster.journal().account().copy().writes()));
        return own.andKnown();
    }

    /** Notes the secrets in the writes that the account has kept, because their topic may be deleted. It reads each write once. */
    private static final class WrittenSecrets {
        private Set<When> noted = Set.of();

        synchronized void noteNewIn(List<Write> writes) {
            writes.stream()
                    .filter(write -> !noted.contains(write.when()))
                    .forEach(write -> write.records().forEach(KnownSecrets::noteRecord));
            noted = writes.stream().map(Write::when).collect(Collectors.toSet());
        }
    }

    /** Returns true if a recording of the cluster may have something that its pages hide. */
    public static boolean mayBeInRecording(Cluster cluster, Path file) {
        return new RecordedSecrets(
                        of(cluster), (topic, record) -> cluster.services().decode(topic, record))
                .mayBeIn(file);
    }

    /** Returns only those of the cluster's configs. Of the files of a closed cluster, it has what an earlier call has found. */
    static Secrets ofConfigs(Cluster cluster) {
        BiConsumer<String, String> note = (name, value) -> note(cluster, name, value);
        cluster.running().spec().config().forEach(note);
        cluster.faultLog()
                .secrets()
                .addAll(cluster.running().spec().security().users().values());
        cluster.faultLog()
                .secrets()
                .addAll(cluster.running().security().passwords().values());
        if (!cluster.isClosed()) {
            read(() -> cluster.running().adminConfig().forEach(note));
            cluster.services()
                    .all()
                    .forEach(service -> read(() -> service.clientConfig().forEach(note)));
            cluster.members().all().forEach(node -> read(() -> StoredSecrets.forEachConfig(node::file, note)));
        }
        return new Secrets(cluster.faultLog().secrets());
    }

    private static void read(Runnable source) {
        try {
            source.run();
        } catch (RuntimeException e) {
            // A damaged node must not prevent the evidence. Configs themselves are hidden without knowing their values.
            LOG.debug("Cannot read configs or writes to find their secrets", e);
        }
    }
}
