package io.tidemark.broker;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.controller.ControllerFeatures;
import io.tidemark.broker.controller.EffectiveConfigs;
import io.tidemark.broker.controller.MetadataVersions;
import io.tidemark.broker.log.LogDirectory;
import io.tidemark.broker.metadata.MetadataDelta;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.MetadataListener;
import io.tidemark.broker.quorum.BrokerLifecycle;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps new replicas out of the log directories in {@code cordoned.log.dirs}, and reports them to the controller
 * (KIP-1066). It must learn of metadata before the replicas do. On the node's loop only.
 */
final class CordonedDirectories implements MetadataListener {
    private static final String ALL = "*";

    private final EffectiveConfigs configs;
    private final List<LogDirectory> directories;
    private final BrokerLifecycle lifecycle;
    private List<LogDirectory> cordoned = List.of();
    private boolean isSupported;

    CordonedDirectories(NodeContext context, BrokerLifecycle lifecycle) {
        this.configs = new EffectiveConfigs(context.config().nodeId(), context.values());
        this.directories = context.directories().logDirectories();
        this.lifecycle = lifecycle;
    }

    /** Returns why a node with these configs cannot cordon these directories; null if it can. */
    static @Nullable String problem(List<String> entries, ConfigValues node) {
        List<String> own =
                node.listValue(node.isGiven(BrokerConfigs.LOG_DIRS) ? BrokerConfigs.LOG_DIRS : BrokerConfigs.LOG_DIR);
        return entries.equals(List.of(ALL)) || own.containsAll(entries)
                ? null
                : "Config " + BrokerConfigs.CORDONED_LOG_DIRS + " is " + entries
                        + "; expected some of the log directories " + own + ", or only " + ALL + " for all";
    }

    @Override
    public void onMetadataUpdate(MetadataDelta delta, MetadataImage image) {
        boolean wasSupported = isSupported;
        isSupported =
                image.featureLevel(ControllerFeatures.METADATA_VERSION) >= MetadataVersions.WITH_CORDONED_DIRECTORIES;
        if (isSupported == wasSupported && delta.changedConfigs().isEmpty()) {
            return;
        }
        List<String> entries =
                isSupported ? configs.nodeValues(image).listValue(BrokerConfigs.CORDONED_LOG_DIRS) : List.of();
        List<LogDirectory> wanted = directories.stream()
                .filter(directory -> entries.stream().anyMatch(entry -> names(entry, directory)))
                .toList();
        if (!wanted.equals(cordoned)) {
            cordoned = wanted;
            directories.forEach(directory -> directory.setCordoned(wanted.contains(directory)));
            lifecycle.onDirectoriesCordoned(
                    wanted.stream().map(NodeDirectories::idOf).toList());
        }
    }

    private static boolean names(String entry, LogDirectory directory) {
        try {
            return entry.equals(ALL) || Path.of(entry).normalize().equals(directory.path());
        } catch (InvalidPathException e) {
            // A client of the controllers can store any text.
            return false;
        }
    }
}
